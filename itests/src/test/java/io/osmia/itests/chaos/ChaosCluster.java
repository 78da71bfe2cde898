package io.osmia.itests.chaos;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.osmia.itests.harness.AskingAgain;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.ClusterSpec;
import io.osmia.wire.swarmkit.CreateSecretRequest;
import io.osmia.wire.swarmkit.ListClustersRequest;
import io.osmia.wire.swarmkit.SecretSpec;
import io.osmia.wire.swarmkit.UpdateClusterRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.awaitility.Awaitility;

/** Three managers and a worker as {@link Machine}s, whose raft messages pass relays, and a worker that nothing disturbs. */
final class ChaosCluster implements AutoCloseable {

    /** Two such secrets make a snapshot need more than one chunk. */
    private static final int BALLAST_BYTES = 500_000;

    final Cluster cluster;
    final RaftRules rules = new RaftRules();
    /** The managers that stay managers. They run no tasks, because the tasks of a frozen manager may be replaced. */
    final List<Machine> managers = new ArrayList<>();

    private final Path dir;
    private final List<Machine> machines = new CopyOnWriteArrayList<>();
    private final Map<String, Machine> byNodeId = new ConcurrentHashMap<>();
    private final List<RaftRelay> relays = new ArrayList<>();
    private boolean spareManages;

    ChaosCluster(Path dir) {
        this.dir = dir;
        this.cluster = Cluster.behindProxies(dir);
    }

    void start() throws IOException {
        managers.add(start(cluster.add("m1", "--availability", "drain"), cluster::awaitReady));
        Node first = managers.getFirst().node;
        snapshotOften(first);
        for (String name : List.of("m2", "m3")) {
            managers.add(start(cluster.newcomer(name, cluster.tokens().getManager(), "--availability", "drain"),
                    cluster::awaitManager));
        }
        cluster.newcomer("w1", cluster.tokens().getWorker()).inJvm(true).start(cluster::awaitReady);
        start(cluster.newcomer("spare", cluster.tokens().getWorker()), cluster::awaitReady);
        for (int i = 0; i < 3; i++) {
            addBallast("ballast-" + i);
        }
    }

    private Machine start(Node node, Consumer<Node> ready) throws IOException {
        Machine machine = new Machine(node);
        machines.add(machine);
        int relayPort = cluster.moveRaftPort(node, machine.raftPort);
        if (machines.size() == 1) {
            // The founder opens its raft port later, and its certificate is that of all relays.
            node.start(ready);
        }
        relays.add(new RaftRelay(machine, relayPort, machines.getFirst().node, this::machine, rules));
        if (machines.size() > 1) {
            node.start(ready);
        }
        byNodeId.put(node.id().orElseThrow(), machine);
        return machine;
    }

    /** An unknown id is that of the machine that is just joining. */
    private Machine machine(String nodeId) {
        return byNodeId.getOrDefault(nodeId, machines.getLast());
    }

    private static void snapshotOften(Node manager) {
        var stored = manager.control().listClusters(ListClustersRequest.getDefaultInstance()).getClusters(0);
        ClusterSpec.Builder spec = stored.getSpec().toBuilder();
        spec.getRaftBuilder().setSnapshotInterval(200).setLogEntriesForSlowFollowers(20);
        manager.control().updateCluster(UpdateClusterRequest.newBuilder()
                .setClusterId(stored.getId())
                .setClusterVersion(stored.getMeta().getVersion())
                .setSpec(spec)
                .build());
    }

    private void addBallast(String name) {
        AskingAgain.create(() -> cluster.anyManager().control().createSecret(CreateSecretRequest.newBuilder()
                .setSpec(SecretSpec.newBuilder()
                        .setAnnotations(Annotations.newBuilder().setName(name))
                        .setData(ByteString.copyFrom(new byte[BALLAST_BYTES])))
                .build()));
    }

    /** Writes until no running manager's log has this entry any more. Logs are purged in segments of 4 MiB. */
    void purgeBeyond(long index) {
        AtomicInteger written = new AtomicInteger();
        await("the logs are purged beyond entry " + index, () -> {
            if (written.getAndIncrement() < 5) {
                // A creation writes the whole secret into the log.
                cli("secret", "rm", "ballast-0");
                addBallast("ballast-0");
                cli("secret", "rm", "ballast-1");
                addBallast("ballast-1");
            }
            return members().stream().filter(member -> !member.hasEnded())
                    .allMatch(member -> member.disk.read(root -> new SyncedRaft(root).firstIndex()) > index);
        });
    }

    /** The worker that is promoted and demoted. */
    Machine spare() {
        return machines.getLast();
    }

    List<Machine> machines() {
        return machines;
    }

    /** The machines that should be managers. */
    List<Machine> members() {
        return spareManages ? machines : managers;
    }

    Machine leader() {
        Node leader = cluster.leader();
        return machines.stream().filter(machine -> machine.node == leader).findFirst().orElseThrow();
    }

    /** Gives the spare machine its other role from now on, and returns the command that asks for it. */
    String[] swapSparesRole() {
        spareManages = !spareManages;
        return new String[] {"node", spareManages ? "promote" : "demote", "spare"};
    }

    /** Runs a command once, at a manager that answers. In a disturbed cluster it may fail. */
    Distribution.Result cli(String... words) {
        return cluster.anyManager().cli(words);
    }

    void restart(Machine machine) throws IOException, InterruptedException {
        machine.restart(() -> AskingAgain.cli(cluster.anyManager(), "cluster", "unlock-key", "-q").out().strip());
    }

    /** Waits until every node has its role and is READY, and every manager has applied the leader's log. */
    void awaitHealthy() {
        for (Machine machine : machines) {
            if (members().contains(machine)) {
                cluster.awaitManager(machine.node);
            } else {
                cluster.awaitWorker(machine.node);
            }
            machine.hasStarted();
        }
        await("all managers have caught up", () -> {
            long applied = leader().node.managerStatus().getAppliedIndex();
            return members().stream().allMatch(member -> member.node.managerStatus().getAppliedIndex() >= applied);
        });
    }

    static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what).atMost(Node.SOON).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(20))
                .ignoreException(StatusRuntimeException.class).until(condition);
    }

    /** Copies each disk beside its mount: NAME.seen has all files, NAME.synced the remains of a power cut. */
    void keepDisks() throws IOException {
        for (Machine machine : machines) {
            machine.disk.copyTo(dir.resolve(machine + ".seen"), dir.resolve(machine + ".synced"));
        }
    }

    @Override
    public void close() {
        machines.forEach(Machine::heal);
        List<AutoCloseable> open = new ArrayList<>(List.of(cluster));
        open.addAll(relays);
        machines.forEach(machine -> open.add(machine.disk));
        Closing.all(open);
    }
}
