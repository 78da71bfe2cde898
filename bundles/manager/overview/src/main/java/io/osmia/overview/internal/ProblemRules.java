package io.osmia.overview.internal;

import io.osmia.roles.Membership;
import io.osmia.settings.ConvergenceRules;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.Concern;
import io.osmia.wire.osmia.NodeSummary;
import io.osmia.wire.osmia.TaskCounts;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The rules for what needs attention, with the texts. The protocol calls a problem {@link Concern}. */
final class ProblemRules {

    static final Comparator<Concern> ORDER = Comparator.comparing(Concern::getSeverity, Comparator.reverseOrder())
            .thenComparing(Concern::getKind)
            .thenComparing(Concern::getName)
            .thenComparing(Concern::getId);

    private ProblemRules() {}

    static Concern.Builder problem(Concern.Severity severity, String kind, String name, String reason) {
        return Concern.newBuilder().setSeverity(severity).setKind(kind).setName(Texts.cut(name))
                .setReason(Texts.cut(reason));
    }

    /** A single manager has no reserve either, but its owner knows that. */
    static Optional<Concern> ofManagers(List<Membership.Member> members) {
        long reachable = members.stream().filter(Membership.Member::reachable).count();
        int quorum = members.size() / 2 + 1;
        Concern.Builder problem;
        if (members.stream().noneMatch(Membership.Member::leader) || reachable < quorum) {
            problem = problem(Concern.Severity.CRITICAL, "cluster", "managers",
                    "There is no leader: nothing can be changed, and this state may be old. Tasks keep running.")
                    .setNextStep("Start managers until " + quorum + " of " + members.size() + " reach each other.");
        } else if (reachable == quorum && members.size() > 1) {
            problem = problem(Concern.Severity.WARNING, "cluster", "managers",
                    reachable + " of " + members.size()
                            + " managers are reachable: the quorum is lost if one more fails.")
                    .setNextStep(reachable < members.size() ? "Start or replace the unreachable managers."
                            : "Promote another node to manager.");
        } else {
            return Optional.empty();
        }
        return Optional.of(problem.setCommand("osmia cluster status").build());
    }

    static Optional<Concern> ofNode(NodeSummary node, boolean member) {
        Concern.Builder problem;
        if (node.getState() == NodeStatus.State.DOWN) {
            problem = problem(Concern.Severity.CRITICAL, "node", node.getHostname(),
                    "The node is down" + (node.getMessage().isEmpty() ? "." : ": " + node.getMessage()))
                    .setNextStep("Start it again, or remove it if it is gone for good.");
        } else if (member && !node.getReachable()) {
            problem = problem(Concern.Severity.WARNING, "node", node.getHostname(), "The manager is unreachable.")
                    .setNextStep("Start it again, or check its connection to the other managers.");
        } else {
            return Optional.empty();
        }
        return Optional.of(problem.setId(node.getId()).setCommand("osmia node inspect " + node.getId()).build());
    }

    /** The most urgent problem of a service. */
    static Optional<Concern> ofService(Service service, TaskIndex.OfService tasks) {
        TaskCounts counts = tasks.tally.counts();
        String name = service.getSpec().getAnnotations().getName();
        Concern.Builder problem = Concern.newBuilder()
                .setSeverity(counts.getRunning() == 0 ? Concern.Severity.CRITICAL : Concern.Severity.WARNING)
                .setKind("service")
                .setId(service.getId())
                .setName(name);
        UpdateStatus update = service.getUpdateStatus();
        if (update.getState() == UpdateStatus.UpdateState.PAUSED
                || update.getState() == UpdateStatus.UpdateState.ROLLBACK_PAUSED) {
            boolean back = update.getState() == UpdateStatus.UpdateState.ROLLBACK_PAUSED;
            return Optional.of(problem
                    .setReason(Texts.cut((back ? "The rollback" : "The update") + " is paused: " + update.getMessage()))
                    .setNextStep(back ? "Update the service with a spec that works."
                            : "Roll back, or update the service with a spec that works.")
                    .setCommand(back ? "osmia service ps " + name : "osmia service rollback " + name)
                    .build());
        }
        if (!tasks.held.isEmpty()) {
            Task task = tasks.held.firstEntry().getValue();
            String waiting = tasks.held.size() == 1 ? "1 task waits: " : tasks.held.size() + " tasks wait: ";
            return Optional.of(problem.setReason(Texts.cut(waiting + task.getStatus().getErr()))
                    .setNextStep("See the reason for each node.")
                    .setCommand("osmia task why " + task.getId())
                    .setTaskId(task.getId())
                    .build());
        }
        int desired = Summaries.desired(service.getSpec(), tasks.tally);
        int done = counts.getRunning() + counts.getCompleted();
        return done >= desired ? Optional.empty()
                : lastFailure(service, tasks).map(failed -> problem
                        .setReason(Texts.cut(done + " of " + desired + " tasks "
                                + (ConvergenceRules.isJob(service) ? "run or are done; " : "run; ")
                                + "the last one has failed: " + failed.getStatus().getErr()))
                        .setNextStep("Read the output of the failed task.")
                        .setCommand("osmia service logs " + name)
                        .setTaskId(failed.getId())
                        .build());
    }

    /** A failure before the last change of the spec does not explain why tasks are missing now. */
    private static Optional<Task> lastFailure(Service service, TaskIndex.OfService tasks) {
        return tasks.failures.values().stream()
                .filter(task -> task.getSpecVersion().equals(service.getSpecVersion())
                        && task.getJobIteration().getIndex() == service.getJobStatus().getJobIteration().getIndex())
                .max(Comparator.comparing((Task task) -> Times.of(task.getStatus().getTimestamp()))
                        .thenComparing(Task::getId));
    }
}
