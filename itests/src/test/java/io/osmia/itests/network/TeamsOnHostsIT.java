package io.osmia.itests.network;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.LongTest;
import io.osmia.itests.docker.DockerHost;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Wanted;
import io.osmia.model.Ownership;
import io.osmia.model.Subnet;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Two teams deploy the same stack file on three machines, one with {@code docker} and one with {@code osmia}. */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class TeamsOnHostsIT {

    private static final String STACK = """
            version: "3.8"
            services:
              web:
                image: ${IMAGE}
                command: [sh, /serve]
                configs: [serve]
                stop_signal: SIGKILL
                ports: ["${PORT}:80"]
                deploy: {mode: global}
              db:
                image: ${IMAGE}
                command: [sh, -c, "cp /run/secrets/password /data/index.html; echo ready; exec httpd -f -h /data"]
                secrets: [password]
                volumes: ["data:/data"]
                stop_signal: SIGKILL
            networks:
              default: {attachable: true}
            volumes:
              data:
            configs:
              serve: {file: serve}
            secrets:
              password: {file: "${TEAM}/password"}
            """;
    private static final Map<String, Integer> PORTS = Map.of("shop", 8001, "blog", 8002);

    @TempDir(factory = OnDisk.class)
    private Path dir;

    private HostCluster cluster;
    private String image = "";

    @Test
    void neitherTeamSeesChangesOrReachesTheOther() throws Exception {
        Wanted.command("docker", "docker.io");
        Wanted.command("curl", "curl");
        try (HostCluster machines = new HostCluster(dir, 3)) {
            cluster = machines;
            start();
            as("shop", "docker stack deploy --resolve-image never -c stack.yml shop");
            assertThat(as("blog", "osmia stack deploy --resolve-image never -c stack.yml --plan blog || [ $? = 6 ]"))
                    .contains("blog_web").doesNotContain("shop");
            as("blog", "osmia stack deploy --resolve-image never -c stack.yml --wait blog");
            for (String team : PORTS.keySet()) {
                cluster.awaitRunning(team + "_web", 3);
                HostCluster.await(team + " answers",
                        () -> as(team, "curl -s -m 5 --noproxy '*' 10.0.5.2:$PORT || true").equals(team));
            }
            staysApart("shop", "blog");
            staysApart("blog", "shop");
            meetInASharedNetwork();
            reachesNoMetadata();
            adoptsItsExternalSecret();
            as("shop", "docker stack deploy --prune --resolve-image never -c stack.yml shop; docker stack rm shop");
            as("blog", "osmia stack rm blog");
            cluster.osmia("team", "rm", "shop");
            cluster.osmia("team", "rm", "blog");
        }
    }

    private void start() throws Exception {
        PrivateDocker engine = cluster.own(PrivateDocker.start());
        image = engine.image();
        cluster.with("io.osmia.executor.docker.cfg", "host = " + engine.host() + "\npull = never\n")
                .withoutPodman(1, 2, 3).withDockerPort().start(JoinTokens::getWorker);
        cluster.osmia("cluster", "update", "--heartbeat-period", "40s"); // no node becomes DOWN on a busy machine
        Files.writeString(dir.resolve("stack.yml"), STACK);
        Files.writeString(dir.resolve("serve"),
                "until wget -q -O /tmp/index.html db; do sleep 1; done; exec httpd -f -h /tmp");
        for (String team : PORTS.keySet()) {
            cluster.osmia("team", "create", team, "--ports", "" + PORTS.get(team));
            cluster.osmia("cluster", "certificate", team + "-ci", dir.resolve(team).toString(), "--role", "deployer",
                    "--team", team);
            Files.writeString(dir.resolve(team).resolve("password"), team);
        }
    }

    private void staysApart(String team, String other) throws Exception {
        assertThat(as(team, """
                for kind in stack service network secret config volume; do docker $kind ls; done
                docker node ps n1 n2 n3; docker network inspect ${TEAM}_default; docker service logs ${TEAM}_db
                osmia node ls --format json""")).contains(team + "_web", team + "_password", "ready")
                .doesNotContain(other + "_");
        assertThat(as(team, "docker service rm " + other + "_db 2>&1 || true")).containsAnyOf("not found",
                "No such service");
        assertThat(as(team, "docker stack deploy --resolve-image never -c stack.yml " + other + " 2>&1 || true"))
                .contains("the stacks of your teams are");
        assertThat(as(team, "docker run $IMAGE true 2>&1 || true")).contains("cannot be limited to your teams");
        String own = HostCluster.address(cluster.running(team + "_db").getFirst()) + ":80";
        Stream<String> others = Stream.of("_web", "_db").flatMap(service -> cluster.running(other + service).stream())
                .flatMap(task -> task.getNetworksList().stream())
                .map(network -> Subnet.withoutBits(network.getAddresses(0)) + ":80");
        assertThat(
                Perl.reachable(networkOf(team + "_web"), Stream.concat(Stream.of(own), others).toArray(String[]::new)))
                .containsExactly(own);
    }

    private void adoptsItsExternalSecret() throws Exception {
        for (String secret : List.of("own", "common")) {
            cluster.osmia("secret", "create", secret, dir.resolve("serve").toString());
        }
        Path file = Files.writeString(dir.resolve("wiki.yml"), """
                services:
                  web: {image: "%s", secrets: [own, common], deploy: {replicas: 0}}
                secrets: {own: {external: true}, common: {external: true}}
                """.formatted(image));
        cluster.osmia("stack", "deploy", "--resolve-image", "never", "--detach", "-c", file.toString(), "wiki");
        cluster.service("other", "sleep", "--secret", "common", "--replicas", "0");

        Distribution.Result adopted = cluster.manager().cli("team", "update", "blog", "--stacks", "blog,wiki");

        assertThat(adopted.out() + adopted.err()).contains("secret common");
        assertThat(as("blog", "osmia secret ls")).contains("own").doesNotContain("common");
        cluster.manager().cli("team", "update", "blog", "--secrets", "own,common");
        as("blog", "osmia stack deploy --resolve-image never --detach -c wiki.yml wiki; osmia stack rm wiki");
        assertThat(cluster.osmia("secret", "ls")).contains("own", "common");
    }

    private void meetInASharedNetwork() throws Exception {
        cluster.osmia("team", "update", "blog", "--networks", "shop_default");
        as("blog", "docker service create -d --no-resolve-image --name blog_guest --label " + Ownership.STACK_LABEL
                + "=blog --network shop_default --stop-signal SIGKILL $IMAGE sleep 1000");
        cluster.awaitRunning("blog_guest", 1);
        HostCluster.await("the guest reaches the shop",
                () -> as("blog", "osmia task exec blog_guest.1 wget -q -O - shop_db || true").equals("shop"));
        as("blog", "docker service rm blog_guest");
    }

    /** The router stands in for a cloud's metadata service and name server, at another link-local address. */
    private void reachesNoMetadata() throws Exception {
        Hosts hosts = cluster.hosts();
        hosts.sh(hosts.client(), "ip addr add 169.254.77.7/32 dev eth0");
        List<Process> servers = new ArrayList<>();
        try {
            for (String port : List.of("80", "53")) {
                servers.add(Perl.start(hosts.node(hosts.client()),
                        "$| = 1; $s = IO::Socket::INET->new(LocalAddr => qq(169.254.77.7:$ARGV[0]),"
                                + " Listen => 9) or die; print qq(up\\n); while ($c = $s->accept) { print $c 'role'; close $c }",
                        port));
                assertThat(servers.getLast().inputReader().readLine()).isEqualTo("up");
            }
            cluster.osmia("network", "create", "operators");
            Task ofOperator = cluster.task("agent", 1, "sleep", "--network", "operators");
            String[] targets = {"169.254.77.7:80", "169.254.77.7:53"};

            assertThat(Perl.reachable(HostCluster.inside(ofOperator), targets)).containsExactlyInAnyOrder(targets);
            assertThat(Perl.reachable(networkOf("shop_web"), targets)).containsExactly("169.254.77.7:53");
        } finally {
            servers.forEach(Process::destroyForcibly);
        }
        assertThat(as("shop",
                "docker service create -d --no-resolve-image --name shop_bare --label " + Ownership.STACK_LABEL
                        + "=shop $IMAGE sleep 1000 2>&1 || true"))
                .contains("default-bridge");
    }

    private List<String> networkOf(String service) {
        return List.of("nsenter", "--net", "--target",
                "" + cluster.running(service).getFirst().getStatus().getContainer().getPid());
    }

    /** Runs a script on the client's machine, with the certificate of a team's deployer. */
    private String as(String team, String script) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(cluster.hosts().node(cluster.hosts().client()));
        command.addAll(List.of("sh", "-ec", """
                cd %s
                docker() { DOCKER_CERT_PATH=$TEAM %s --config $TEAM --tls -H tcp://10.0.5.1:2376 "$@"; }
                osmia() { %s --host 10.0.5.1:4242 --certificates $TEAM "$@"; }
                """.formatted(dir, DockerHost.COMMAND, Distribution.launcher()) + script));
        Distribution.Result result = Distribution
                .run(Map.of("TEAM", team, "IMAGE", image, "PORT", "" + PORTS.get(team), "NO_PROXY", "*"), command);
        assertThat(result.code()).as("%s%n%s%s", script, result.out(), result.err()).isZero();
        return result.out().strip();
    }
}
