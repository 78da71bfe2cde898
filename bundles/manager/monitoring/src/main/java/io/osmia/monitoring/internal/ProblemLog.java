package io.osmia.monitoring.internal;

import io.osmia.model.TaskFacts;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.LogQuota;
import io.osmia.wire.osmia.Concern;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes failed tasks, and the beginnings and ends of problems, to the leader's log. Not thread-safe. */
final class ProblemLog {

    private static final Logger LOG = LoggerFactory.getLogger(ProblemLog.class);

    private final LogQuota quota = new LogQuota();

    void failures(Commit commit, Instant now) {
        for (Change<?> change : commit.changes()) {
            if (change.object() instanceof Task task && change.former() instanceof Task former
                    && former.getStatus().getState() != task.getStatus().getState() && !task.getServiceId().isEmpty()
                    && (TaskIndex.hasFailed(task) || TaskFacts.hasEndedEarly(task))) {
                View view = commit.after();
                quota.take(task.getServiceId(), now).ifPresent(note -> LOG.warn("task {} ({}){} {}{}",
                        Texts.name(task, view), task.getId(), place(task, view), Texts.end(task), note));
            }
        }
    }

    void problems(ProblemLedger.Step step, View view, Instant now) {
        for (Concern problem : step.begun()) {
            quota.take("+" + problem.getKey(), now)
                    .ifPresent(note -> LOG.warn("{}{} begins ({}): {}{}", subject(problem),
                            place(view.get(Table.TASKS, problem.getTaskId()), view),
                            problem.getSeverity().name().toLowerCase(Locale.ROOT), problem.getReason(), note));
        }
        for (Concern problem : step.ended()) {
            quota.take("-" + problem.getKey(), now).ifPresent(note -> LOG.info("{} has ended after {} s{}",
                    subject(problem), problem.getEnded().getSeconds() - problem.getSince().getSeconds(), note));
        }
    }

    private static String subject(Concern problem) {
        return "problem " + problem.getCode() + " of " + problem.getKind() + " " + problem.getName();
    }

    private static String place(@Nullable Task task, View view) {
        return task != null && view.get(Table.NODES, task.getNodeId()) instanceof Node node ? " on " + Texts.name(node)
                : "";
    }
}
