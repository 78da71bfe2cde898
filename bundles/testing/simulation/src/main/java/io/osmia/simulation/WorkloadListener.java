package io.osmia.simulation;

/** Is told what the executors of all machines do, at the moment at which they do it. */
interface WorkloadListener {

    WorkloadListener NONE = new WorkloadListener() {};

    /** The process begins, and is not healthy yet. */
    default void starts(SimulatedTask workload) {}

    default void becameHealthy(SimulatedTask workload) {}

    /** A healthy workload gets its stop signal. A crash is not reported. */
    default void stops(SimulatedTask workload) {}
}
