package io.osmia.shell.internal.node;

import io.osmia.client.NodeName;
import io.osmia.model.DrainDeadline;
import io.osmia.model.GoDuration;
import io.osmia.model.TaskFacts;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.service.progress.WaitOptions;
import io.osmia.text.VisibleText;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** {@code node drain --wait}: shows the tasks that are left on drained nodes, and why (rule 3.14.4). */
final class DrainWait {

    /** How long {@code --wait} waits beyond the deadline for the jobs that stop at it. */
    private static final Duration LAST_STOPS = Duration.ofSeconds(30);
    private static final Duration PERIOD = Duration.ofMillis(500);

    @Option(names = "--wait", description = "Wait until the nodes have no tasks. Shows the tasks that are left, and why.")
    private boolean wait;

    @Option(names = "--deadline", paramLabel = "TIME", converter = WaitOptions.Time.class, description = "How long running jobs may finish, and --wait waits; the drain continues afterwards. Default: 10m.")
    private @Nullable Duration deadline;

    boolean isAsked() {
        return wait;
    }

    /** Drains the node, with the deadline if one is given. */
    NodeSpec.Builder drain(NodeSpec.Builder spec) {
        if (deadline != null) {
            spec.getAnnotationsBuilder().putLabels(DrainDeadline.LABEL, GoDuration.format(Times.of(deadline)));
        }
        return spec.setAvailability(NodeSpec.Availability.DRAIN);
    }

    void await(NodeConnection session, List<String> nodes) {
        InstantSource clock = session.surroundings().clock();
        Instant start = clock.instant();
        Duration limit = deadline == null ? DrainDeadline.DEFAULT : deadline;
        Set<String> shown = Set.of();
        boolean hadJobs = false;
        while (true) {
            Set<String> left = new LinkedHashSet<>();
            for (String name : nodes) {
                Node node = session.node(name);
                List<Task> tasks = tasksLeft(session, node);
                hadJobs |= tasks.stream().anyMatch(task -> task.hasJobIteration() && TaskFacts.isWanted(task));
                left.addAll(lines(session, node, tasks));
            }
            if (left.isEmpty()) {
                return;
            }
            for (String line : left) {
                if (!shown.contains(line)) {
                    session.err().println(VisibleText.line(line));
                }
            }
            shown = left;
            if (Duration.between(start, clock.instant()).compareTo(hadJobs ? limit.plus(LAST_STOPS) : limit) >= 0) {
                throw Failure.timedOut("the drain has not finished within " + GoDuration.format(Times.of(limit))
                        + " and continues: " + String.join("; ", left.stream().limit(3).toList()));
            }
            session.surroundings().pause().accept(PERIOD);
        }
    }

    /** A DOWN node reports no ends, so its stopped tasks do not count. */
    private static List<Task> tasksLeft(NodeConnection session, Node node) {
        boolean down = node.getStatus().getState() == NodeStatus.State.DOWN;
        return list(session, ListTasksRequest.Filters.newBuilder().addNodeIds(node.getId())).stream()
                .filter(task -> !task.getServiceId().isEmpty()
                        && task.getStatus().getStateValue() >= TaskState.ASSIGNED_VALUE)
                .filter(task -> task.getStatus().getStateValue() <= TaskState.RUNNING_VALUE)
                .filter(task -> !down || TaskFacts.isWanted(task))
                .toList();
    }

    private static List<String> lines(NodeConnection session, Node node, List<Task> tasks) {
        List<String> services = tasks.stream().filter(TaskFacts::isWanted).map(Task::getServiceId).distinct().toList();
        List<Task> all = services.isEmpty()
                ? List.of()
                : list(session, ListTasksRequest.Filters.newBuilder().addAllServiceIds(services));
        Map<String, String> vetoes = services.isEmpty() ? Map.of() : DrainWarnings.vetoes(session, node);
        return tasks.stream()
                .map(task -> task.getServiceAnnotations().getName() + (task.getSlot() == 0 ? "" : "." + task.getSlot())
                        + " on " + NodeName.of(node) + " "
                        + (vetoes.get(task.getId()) instanceof String veto ? "stays: " + veto : state(task, all)))
                .toList();
    }

    private static String state(Task task, List<Task> all) {
        if (!TaskFacts.isWanted(task)) {
            return "is stopping";
        }
        if (task.hasJobIteration()) {
            return "is a job, and may run until the drain's deadline";
        }
        Task next = all.stream()
                .filter(other -> other.getServiceId().equals(task.getServiceId()) && other.getSlot() == task.getSlot())
                .filter(other -> task.getSlot() != 0 && !other.getId().equals(task.getId()))
                .filter(other -> created(other).isAfter(created(task)))
                .filter(other -> TaskFacts.isWanted(other) || !other.getStatus().getErr().isEmpty())
                .max(Comparator.comparing((Task other) -> !other.getStatus().getErr().isEmpty())
                        .thenComparing(DrainWait::created))
                .orElse(null);
        if (next == null) {
            return "waits until other tasks have moved";
        }
        if (next.getStatus().getErr().isEmpty()) {
            return "keeps running until its replacement is running";
        }
        if (next.getStatus().getStateValue() <= TaskState.RUNNING_VALUE) {
            return "keeps running to maintain the minimum of running tasks; its replacement cannot start: "
                    + next.getStatus().getErr();
        }
        // Without the id, the line stays the same for each attempt.
        return "keeps running, because its replacement failed: "
                + next.getStatus().getErr().replace("task " + next.getId() + ": ", "")
                + "; --allow-unavailable stops it anyway, and 'osmia node activate' cancels the drain";
    }

    private static Instant created(Task task) {
        return Times.of(task.getMeta().getCreatedAt());
    }

    private static List<Task> list(NodeConnection session, ListTasksRequest.Filters.Builder filters) {
        return session.control().listTasks(ListTasksRequest.newBuilder().setFilters(filters).build()).getTasksList();
    }
}
