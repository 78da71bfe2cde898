package io.osmia.shell.internal.cluster;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.osmia.TransferLeadershipRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "leader", description = "Print the ID of the leader, or transfer leadership to another manager.")
final class ClusterLeader extends SessionCommand {

    private static final int ATTEMPTS = 3;
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration BOUND = Duration.ofSeconds(10);

    @Parameters(paramLabel = "NODE", arity = "0..1", description = "The new leader: name, ID or ID prefix.")
    private @Nullable String node;

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    @Option(names = "--move", description = "Transfer leadership to the most up-to-date other manager.")
    private boolean move;

    ClusterLeader(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        if (move && node != null) {
            throw Failure.usage("give either a node or --move: 'osmia cluster leader " + node
                    + "' makes that node the leader, and --move picks another manager for you");
        }
        if (!move && node == null) {
            session.out().println(leader().orElseThrow(
                    () -> Failure.refused("the cluster has no leader; 'osmia cluster status' shows why")));
            return;
        }
        String wanted = node == null ? "" : wanted(node);
        Optional<String> former = leader();
        if (!wanted.isEmpty() && former.equals(Optional.of(wanted))) {
            throw Failure.refused("node " + node + " is already the leader");
        }
        String leader = transferForGood(former, wanted);
        output.print(session, leader, leader, (node == null ? leader : node) + " leads");
    }

    /** On a busy machine a new leader can be too slow at first, and lose the next election. By then it has its connections. */
    private String transferForGood(Optional<String> former, String wanted) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            if (transfer(former, wanted).orElse(null) instanceof String leader) {
                return leader;
            }
        }
        throw Failure
                .timedOut("leadership was handed over " + ATTEMPTS + " times, but " + leader().map(id -> id + " leads")
                        .orElse("nobody leads") + "; 'osmia cluster status' shows the managers");
    }

    /** Returns the id of the new leader; empty if the transfer has not lasted. */
    private Optional<String> transfer(Optional<String> former, String wanted) {
        try {
            session.managers().transferLeadership(TransferLeadershipRequest.newBuilder().setNodeId(wanted).build());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.UNAVAILABLE) {
                throw e;
            }
            // A follower closes its connection to the former leader once it knows the new one, which can be before the answer.
            return Optional.of(leader().filter(id -> isSuccessor(id, former, wanted)).orElseThrow(() -> e));
        }
        return awaitOther(former, wanted);
    }

    private static boolean isSuccessor(String id, Optional<String> former, String wanted) {
        return wanted.isEmpty() ? !former.equals(Optional.of(id)) : id.equals(wanted);
    }

    private String wanted(String given) {
        Node found = session.node(given);
        if (!found.hasManagerStatus() && found.getSpec().getDesiredRole() == NodeRole.MANAGER) {
            throw Failure
                    .refused("node " + given + " is still joining the managers; try again in a few seconds");
        }
        if (!found.hasManagerStatus()) {
            throw Failure
                    .refused("node " + given + " is not a manager; 'osmia node promote " + given + "' makes it one");
        }
        return found.getId();
    }

    /** Waits for the new leader: the connected manager may learn of it shortly after the transfer has returned. */
    private Optional<String> awaitOther(Optional<String> former, String wanted) {
        Instant end = session.now().plus(BOUND);
        while (true) {
            Optional<String> now = leader();
            if (now.isPresent() && isSuccessor(now.get(), former, wanted)) {
                return isWorking() ? leader().filter(now.get()::equals) : Optional.empty();
            }
            if (!session.now().isBefore(end)) {
                return Optional.empty();
            }
            session.surroundings().pause().accept(POLL);
        }
    }

    /** Only a leader that has taken up its work confirms a read. */
    private boolean isWorking() {
        return ExpectedStatus.emptyOn(() -> session.client().linearizable().clusters().list(), Status.Code.UNAVAILABLE)
                .isPresent();
    }

    private Optional<String> leader() {
        return ManagerNodes.ask(session).stream()
                .filter(ManagerNodes::isLeader)
                .map(Node::getId)
                .findFirst();
    }
}
