package io.osmia.model;

import io.osmia.wire.Interruptions;
import io.osmia.wire.swarmkit.IndexEntry;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.Optional;
import java.util.stream.Stream;

/** Why a task is stopped or has ended (rule 3.19.1). The names are stored, so none is ever changed. */
public enum StopCause {
    UPDATE("an update or a restart of its service", Limit.BOTH, Waiver.ALLOWED_TASKS),
    /** Only tasks that were stopped before release 2.0 have it. */
    UNATTENDED_UPDATE("an unattended update or rollback", Limit.BOTH, Waiver.ALLOWED_TASKS),
    ROLLBACK("a rollback", Limit.BOTH, Waiver.ALLOWED_TASKS),
    REBALANCE("a rebalance", Limit.BOTH, Waiver.ALLOWED_TASKS),
    DRAIN("the drain of its node", Limit.BOTH, Waiver.ALLOWED_TASKS),
    DRAIN_WITHOUT_ROOM("the drain of its node, before its replacement had a node", Limit.STRICT, Waiver.ALLOWED_TASKS),
    SLOT_COMMAND("a restart or stop of its slot", Limit.BOTH, Waiver.FLAG),
    VOLUME_MOVE("a move of its volumes", Limit.BOTH, Waiver.FLAG),
    BACKUP("a backup", Limit.BOTH_FOR_ONE_SLOT, Waiver.FLAG),
    UNATTENDED_BACKUP("a scheduled or automatic backup", Limit.BOTH_FOR_ONE_SLOT, Waiver.NONE),
    PREEMPTION("a task with a higher priority", Limit.BOTH, Waiver.NONE),
    REMOVAL("scaling down, or a removal"),
    CANCELLED("a change that has made it needless"),
    DISCARDED("the end of its set in a canary or blue-green update"),
    RUN_ENDED("the end of its job's run"),
    DATA_REPLACED("a restore or release, or another change of its volumes"),
    UNSUITABLE("a node or volume that no longer suits it"),
    NODE_FAULT("a fault of its node, before it had started"),
    NODE_LOST("the loss of its node"),
    INTERRUPTION("an interruption on its machine"),
    OWN_END("its own exit or failure");

    /** The labels by which the gate judges a stop. */
    public enum Limit {
        /** The gate is not asked: the user has given the replica up, or it is lost anyway. */
        NONE,
        /** {@code osmia.max-unavailable} and {@code osmia.min-running}. One replica of a complete service may always stop. */
        BOTH,
        /** As {@link #BOTH}, but without the minimum for several slots: replicas on one volume can only stop together. */
        BOTH_FOR_ONE_SLOT,
        /** Both labels without an exception, and the minimum that start-first implies. The replica might stay away for long (rule 3.14). */
        STRICT
    }

    /** How a user can override the gate. */
    public enum Waiver {
        NONE,
        /** With {@code --allow-unavailable} at the command that stops the task. */
        FLAG,
        /** With {@code AllowUpdate} or {@code AllowDrain}, also while the stop waits (rule 3.19.5). */
        ALLOWED_TASKS
    }

    /** The key of the entry in SwarmKit's {@code annotations.indices}. A node's report would overwrite a cause in the status. */
    private static final String INDEX = "osmia.stop";

    private final String text;
    private final Limit limit;
    private final Waiver waiver;

    StopCause(String text) {
        this(text, Limit.NONE, Waiver.NONE);
    }

    StopCause(String text, Limit limit, Waiver waiver) {
        this.text = text;
        this.limit = limit;
        this.waiver = waiver;
    }

    /** Follows "stopped by". */
    public String text() {
        return text;
    }

    public Limit limit() {
        return limit;
    }

    public Waiver waiver() {
        return waiver;
    }

    /** Whether the replacement counts against {@code max_attempts} (rule 3.4.2). */
    public boolean spendsAttempt() {
        return this == OWN_END;
    }

    /** Empty for a task that nobody has stopped, and for a stored stop without a cause. */
    public static Optional<StopCause> of(Task task) {
        if (Displacement.isVictim(task)) {
            return Optional.of(PREEMPTION);
        }
        for (IndexEntry entry : task.getAnnotations().getIndicesList()) {
            if (entry.getKey().equals(INDEX)) {
                return Stream.of(values()).filter(cause -> cause.name().equals(entry.getVal())).findFirst();
            }
        }
        if (Rejections.byManager(task)) {
            return Optional.of(UNSUITABLE);
        }
        if (task.getStatus().getStateValue() > TaskState.RUNNING_VALUE && Interruptions.is(task.getStatus())) {
            return Optional.of(INTERRUPTION);
        }
        return switch (task.getStatus().getState()) {
            case COMPLETE, FAILED, REJECTED -> Optional.of(OWN_END);
            case ORPHANED -> Optional.of(NODE_LOST);
            default -> task.getDesiredState() == TaskState.REMOVE ? Optional.of(REMOVAL) : Optional.empty();
        };
    }

    /** As {@link #of}, but empty for a task that has ended by itself: its state and error say that. */
    public static Optional<StopCause> external(Task task) {
        return of(task).filter(cause -> cause != OWN_END);
    }

    /** Whether this is the task's cause. */
    public boolean explains(Task task) {
        return of(task).orElse(null) == this;
    }

    /** The task with this cause. It is written only if {@link #of} would not give it anyway. */
    public Task notedIn(Task task) {
        if (explains(task)) {
            return task;
        }
        Task.Builder noted = task.toBuilder();
        noted.getAnnotationsBuilder().addIndicesBuilder().setKey(INDEX).setVal(name());
        return noted.build();
    }
}
