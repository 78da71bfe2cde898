package io.osmia.templates;

import io.osmia.wire.swarmkit.Annotations;
import java.util.LinkedHashMap;
import java.util.Map;

/** The data of a task that templates can use (rule 9.6.2). */
public record TaskData(Service service, Node node, Task task) {

    public record Service(String id, String name, Map<String, String> labels) {}

    /** Architecture and system are named as in the description of the node. */
    public record Node(String id, String hostname, String architecture, String os) {}

    /**
     * @param slot number of the slot; the id of the node for a task without one
     */
    public record Task(String id, String name, String slot) {}

    /** The data of a task on a node. Its name is that of its workload (rule 1.2.7). */
    public static TaskData of(io.osmia.wire.swarmkit.Task task, Node node) {
        Annotations service = task.getServiceAnnotations();
        String slot = task.getSlot() == 0 ? node.id() : Long.toUnsignedString(task.getSlot());
        String name = task.getAnnotations().getName().isEmpty()
                ? service.getName() + "." + slot + "." + task.getId()
                : task.getAnnotations().getName();
        return new TaskData(
                new Service(task.getServiceId(), service.getName(), service.getLabelsMap()),
                node,
                new Task(task.getId(), name, slot));
    }

    /** The data under the names that templates use. */
    public Fields fields() {
        return fields(
                "Service", fields("ID", service.id(), "Name", service.name(), "Labels", service.labels()),
                "Node", fields(
                        "ID", node.id(),
                        "Hostname", node.hostname(),
                        "Platform", fields("Architecture", node.architecture(), "OS", node.os())),
                "Task", fields("ID", task.id(), "Name", task.name(), "Slot", task.slot()));
    }

    private static Fields fields(Object... namesAndValues) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            fields.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return new Fields(fields);
    }
}
