package io.osmia.model;

import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.swarmkit.Task;

/** The role of a task in a canary or blue-green update (rule 3.16.3). */
public enum TaskRole {
    /** The task is one of the service's replicas. Without such an update, all tasks have this role. */
    LIVE,
    /** A new task that shares the traffic with the old ones. */
    CANARY,
    /** A new task that is reached only as {@code preview.SERVICE}. */
    PREVIEW,
    /** An old task that runs on for a rollback. */
    STANDBY,
    /** The task belongs to neither set, and is about to be stopped. */
    DISCARDED;

    public static TaskRole of(StagedUpdate update, Task task) {
        long version = task.getSpecVersion().getIndex();
        boolean isOld = version >= update.getOldFrom() && version <= update.getOldTo();
        boolean isNew = version >= update.getNewFrom();
        return switch (update.getPhase()) {
            case NONE, UNRECOGNIZED -> LIVE;
            case CANARY -> isOld ? LIVE : orDiscarded(isNew, CANARY);
            case PREVIEW -> isOld ? LIVE : orDiscarded(isNew, PREVIEW);
            case STANDBY -> isOld ? STANDBY : orDiscarded(isNew, LIVE);
            case CLEANUP -> orDiscarded(isOld, LIVE);
        };
    }

    private static TaskRole orDiscarded(boolean member, TaskRole role) {
        return member ? role : DISCARDED;
    }

    /** Whether the name and the published ports of the service lead to such a task. */
    public boolean getsTraffic() {
        return this == LIVE || this == CANARY;
    }
}
