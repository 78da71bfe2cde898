package io.osmia.itests.bench;

import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivateEngine;
import io.osmia.itests.docker.DockerHost;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.network.HostCluster;
import io.osmia.wire.swarmkit.JoinTokens;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Three managers of Osmia or of swarm mode, each with a Docker Engine on a machine of {@link MachineGroups}. */
final class SmallManagers {

    static final int HOSTS = 3;

    // The OOM scores in the units of the three projects.
    private static final int NODE_SCORE = -900;
    private static final int DOCKERD_SCORE = -500;
    private static final int CONTAINERD_SCORE = -999;

    private static final Pattern ELECTED = Pattern.compile("became leader at term|leads the cluster in term");

    private final HostCluster cluster;
    private final MachineGroups groups;
    private final List<PrivateDocker> engines = new ArrayList<>();

    /** Empty in swarm mode. */
    private final List<Node> nodes = new ArrayList<>();
    private int killed;

    SmallManagers(HostCluster cluster, MachineGroups groups) {
        this.cluster = cluster;
        this.groups = groups;
    }

    void startSwarm() throws Exception {
        for (int host = 1; host <= HOSTS; host++) {
            add(host, PrivateDocker.startForSwarm(cluster.hosts().node(host)));
        }
        String address = cluster.hosts().address(1);
        api(1).sh("docker swarm init --default-addr-pool 10.200.0.0/16 --advertise-addr " + address);
        String token = api(1).sh("docker swarm join-token -q manager");
        for (int host = 2; host <= HOSTS; host++) {
            api(host).sh("docker swarm join --token " + token + " " + address);
        }
    }

    void startOsmia(int weight) throws Exception {
        for (int host = 1; host <= HOSTS; host++) {
            add(host, PrivateDocker.startOn(cluster.hosts().node(host)));
            String enter = groups.entering(host, "osmia", weight, NODE_SCORE);
            cluster.withoutPodman(host)
                    .with(host, "io.osmia.executor.docker.cfg",
                            "host = " + engines.getLast().host() + "\npull = never\n")
                    .by(host, List.of("sh", "-ec", "pid=$$; " + enter + "; exec \"$@\"", "sh"));
        }
        // Cached files count for the group that has read them first, and a machine can only lose its own.
        cluster.hosts().sh(1,
                "sync; find '" + Distribution.HOME + "' -type f -exec dd if={} iflag=nocache count=0 status=none \\;");
        cluster.start(JoinTokens::getManager);
        for (int host = 1; host <= HOSTS; host++) {
            nodes.add(cluster.on(host));
        }
    }

    private void add(int host, PrivateDocker engine) throws Exception {
        engines.add(cluster.own(engine));
        engine.stop();
        runEngine(host);
    }

    private void runEngine(int host) throws Exception {
        engines.get(host - 1).runWith("--exec-opt=native.cgroupdriver=cgroupfs",
                "--cgroup-parent=/" + groups.name(host));
        for (Map.Entry<String, Integer> daemon : Map.of("dockerd", DOCKERD_SCORE, "containerd", CONTAINERD_SCORE)
                .entrySet()) {
            cluster.hosts().sh(host, "pid=$(pgrep --ns $$ --nslist net --exact " + daemon.getKey() + "); "
                    + groups.entering(host, daemon.getKey(), MachineGroups.USUAL_WEIGHT, daemon.getValue()));
        }
    }

    private Path engineFile(int host, String name) {
        return engines.get(host - 1).socket().resolveSibling(name);
    }

    List<PrivateEngine> engines() {
        return List.copyOf(engines);
    }

    DockerHost api(int host) {
        return nodes.isEmpty() ? new DockerHost(engines.get(host - 1).socket()) : DockerHost.of(nodes.get(host - 1));
    }

    /** Starts the dead daemons again, as systemd would. */
    void restartKilled() throws Exception {
        for (int host = 1; host <= HOSTS; host++) {
            if (ProcessHandle.of(Long.parseLong(Files.readString(engineFile(host, "pid")).strip())).isEmpty()) {
                killed++;
                runEngine(host);
            }
        }
        for (Node node : nodes) {
            if (!node.isAlive()) {
                killed++;
                node.launch();
            }
        }
    }

    int killed() {
        return killed;
    }

    /** How often a manager has become the leader. */
    long elections() throws IOException {
        long count = 0;
        for (int host = 1; host <= HOSTS; host++) {
            Path log = nodes.isEmpty() ? engineFile(host, "log") : nodes.get(host - 1).log();
            count += ELECTED.matcher(Files.readString(log)).results().count();
        }
        return count;
    }

    /** What an operator sees. */
    String status() throws IOException, InterruptedException {
        Distribution.Result result =
                nodes.isEmpty() ? api(1).attempt("docker node ls") : nodes.getFirst().cli("status");
        return result.out() + result.err();
    }
}
