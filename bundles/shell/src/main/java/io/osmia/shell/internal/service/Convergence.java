package io.osmia.shell.internal.service;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.ServiceDefaults;
import io.osmia.wire.TaskFacts;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Waits until a service is as its newest specification says. What is up to date is asked of the node, since tasks of
 * an older version may well be (rule 3.5).
 */
public final class Convergence {

    private static final Duration POLL = Duration.ofMillis(100);
    private static final int NAMED_AT_MOST = 3;
    private static final Set<UpdateStatus.UpdateState> UNDER_WAY =
            Set.of(UpdateStatus.UpdateState.UPDATING, UpdateStatus.UpdateState.ROLLBACK_STARTED);

    /** A program that fails at once has been RUNNING for a moment, too. */
    private static final Duration LEAST_MONITOR = Duration.ofSeconds(1);

    /** Longer than the orchestrator takes to replace a task, if it is going to. */
    static final Duration ENDED = Duration.ofSeconds(2);

    private final NodeConnection session;
    private final String serviceId;
    private final ServiceProgress progress;
    private final boolean rollback;

    /** For a command that does more than wait. */
    public Convergence(NodeConnection session, String serviceId) {
        this(session, serviceId, false, new ServiceProgress(session.err(), ""));
    }

    /** @param rollback whether somebody asked for one, so that it is no failure */
    Convergence(NodeConnection session, String serviceId, boolean rollback, ServiceProgress progress) {
        this.session = session;
        this.serviceId = serviceId;
        this.rollback = rollback;
        this.progress = progress;
    }

    /** As long as an update of the service watches its tasks for failing. */
    static Duration monitor(Service service) {
        if (!service.getSpec().getUpdate().hasMonitor()) {
            return ServiceDefaults.MONITOR;
        }
        Duration monitor = Times.of(service.getSpec().getUpdate().getMonitor());
        return monitor.compareTo(LEAST_MONITOR) < 0 ? LEAST_MONITOR : monitor;
    }

    /**
     * Returns when the same tasks have run for a time; fails when the bound is over, when the update paused or was rolled
     * back, or when every task has ended and none will follow.
     *
     * @param steady how long they must have run
     */
    public void await(Duration bound, Duration steady) {
        Instant end = session.now().plus(bound);
        Still running = new Still();
        Still ended = new Still();
        while (true) {
            Service service = session.control()
                    .getService(GetServiceRequest.newBuilder()
                            .setServiceId(serviceId)
                            .build())
                    .getService();
            failIfNotUpdated(service);
            Seen seen = look(service);
            boolean converged = hasConverged(service, seen);
            if (running.lasts(converged, seen.current(), session.now(), steady)) {
                return;
            }
            List<Task> over = seen.all().stream().anyMatch(TaskFacts::isWanted) ? List.of() : seen.all();
            if (ended.lasts(!over.isEmpty() && !isEmpty(service), over, session.now(), ENDED)) {
                throw Failure.refused(whatEnded(service, over, seen.why()));
            }
            progress.tell(
                    howMany(service, seen) + (converged ? "; watching them for " + steady.toSeconds() + " s" : ""),
                    seen.missing(),
                    seen.why());
            if (!session.now().isBefore(end)) {
                throw Failure.timedOut(whatIsMissing(service, seen, bound));
            }
            session.surroundings().pause().accept(POLL);
        }
    }

    /**
     * The tasks of the service at one moment.
     *
     * @param wanted those that are meant to run
     * @param current those of them that have the newest specification
     * @param open nodes that take tasks; only asked for when the service has one on each
     */
    private record Seen(List<Task> all, List<Task> wanted, List<Task> current, Set<String> open, TaskReasons why) {

        List<Task> missing() {
            return wanted.stream()
                    .filter(task -> !runs(task) || !why.isUpToDate(task))
                    .toList();
        }

        long running() {
            return current.stream().filter(Convergence::runs).count();
        }
    }

    private Seen look(Service service) {
        List<Task> all = tasks(false);
        List<Task> upToDate = tasks(true);
        Set<String> open = service.getSpec().hasGlobal() ? openNodes(session) : Set.of();
        // A node that takes no tasks keeps those of a global service as they are: they are not waited for.
        Predicate<Task> counts = task -> TaskFacts.isWanted(task)
                && (!service.getSpec().hasGlobal() || open.contains(task.getNodeId()));
        return new Seen(
                all,
                all.stream().filter(counts).toList(),
                upToDate.stream().filter(counts).toList(),
                open,
                new TaskReasons(service, upToDate));
    }

    private static boolean isEmpty(Service service) {
        return service.getSpec().hasReplicated()
                && service.getSpec().getReplicated().getReplicas() == 0;
    }

    private static String whatEnded(Service service, List<Task> over, TaskReasons why) {
        String name = service.getSpec().getAnnotations().getName();
        String who = over.stream().limit(NAMED_AT_MOST).map(why::named).collect(Collectors.joining(", "));
        return "service " + name + " has ended and its restart policy starts no other task: " + who
                + "; see 'osmia service ps --all " + name + "'";
    }

    private List<Task> tasks(boolean upToDate) {
        ListTasksRequest request = ListTasksRequest.newBuilder()
                .setFilters(ListTasksRequest.Filters.newBuilder()
                        .addServiceIds(serviceId)
                        .setUpToDate(upToDate))
                .build();
        return session.control().listTasks(request).getTasksList().stream().sorted(TaskFacts.BY_SLOT).toList();
    }

    private static boolean hasConverged(Service service, Seen seen) {
        boolean settled = !UNDER_WAY.contains(service.getUpdateStatus().getState())
                && seen.wanted().size() == seen.current().size()
                && seen.current().stream().allMatch(Convergence::runs);
        return settled && seen.current().size() == expected(service, seen);
    }

    /** Where a global service belongs is for the scheduler to say; without constraints it is every open node. */
    private static long expected(Service service, Seen seen) {
        if (service.getSpec().hasReplicated()) {
            return service.getSpec().getReplicated().getReplicas();
        }
        return service.getSpec().getTask().getPlacement().getConstraintsCount() > 0
                ? Math.max(1, seen.current().size())
                : seen.open().size();
    }

    /** Nodes that take tasks. */
    static Set<String> openNodes(NodeConnection session) {
        return session.control().listNodes(ListNodesRequest.getDefaultInstance()).getNodesList().stream()
                .filter(Convergence::isOpen)
                .map(Node::getId)
                .collect(Collectors.toSet());
    }

    private static boolean isOpen(Node node) {
        return node.getStatus().getState() == NodeStatus.State.READY
                && node.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE;
    }

    private static boolean runs(Task task) {
        return task.getDesiredState() == TaskState.RUNNING && task.getStatus().getState() == TaskState.RUNNING;
    }

    private void failIfNotUpdated(Service service) {
        UpdateStatus status = service.getUpdateStatus();
        String name = service.getSpec().getAnnotations().getName();
        switch (status.getState()) {
            case PAUSED, ROLLBACK_PAUSED -> throw Failure.notUpdated("update of service " + name + " paused: "
                    + status.getMessage() + "; see 'osmia service ps --all " + name + "', then update it again");
            case ROLLBACK_STARTED, ROLLBACK_COMPLETED -> {
                if (!rollback) {
                    throw Failure.notUpdated("update of service " + name + " was rolled back: " + status.getMessage()
                            + "; see 'osmia service ps --all " + name + "'");
                }
            }
            default -> {
                // still on its way or done
            }
        }
    }

    private static String whatIsMissing(Service service, Seen seen, Duration bound) {
        String name = service.getSpec().getAnnotations().getName();
        List<Task> missing = seen.missing();
        String who = missing.stream().limit(NAMED_AT_MOST).map(seen.why()::named).collect(Collectors.joining(", "));
        String more = missing.size() > NAMED_AT_MOST ? " and " + (missing.size() - NAMED_AT_MOST) + " more" : "";
        String what = hasConverged(service, seen)
                ? "; they have not run long enough yet to be sure of them"
                : "; missing: " + (who.isEmpty() ? "tasks not created yet" : who) + more;
        return "service " + name + " has not converged after " + bound.toSeconds() + " s: " + howMany(service, seen)
                + what + "; see 'osmia service ps --all " + name + "'";
    }

    private static String howMany(Service service, Seen seen) {
        String wanted = service.getSpec().hasReplicated()
                ? Long.toUnsignedString(service.getSpec().getReplicated().getReplicas())
                : Long.toString(Math.max(seen.wanted().size(), expected(service, seen)));
        return seen.running() + " of " + wanted + " tasks run";
    }
}
