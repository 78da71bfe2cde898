package io.osmia.shell.internal.stack;

import io.osmia.client.OsmiaClient;
import io.osmia.model.ServiceDefaults;
import io.osmia.model.TaskFacts;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.StopWaits;
import io.osmia.stack.Stacks;
import io.osmia.text.VisibleText;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/** Waits until the tasks of a stack have stopped. If that takes long, it prints the reason whenever that changes. */
record StackStopWait(NodeConnection session, OsmiaClient client, String stack) {

    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration BETWEEN_REASONS = Duration.ofSeconds(2);

    /** A stop with default settings has ended by then. */
    private static final Duration USUAL_STOP = ServiceDefaults.STOP_GRACE_PERIOD.plusSeconds(5);

    /** @param services by their names */
    void await(Predicate<String> services, Instant end) {
        Instant nextReason = session.now().plus(USUAL_STOP);
        String printed = "";
        for (List<Task> left = left(services); !left.isEmpty(); left = left(services)) {
            if (session.now().isAfter(end)) {
                throw Failure.timedOut("tasks of stack " + stack + " have not stopped yet: " + reason(left)
                        + "; see 'osmia stack ps --all " + stack + "'");
            }
            if (session.now().isAfter(nextReason)) {
                nextReason = session.now().plus(BETWEEN_REASONS);
                String reason = reason(left);
                if (!reason.equals(printed)) {
                    session.err().println(reason);
                    session.err().flush();
                }
                printed = reason;
            }
            client.sleep(POLL);
        }
    }

    private List<Task> left(Predicate<String> services) {
        return client.retry(() -> new Stacks(client).tasks(stack)).stream()
                .filter(task -> services.test(task.getServiceAnnotations().getName()))
                .filter(task -> !task.getNodeId().isEmpty()
                        && task.getStatus().getStateValue() <= TaskState.RUNNING_VALUE)
                .toList();
    }

    private String reason(List<Task> left) {
        Task first = left.stream().min(TaskFacts.BY_SLOT).orElseThrow();
        StopWaits waits = new StopWaits(client.retry(() -> client.nodes().list()));
        String name = first.getServiceAnnotations().getName() + (first.getSlot() == 0 ? "" : "." + first.getSlot());
        String others = left.size() == 1 ? "" : " (" + left.size() + " tasks are left)";
        return VisibleText.line(name + " waits for " + waits.reason(first) + others);
    }
}
