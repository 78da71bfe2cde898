package io.osmia.agent.internal.task;

import com.google.protobuf.Any;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Port;
import io.osmia.model.DataClaims;
import io.osmia.model.Sha256;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.StartPeriod;
import io.osmia.settings.workload.ContainerParts;
import io.osmia.settings.workload.Workloads;
import io.osmia.templates.TaskData;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import java.io.IOException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * Converts a task of the protocol to the record that executors see. A test goes through all fields of the protobuf
 * descriptor, so that none is forgotten.
 */
public final class TaskMapping {

    private TaskMapping() {}

    /**
     * The container spec of the task. The payload of a generic task is a ContainerSpec as well, whose image is ignored.
     * For an attachment, the command holds the id of its container.
     *
     * @throws ExecutorException when the payload is something else
     */
    public static ContainerSpec container(Task task) throws ExecutorException {
        TaskSpec spec = task.getSpec();
        if (spec.hasAttachment()) {
            return ContainerSpec.newBuilder().addCommand(spec.getAttachment().getContainerId()).build();
        }
        if (!spec.hasGeneric()) {
            return spec.getContainer();
        }
        String kind = spec.getGeneric().getKind();
        Any payload = spec.getGeneric().getPayload();
        String type = payload.getTypeUrl().substring(payload.getTypeUrl().lastIndexOf('/') + 1);
        if (spec.getGeneric().hasPayload() && !type.equals(ContainerSpec.getDescriptor().getFullName())) {
            throw new ExecutorException(
                    kind + ": payload is " + (type.isEmpty() ? "of no type" : "a " + type) + ", not a "
                            + ContainerSpec.getDescriptor().getFullName(),
                    false);
        }
        try {
            return ContainerSpec.parseFrom(payload.getValue()).toBuilder().clearImage().build();
        } catch (InvalidProtocolBufferException e) {
            throw new ExecutorException(
                    kind + ": payload is not a valid " + type + ": " + e.getMessage(), false, e);
        }
    }

    /** The task as executors see it, without its files and its network. */
    public static ExecutorTask task(Task task, ContainerSpec container, String nodeId) {
        return new ExecutorTask(
                task.getId(),
                name(task, nodeId),
                task.getServiceId(),
                task.getServiceAnnotations().getName(),
                nodeId,
                task.getSlot(),
                task.getAnnotations().getLabelsMap(),
                serviceLabels(task), HostAccessMapping.addTo(Workloads.of(task.getSpec().getGeneric().getKind(),
                        withRejoin(StartPeriod.extended(container, task), task)), task),
                Workloads.resources(task.getSpec().getResources(), task.getAssignedGenericResourcesList()),
                ports(task),
                ContainerParts.driver(task.getLogDriver()));
    }

    /** Executors keep no volume of the image for a disposable task (rule 4.9.19). Each task of a job is one. */
    private static Map<String, String> serviceLabels(Task task) {
        Map<String, String> labels = new HashMap<>(task.getServiceAnnotations().getLabelsMap());
        if (task.hasJobIteration() || DataClaims.of(task).getDisposable()) {
            labels.putIfAbsent(ServiceSettings.VOLUMES.key(), "disposable");
        }
        return labels;
    }

    /** Rule 4.9.15. The variable is not in the task's spec, which has to equal that of its service. */
    private static ContainerSpec withRejoin(ContainerSpec container, Task task) {
        return DataClaims.of(task).getRejoins() ? container.toBuilder().addEnv("OSMIA_REJOIN=1").build() : container;
    }

    /** The ports that the service publishes, as assigned by the allocator. */
    static List<PortConfig> allPorts(Task task) {
        return task.getEndpoint().getPortsCount() > 0
                ? task.getEndpoint().getPortsList()
                : task.getEndpoint().getSpec().getPortsList();
    }

    /** The ports to publish on this host. */
    static List<PortConfig> hostPorts(Task task) {
        return allPorts(task).stream().filter(port -> port.getPublishMode() == PortConfig.PublishMode.HOST).toList();
    }

    private static List<Port> ports(Task task) {
        return hostPorts(task).stream()
                .map(port -> new Port(
                        port.getName(),
                        ContainerParts.protocol(port.getProtocol()),
                        port.getTargetPort(),
                        port.getPublishedPort()))
                .toList();
    }

    /**
     * A stand-in for a task of which only the id is known, to remove its workload. It has a dummy command, because an
     * executor may refuse a task without one; it is never started.
     */
    static ExecutorTask bare(String taskId, String nodeId) {
        ContainerSpec some = ContainerSpec.newBuilder().addCommand("unknown").build();
        return task(Task.newBuilder().setId(taskId).build(), some, nodeId);
    }

    /** Name of the workload at runtime (rule 1.2.7). */
    static String name(Task task, String nodeId) {
        return TaskData.of(task, new TaskData.Node(nodeId, "", "", "")).task().name();
    }

    /** Digest of the task's spec, hex. Equal specs have equal digests, whatever the order of their map entries. */
    public static String digest(Task task) {
        byte[] bytes = new byte[task.getSpec().getSerializedSize()];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        out.useDeterministicSerialization();
        try {
            task.getSpec().writeTo(out);
            return HexFormat.of().formatHex(Sha256.of(bytes));
        } catch (IOException e) {
            throw new IllegalStateException("memory does not fail to write", e);
        }
    }
}
