package io.osmia.shell.internal.cluster;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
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

@Command(name = "leader", description = "Print the id of the manager that leads, or make another one lead.")
final class ClusterLeader extends SessionCommand {

    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration BOUND = Duration.ofSeconds(10);

    @Parameters(paramLabel = "NODE", arity = "0..1", description = "The manager that is to lead: name, id or the start of an id.")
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
                    () -> Failure.refused("no manager leads now; 'osmia cluster status' shows why")));
            return;
        }
        String wanted = node == null ? "" : wanted(node);
        Optional<String> former = leader();
        if (!wanted.isEmpty() && former.equals(Optional.of(wanted))) {
            throw Failure.refused("node " + node + " leads already");
        }
        String leader = transfer(former, wanted);
        output.print(session, leader, leader, (node == null ? leader : node) + " leads");
    }

    /** Returns the id of the new leader. */
    private String transfer(Optional<String> former, String wanted) {
        try {
            session.managers().transferLeadership(TransferLeadershipRequest.newBuilder().setNodeId(wanted).build());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.UNAVAILABLE) {
                throw e;
            }
            // A follower closes its connection to the former leader once it knows the new one, which can be before the answer.
            return leader().filter(id -> isSuccessor(id, former, wanted)).orElseThrow(() -> e);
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
    private String awaitOther(Optional<String> former, String wanted) {
        Instant end = session.now().plus(BOUND);
        while (true) {
            Optional<String> now = leader();
            if (now.isPresent() && isSuccessor(now.get(), former, wanted)) {
                return now.get();
            }
            if (!session.now().isBefore(end)) {
                throw Failure.timedOut("leadership was handed over, but " + now.map(id -> id + " leads")
                        .orElse("nobody leads") + " after " + BOUND.toSeconds()
                        + " s; 'osmia cluster status' shows the managers");
            }
            session.surroundings().pause().accept(POLL);
        }
    }

    private Optional<String> leader() {
        return ManagerNodes.ask(session).stream()
                .filter(ManagerNodes::isLeader)
                .map(Node::getId)
                .findFirst();
    }
}
