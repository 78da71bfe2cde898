package io.osmia.executor.shared;

import io.osmia.api.executor.ExecutorTask;
import java.util.Map;
import java.util.TreeMap;

/** Labels that link a container to its task; Docker's tools use the same ones (rule 6.15.2). */
public final class ContainerLabels {

    public static final String TASK = "com.docker.swarm.task";
    public static final String TASK_ID = "com.docker.swarm.task.id";
    public static final String NODE_ID = "com.docker.swarm.node.id";
    public static final String SERVICE_ID = "com.docker.swarm.service.id";

    private static final String TASK_NAME = "com.docker.swarm.task.name";
    private static final String SERVICE_NAME = "com.docker.swarm.service.name";

    private ContainerLabels() {}

    /**
     * The labels of the container: those of the spec, then of the task, then of the system. Later ones take precedence.
     */
    public static Map<String, String> of(ExecutorTask task) {
        Map<String, String> labels = new TreeMap<>(task.workload().labels());
        labels.putAll(task.labels());
        labels.put(TASK, "");
        labels.put(TASK_ID, task.id());
        labels.put(TASK_NAME, task.name());
        labels.put(NODE_ID, task.nodeId());
        labels.put(SERVICE_ID, task.serviceId());
        labels.put(SERVICE_NAME, task.serviceName());
        return labels;
    }
}
