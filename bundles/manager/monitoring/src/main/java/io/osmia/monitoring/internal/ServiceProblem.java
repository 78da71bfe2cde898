package io.osmia.monitoring.internal;

import io.osmia.api.notification.Problem;
import io.osmia.wire.swarmkit.Service;
import java.util.List;

/** The problems that follow from a service and its tasks. The first one that a service has gives the word for its state. */
enum ServiceProblem {

    /** Problem: a task of an update or a rollback has failed. */
    UPDATE_PAUSED("update-paused", "paused", 3, Timing.AT_CHANGES),

    /** Problem: an update depends on a failed job. */
    UPDATE_BLOCKED("update-blocked", "blocked", 0, Timing.WHILE_UPDATING),

    /** Problem: a job's task has failed, and no other has completed in its place. */
    JOB_FAILED("job-failed", "failed", 2, Timing.AT_CHANGES),

    /** Problem: the last run of a periodic job has failed or timed out. */
    RUN_FAILED("run-failed", "failed", 0, Timing.AT_CHANGES),

    /** Problem: tasks are missing after a failure, or are in a crash loop. */
    TASKS_FAILING("tasks-failing", "failing", 1, Timing.AFTER_FAILURES),

    /** Problem: tasks wait for a node or a dependency, or a step of a start takes too long. */
    TASKS_WAITING("tasks-waiting", "waiting", 5, Timing.WHILE_STARTING),

    /** Problem: running tasks have failed their readiness probe for too long, or half of them for three minutes. */
    TASKS_UNREADY("tasks-unready", "unready", 6, Timing.WHILE_UNREADY),

    /** Problem: tasks are kept on a node that is down. */
    TASKS_LOST("tasks-lost", "lost", 0, Timing.AT_CHANGES),

    /** Problem: an update or a drain has waited too long for enough ready replicas. */
    STOP_BLOCKED("stop-blocked", "blocked", 0, Timing.WHILE_GATED),

    /** Problem: no executor monitors a task, so it would not be replaced if it exited. */
    TASKS_UNOBSERVED("tasks-unobserved", "unobserved", 0, Timing.AT_CHANGES),

    /** Problem: a global service fits no node, a service has exited and is not restarted, or tasks are missing too long for any other cause. */
    TASKS_MISSING("tasks-missing", "missing", 7, Timing.WHILE_SHORT),

    /** Problem: a run of a periodic job hangs, or its runs do not start or end. */
    RUN_OVERDUE("run-overdue", "overdue", 0, Timing.WITH_SCHEDULE),

    /** Problem: the cluster has rolled the last update back. */
    ROLLED_BACK("rolled-back", "rolled-back", 4, Timing.AT_CHANGES),

    /** Problem: a canary or a preview has waited too long for its promotion. */
    UPDATE_UNPROMOTED("update-unpromoted", "unpromoted", 0, Timing.WHILE_UPDATING),

    /** Problem: an update or a rollback has changed no task for too long. */
    UPDATE_STALLED("update-stalled", "degraded", 0, Timing.WHILE_UPDATING),

    /** Problem: a task is still running long after its stop grace period. */
    TASKS_NOT_STOPPING("tasks-not-stopping", "degraded", 0, Timing.WHILE_STOPPING),

    /** Problem: no ready task has confirmed one of its service's roles for a minute. */
    ROLE_VACANT("role-vacant", "degraded", 0, Timing.WITH_ROLES);

    /** When a problem can begin or end by time alone, so that the service has to be reviewed regularly. */
    enum Timing {
        /** Never: it needs a change of the service, its tasks or their nodes. */
        AT_CHANGES,
        AFTER_FAILURES,
        WHILE_UPDATING,
        WHILE_SHORT,
        WHILE_STARTING,
        WHILE_STOPPING,
        WHILE_UNREADY,
        WHILE_GATED,
        WITH_SCHEDULE,
        WITH_ROLES
    }

    static final List<ServiceProblem> ALL = List.of(values());

    final String code;
    final String word;
    final int causeRank;
    final Timing timing;

    /** @param causeRank of a service's problems, the lowest explains those that follow from its failure; 0 for one that explains none */
    ServiceProblem(String code, String word, int causeRank, Timing timing) {
        this.code = code;
        this.word = word;
        this.causeRank = causeRank;
        this.timing = timing;
    }

    Problem of(Service service, boolean critical, String cause) {
        String name = service.getSpec().getAnnotations().getName();
        return critical ? Problem.critical(code, "service", service.getId(), name, cause)
                : Problem.warning(code, "service", service.getId(), name, cause);
    }
}
