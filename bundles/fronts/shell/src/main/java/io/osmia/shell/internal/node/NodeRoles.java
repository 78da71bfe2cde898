package io.osmia.shell.internal.node;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.concurrent.RejectedExecutionException;

/** Waits for changes of roles, which the leader carries out after it has stored the wish. */
public final class NodeRoles {

    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration BOUND = Duration.ofMinutes(1);

    private NodeRoles() {}

    /** Asks for the role, and waits for it. */
    public static void change(NodeConnection session, String node, NodeRole role) {
        NodeChange.apply(session, node, spec -> spec.setDesiredRole(role),
                "Node " + node + " got its role in the meantime");
        await(session, node, role);
    }

    static void await(NodeConnection session, String node, NodeRole role) {
        Instant end = session.now().plus(BOUND);
        while (!hasRole(session, node, role)) {
            if (!session.now().isBefore(end)) {
                throw Failure
                        .timedOut("node " + node + " is still not a " + role.name().toLowerCase(Locale.ROOT) + " after "
                                + BOUND.toSeconds()
                                + " s; the leader keeps trying, and 'osmia status' shows what it waits for");
            }
            session.surroundings().pause().accept(POLL);
        }
    }

    private static boolean hasRole(NodeConnection session, String given, NodeRole role) {
        try {
            Node node = session.node(given);
            return node.getRole() == role && node.hasManagerStatus() == (role == NodeRole.MANAGER);
        } catch (StatusRuntimeException e) {
            // A manager that has become a worker closes its API. During an election it answers, so the status has no cause.
            boolean isClosed = e.getCause() != null || e.getStatus().getCode() == Status.Code.UNIMPLEMENTED;
            return role == NodeRole.WORKER && isClosed;
        } catch (RejectedExecutionException stopped) {
            // The command runs inside that manager.
            return role == NodeRole.WORKER;
        }
    }
}
