package io.osmia.itests.network;

import io.grpc.StatusRuntimeException;
import io.osmia.itests.harness.AskingAgain;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.RaftMemberStatus.Reachability;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Three nodes on three machines, with no setting and no flag but their state directory and the address to join. */
public final class DefaultManagers implements AutoCloseable {

    final Hosts hosts = new Hosts(4);

    private final List<Node> nodes = new ArrayList<>();
    private int writes;

    public DefaultManagers(Path dir) throws IOException, InterruptedException {
        this(dir, dir);
    }

    /** @param founderDir has the state directory and the log of the first node */
    public DefaultManagers(Path founderDir, Path dir) throws IOException, InterruptedException {
        for (int host = 1; host <= 3; host++) {
            // Hides the sockets of the real machine's engines, whose images a node with default settings may prune.
            hosts.sh(host, "mount -t tmpfs tmpfs /run; mkdir /run/netns");
            List<String> wrapper = new ArrayList<>(hosts.node(host));
            wrapper.addAll(List.of("unshare", "--uts", "sh", "-ec", """
                    hostname $0
                    unset OSMIA_CONF_DIR DOCKER_HOST CONTAINER_HOST XDG_RUNTIME_DIR
                    exec "$@"
                    """, "n" + host));
            nodes.add(new Node((host == 1 ? founderDir : dir).resolve("n" + host)).by(wrapper)
                    .withoutFlag("--allow-host-processes")
                    .withoutFlag("--listen-remote-api", "127.0.0.1:0"));
        }
    }

    /** The first node founds the cluster, and the others join it as managers. */
    public void start() throws IOException {
        on(1).start();
        join(2, "manager");
        join(3, "manager");
        awaitManagers();
    }

    void join(int host, String role) throws IOException {
        String token = AskingAgain.cli(on(1), "cluster", "join-token", "--quiet", role).out().strip();
        on(host).flag("--join-addr", hosts.address(1) + ":4242").environment("OSMIA_JOIN_TOKEN", token).launch();
    }

    /** The node's machine sends and receives nothing until the result is closed. */
    public AutoCloseable unplug(Node node) throws IOException, InterruptedException {
        int host = nodes.indexOf(node) + 1;
        hosts.unplug(host);
        return () -> hosts.plugIn(host);
    }

    /** Returns the first node, once it leads. */
    public Node leadByFounder() {
        if (leader() != on(1)) {
            AskingAgain.cli(on(1), "cluster", "leader", on(1).id().orElseThrow());
        }
        return on(1);
    }

    Node on(int host) {
        return nodes.get(host - 1);
    }

    List<Node> all() {
        return List.copyOf(nodes);
    }

    public List<Node> running() {
        return nodes.stream().filter(Node::isAlive).toList();
    }

    public Node leader() {
        return Awaitility.await("a leader").atMost(Node.SOON).ignoreException(StatusRuntimeException.class)
                .until(() -> running().stream().filter(DefaultManagers::leads).findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    private static boolean leads(Node node) {
        node.channel().resetConnectBackoff();
        return node.managerStatus().getMember().getLeader();
    }

    /** Waits until the leader lists all running nodes as ready managers, and they have its log. */
    public void awaitManagers() {
        HostCluster.await("all running nodes are managers", () -> {
            running().forEach(node -> node.channel().resetConnectBackoff());
            Node leader = leader();
            long applied = leader.managerStatus().getAppliedIndex();
            return running().stream().allMatch(node -> node.managerStatus().getAppliedIndex() >= applied)
                    && leader.linearizable().listNodes(ListNodesRequest.getDefaultInstance()).getNodesList().stream()
                            .filter(one -> one.getStatus().getState() == NodeStatus.State.READY)
                            .filter(one -> one.getManagerStatus().getReachability() == Reachability.REACHABLE)
                            .count() >= running().size();
        });
    }

    /** Waits until the file of members on each running node has the raft addresses of the three machines. */
    void awaitStoredAddresses() {
        for (Node node : running()) {
            HostCluster.await(node.stateDir().getFileName() + " has stored the addresses", () -> {
                String members = storedMembers(node);
                return Stream.of(1, 2, 3).allMatch(host -> members.contains(hosts.address(host) + ":4243"))
                        && !members.contains("0.0.0.0");
            });
        }
    }

    static String storedMembers(Node node) throws IOException {
        try (Stream<Path> groups = Files.list(node.stateDir().resolve("raft"))) {
            return Files.readString(groups.map(group -> group.resolve("current/raft-meta.conf")).filter(Files::exists)
                    .findFirst().orElseThrow(), StandardCharsets.ISO_8859_1);
        }
    }

    /** Makes a change through each running manager. */
    void write() {
        running().forEach(this::write);
    }

    void write(Node through) {
        AskingAgain.cli(through, "cluster", "update", "--task-history", Integer.toString(10 + writes++));
    }

    /** Restarts a node, or starts a dead one, with the present build. */
    void upgrade(int host) throws IOException, InterruptedException {
        on(host).terminate();
        on(host).of(Path.of(Distribution.launcher())).launch();
    }

    @Override
    public void close() {
        List<AutoCloseable> open = new ArrayList<>(nodes);
        open.add(hosts);
        Closing.all(open);
    }
}
