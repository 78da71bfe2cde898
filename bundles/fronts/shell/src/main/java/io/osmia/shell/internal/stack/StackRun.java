package io.osmia.shell.internal.stack;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.OsmiaClient;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Warning;
import io.osmia.stack.StackChange;
import io.osmia.stack.StackChanges;
import io.osmia.stack.StackException;
import io.osmia.stack.StackRollback;
import io.osmia.stack.Stacks;
import io.osmia.text.VisibleText;
import io.osmia.wire.swarmkit.Service;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/** The steps that deployments and rollbacks of a stack have in common. */
record StackRun(NodeConnection session, String name) {

    StackRollback history() {
        try {
            return new StackRollback(session.client(), StackName.checked(name));
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                throw Failure.refused(
                        "the managers keep no history of stacks: they run SwarmKit or an older Osmia; nothing was changed");
            }
            throw e;
        }
    }

    /** The services after a write. */
    List<Service> services() {
        OsmiaClient client = session.client().linearizable().retryingFor(OsmiaClient.RETRY_TIME);
        return client.retry(() -> new Stacks(client).services(name));
    }

    void warn(String warning) {
        Warning.print(session, warning);
    }

    /** Prints the problems of a step that writes nothing. */
    <T> T prepare(Supplier<T> step) {
        try {
            return step.get();
        } catch (StackException e) {
            throw Failure.refused(FileOptions.lastProblem(e, session) + "; nothing was changed");
        }
    }

    /** @param remedy the advice if it stops halfway */
    void apply(StackChanges changes, String remedy) {
        Deque<StackChange> left = new ArrayDeque<>(changes.changes());
        try {
            changes.apply(session.client(), change -> {
                left.remove(change);
                print(session, change);
            });
        } catch (StatusRuntimeException e) {
            warn("stopped at '" + left.element() + "' with " + left.size() + " of " + changes.changes().size()
                    + " changes left; " + remedy);
            throw e;
        }
    }

    void rollBack(StackChanges changes, long revision) {
        apply(changes, "'osmia stack rollback " + name + " --to " + revision + "' makes them");
    }

    static void print(NodeConnection session, StackChange change) {
        session.out().println(VisibleText.line(change.kind() + " " + change.name() + " " + change.action() + "d"));
        session.out().flush();
    }
}
