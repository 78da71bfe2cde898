package io.osmia.wire.engine;

/** Labels by which a node tells the containers in its engine apart. */
public final class EngineLabels {

    /** Has a value on each container that was made through the cluster's Docker API. */
    public static final String CONTAINER = "io.osmia.container";

    /** On the container of a task: the id of the task. */
    public static final String TASK_ID = "com.docker.swarm.task.id";

    /** On the container of a task, and on its pause container: the id of the node. */
    public static final String NODE_ID = "com.docker.swarm.node.id";

    private EngineLabels() {}
}
