package io.osmia.itests.network;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.model.Subnet;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Containers of Docker get traffic by their own spec while an update has not replaced them (rule 5.18). */
abstract class OutdatedTaskCases {

    private static final String PUBLISHED = "10.0.5.3:8073";

    private final HostCluster cluster;
    private final List<String> outside;
    private final String image;

    OutdatedTaskCases(HostCluster cluster, String image) {
        this.cluster = cluster;
        this.outside = cluster.hosts().node(cluster.hosts().client());
        this.image = image;
    }

    @Test
    void oldTasksKeepTheirTargetPortNetworkAndRouteWhileTheNewVersionDoesNotStart() throws Exception {
        cluster.osmia("network", "create", "former");
        cluster.osmia("network", "create", "later");
        cluster.osmia("service", "create", "--name", "moving", "--image", image, "--replicas", "2", "--constraint",
                "node.hostname!=n3", "--stop-signal", "SIGKILL", "--update-order", "start-first", "--update-delay",
                "1h",
                "--network", "name=former,alias=www", "--publish", "8073:80", "--publish", "8074:80", "--route",
                "moving.localhost:80",
                "--env", "PORT=80", "--command", "sh", "--args", "-c", "--args", "exec nc -ll -p $PORT -e echo $PORT");
        List<String> proxy = HostCluster.inside(cluster.task("moving-proxy", 3, "sleep", "--network", "former",
                "--network", "later", "--label", "osmia.route.proxy=true"));
        cluster.awaitRunning("moving", 2);
        await("the first version answers", () -> answers(proxy, "www:80").equals(Set.of("80")));
        List<String> address = Perl.resolve(proxy, "www");
        String routed = Subnet.withoutBits(addressInIngress(cluster.running("moving").getFirst())) + ":8080";

        cluster.osmia("service", "update", "moving", "--network-rm", "former", "--network-add", "later", "--publish-rm",
                "8073:80", "--publish-rm", "8074:80",
                "--publish-add", "8073:8080", "--label-add", "osmia.route=moving.localhost:8080,added.localhost:90",
                "--env-add",
                "PORT=8080",
                "--user", "unknown");
        cluster.awaitUpdate("moving", "update paused");
        await("the proxy's node has the change", () -> answers(proxy, routed).equals(Set.of("80")));
        assertThat(answers(outside, PUBLISHED)).containsExactly("80");
        assertThat(answers(outside, "10.0.5.3:8074")).as("the removed port").containsExactly("80");
        assertThat(answers(proxy, routed.replace(":8080", ":90"))).as("the added route").containsExactly("nobody");
        assertThat(answers(proxy, "www:80")).containsExactly("80");
        assertThat(Perl.resolve(proxy, "www")).isEqualTo(address);

        cluster.osmia("service", "update", "moving", "--user", "root");
        await("both versions answer on the port", () -> answers(outside, PUBLISHED).equals(Set.of("80", "8080")));
        await("both versions answer the proxy", () -> answers(proxy, routed).equals(Set.of("80", "8080")));
        await("the removed port leads to the old task alone",
                () -> answers(outside, "10.0.5.3:8074").equals(Set.of("80")));
        cluster.osmia("service", "rm", "moving", "moving-proxy");
    }

    /** The virtual address of the task's service in the ingress network, which is the task's first one. */
    private static String addressInIngress(Task task) {
        return task.getEndpoint().getVirtualIpsList().stream()
                .filter(virtual -> virtual.getNetworkId().equals(task.getNetworks(0).getNetwork().getId())).findFirst()
                .orElseThrow().getAddr();
    }

    /** The answers to several connections, which are the ports on which the servers listen. */
    private static Set<String> answers(List<String> place, String server) throws Exception {
        String program = "for (1 .. 6) { my $s = IO::Socket::INET->new(PeerAddr => $ARGV[0], Timeout => 2);"
                + " print $s && <$s> =~ /(\\w+)/ ? $1 : 'nobody', qq(\\n) }";
        return Perl.run(place, program, server).lines().collect(Collectors.toSet());
    }
}
