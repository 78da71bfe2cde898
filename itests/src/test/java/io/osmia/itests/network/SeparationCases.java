package io.osmia.itests.network;

import static io.osmia.itests.network.HostCluster.address;
import static io.osmia.itests.network.HostCluster.await;
import static io.osmia.itests.network.HostCluster.inside;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.model.Subnet;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tasks cannot reach other networks, and observers cannot read encrypted traffic. */
abstract class SeparationCases {

    private final HostCluster cluster;
    private final Hosts hosts;

    SeparationCases(HostCluster cluster) {
        this.cluster = cluster;
        this.hosts = cluster.hosts();
    }

    @Test
    void theIngressNetworkCarriesPublishedPortsAlone() throws Exception {
        cluster.osmia("network", "create", "left");
        cluster.osmia("network", "create", "right");
        List<String> left = inside(cluster.task("left", 2, Perl.GREETER, "--network", "left", "--publish", "8020:80"));
        Task right = cluster.task("right", 2, Perl.GREETER, "--network", "right", "--publish", "8021:80");
        await("the published port answers", () -> !Perl.ask(left, "10.0.5.1:8021").isEmpty());
        String ingress = Subnet.withoutBits(right.getNetworks(0).getAddresses(0));
        assertThat(Perl.reachable(left, ingress + ":80", ingress + ":81", address(right) + ":80")).isEmpty();
        assertThat(Perl.resolve(left, "right")).isEmpty();

        // Connecting from the gateway's namespace imitates a task of an earlier version, which has no rule against it.
        List<String> gateway = new ArrayList<>(hosts.node(2));
        gateway.addAll(List.of("nsenter", "--net=/run/netns/osm-gw"));
        assertThat(Perl.reachable(gateway, ingress + ":80", ingress + ":81")).containsExactly(ingress + ":80");
    }

    @Test
    void anInternalNetworkLeadsNeitherToItsMachineNorToPublishedPorts() throws Exception {
        cluster.osmia("network", "create", "--internal", "--subnet", "10.200.0.0/24", "secret");
        Task task = cluster.task("hidden", 1, Perl.GREETER, "--network", "secret", "--publish", "8091:80");
        await("its own published port answers", () -> !hosts.ask(hosts.client(), "10.0.5.2:8091").isEmpty());
        String node =
                hosts.sh(1, "ip -n osm-gw -o addr show to 10.200.0.0/24").replaceAll(".* inet ([\\d.]+)/.*", "$1");
        assertThat(Perl.resolve(inside(task), "printer.lan.test")).isEmpty();
        // With the capability NET_ADMIN a task can give itself this route.
        hosts.sh(1, "ip -n osm-t-" + task.getId() + " route add default via " + node);
        assertThat(Perl.reachable(inside(task), node + ":53", node + ":4242", node + ":8091", "10.0.5.1:4242",
                "10.0.5.1:8091",
                "169.254.111.114:4242", "169.254.111.115:8091", "10.0.0.2:53")).containsExactly(node + ":53");
    }

    @Test
    void nobodyReadsWhatAnEncryptedNetworkCarries() throws Exception {
        assertThat(seenOnTheWire("clear")).isTrue();
        assertThat(seenOnTheWire("veiled", "--opt", "encrypted")).isFalse();
    }

    /** Whether an answer from one machine to another is readable on the bridge between them. */
    private boolean seenOnTheWire(String name, String... flags) throws Exception {
        cluster.osmia(Stream.concat(Stream.of("network", "create", name), Stream.of(flags)).toArray(String[]::new));
        String marker = "marker-" + name;
        cluster.task(name + "-db", 2, Perl.GREETER.replace("hostname,", "'" + marker + "',"), "--network", name);
        List<String> client = inside(cluster.task(name + "-web", 3, "sleep", "--network", name));
        Process spy = hosts.spy(marker);
        try {
            await("the answer arrives", () -> Perl.ask(client, name + "-db:80").contains(marker));
            hosts.send(hosts.client(), "10.0.5.1:9");
            return spy.inputReader().readLine().equals("seen");
        } finally {
            spy.destroyForcibly();
        }
    }
}
