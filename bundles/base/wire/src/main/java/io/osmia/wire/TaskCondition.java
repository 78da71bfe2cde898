package io.osmia.wire;

/**
 * What a task is good for now (rule 2.10). SwarmKit's state only says how far it has come. The condition is computed, and never stored.
 * Each method is a column of the manual's table, and switches over all conditions, so a new one does not compile until all have decided.
 */
public enum TaskCondition {
    /** It has no workload yet: it waits for a node, an image, a dependency or the restart delay. */
    WAITING,
    /** Its workload is being started, or runs and has not been healthy yet. */
    STARTING,
    /** It runs, and does not pass its readiness probe. */
    UNREADY,
    /** It runs, and passes its probe or has none. */
    READY,
    /** It is ready, and belongs to the set of a staged update that gets no traffic. */
    STANDBY,
    /** It was ready, but its node is UNKNOWN, has not repeated its status in a new session, or does not observe it. */
    UNCONFIRMED,
    /** It was ready, its node is DOWN, and its slot waits there for its data (rule 3.13.6). The machine may still run. */
    KEPT,
    /** As {@link #KEPT}, but it had no traffic. */
    KEPT_IDLE,
    /** Its node is DOWN or removed. */
    LOST,
    /** It is ready, and has been chosen to stop for its data or for a higher priority. */
    EVICTED,
    /** Its node has taken it out of traffic, because the machine shuts down or the workload is gone (rule 6.14.11). */
    WITHDRAWN,
    /** It was told to stop, and may still run. */
    STOPPING,
    /** It has ended, or was cancelled before it got a node. */
    ENDED;

    /** How the gate for planned stops counts a task. */
    public enum Availability {
        AVAILABLE,
        /** It does not count as a ready replica, but must not be stopped as an unready one either. */
        UNCERTAIN,
        UNAVAILABLE
    }

    /** The word that people see. */
    public String word() {
        return switch (this) {
            case WAITING -> "waiting";
            case STARTING -> "starting";
            case UNREADY -> "unready";
            case READY -> "ready";
            case STANDBY -> "standby";
            case UNCONFIRMED, KEPT, KEPT_IDLE, LOST -> "unknown";
            case EVICTED, WITHDRAWN, STOPPING -> "stopping";
            case ENDED -> "ended";
        };
    }

    /**
     * Whether the service's name and ports lead to the task. Traffic has to outlast a new leader, for which all tasks are unconfirmed,
     * and a kept task has no replacement.
     */
    public boolean getsTraffic() {
        return switch (this) {
            case READY, UNCONFIRMED, KEPT, EVICTED -> true;
            case WAITING, STARTING, UNREADY, STANDBY, KEPT_IDLE, LOST, WITHDRAWN, STOPPING, ENDED -> false;
        };
    }

    /** Whether the task's host name goes to another task that has it too. A member of a database needs its name to get ready. */
    public boolean yieldsName() {
        return switch (this) {
            case LOST, WITHDRAWN, STOPPING, ENDED -> true;
            case WAITING, STARTING, UNREADY, READY, STANDBY, UNCONFIRMED, KEPT, KEPT_IDLE, EVICTED -> false;
        };
    }

    /** For the gate and for backups. An evicted task is unavailable at once, so that no other loop takes the same allowance. */
    public Availability availability() {
        return switch (this) {
            case READY, STANDBY -> Availability.AVAILABLE;
            case UNCONFIRMED -> Availability.UNCERTAIN;
            case WAITING, STARTING, UNREADY, KEPT, KEPT_IDLE, LOST, EVICTED, WITHDRAWN, STOPPING, ENDED ->
                Availability.UNAVAILABLE;
        };
    }

    /**
     * Whether updates, dependencies, verdicts and the autoscaler count the task. An unconfirmed one counts, since a new leader would
     * otherwise restart their timers.
     */
    public boolean isUp() {
        return switch (this) {
            case READY, STANDBY, UNCONFIRMED, EVICTED -> true;
            case WAITING, STARTING, UNREADY, KEPT, KEPT_IDLE, LOST, WITHDRAWN, STOPPING, ENDED -> false;
        };
    }

    /** Whether the task has a healthy workload, ready or not. Updates and drains let it work until its replacement is prepared. */
    public boolean isWorking() {
        return switch (this) {
            case UNREADY, READY, STANDBY, UNCONFIRMED, EVICTED, WITHDRAWN -> true;
            case WAITING, STARTING, KEPT, KEPT_IDLE, LOST, STOPPING, ENDED -> false;
        };
    }

    /** Scaling down removes the lowest rank first. */
    public int removalRank() {
        return switch (this) {
            case WAITING, LOST, KEPT_IDLE, EVICTED, WITHDRAWN, STOPPING, ENDED -> 1;
            case STARTING, UNREADY -> 2;
            case UNCONFIRMED, KEPT -> 3;
            case READY, STANDBY -> 4;
        };
    }

    /** Whether a program may be run beside the task. Its node refuses if the workload does not exist at that moment. */
    public boolean allowsExec() {
        return switch (this) {
            case STARTING, UNREADY, READY, STANDBY, UNCONFIRMED, EVICTED, WITHDRAWN, STOPPING -> true;
            case WAITING, KEPT, KEPT_IDLE, LOST, ENDED -> false;
        };
    }
}
