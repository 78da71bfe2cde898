package io.osmia.tck;

/** A feature that tests need. An executor may lack it, if it gives a reason. */
public enum Feature {
    /** Workloads run from images, which may be missing. */
    IMAGES,
    /** Folders of the host can be mounted. */
    MOUNTS,
    /** Ports can be published on the host. */
    PORTS,
    /** Health checks. */
    HEALTH,
    /** Memory limits are enforced. */
    MEMORY_LIMIT,
    /** There is a minimum for memory limits. */
    MEMORY_MINIMUM,
    /** {@link io.osmia.api.executor.TaskOutput}. */
    OUTPUT,
    /** Lines of output have times, and requests can be limited by time. */
    OUTPUT_TIMES,
    /** {@link io.osmia.api.executor.TaskStatistics}. */
    STATISTICS,
    /** {@link io.osmia.api.executor.TaskExec}. */
    EXEC,
    /** {@link io.osmia.api.executor.TaskSignals}. */
    SIGNALS,
    /** An earlier version of the executor wrote handles in another format. */
    FORMER_HANDLES,
    /** The backend can go away while workloads keep running. */
    BACKEND_AWAY,
    /** One machine can have workloads of several nodes. */
    SEVERAL_NODES
}
