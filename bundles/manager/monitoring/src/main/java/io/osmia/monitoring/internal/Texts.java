package io.osmia.monitoring.internal;

import io.osmia.model.TaskFacts;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.TaskState;
import java.util.Map;
import java.util.TreeMap;

/** Limits the texts of users and tasks, so that the size of a summary is bounded. */
final class Texts {

    static final int LONGEST = 1_000;

    private Texts() {}

    static String cut(String text) {
        if (text.length() <= LONGEST) {
            return text;
        }
        return text.substring(0, Character.isLowSurrogate(text.charAt(LONGEST - 1)) ? LONGEST - 2 : LONGEST - 1) + "…";
    }

    static Map<String, String> cut(Map<String, String> labels) {
        Map<String, String> cut = new TreeMap<>();
        labels.forEach((key, value) -> cut.put(cut(key), cut(value)));
        return cut;
    }

    /** The host name, or the id of a node that has not described itself. */
    static String name(Node node) {
        return node.getDescription().getHostname().isEmpty() ? node.getId() : cut(node.getDescription().getHostname());
    }

    static String name(Task task, View view) {
        Node node = view.get(Table.NODES, task.getNodeId());
        String place = node == null ? task.getNodeId() : name(node);
        Service service = view.get(Table.SERVICES, task.getServiceId());
        return cut(TaskFacts.name(task, service != null && service.getSpec().hasReplicatedJob() ? "" : place));
    }

    /** How a task has ended, as the rest of a sentence. */
    static String end(Task task) {
        if (TaskIndex.hasFailed(task)) {
            return "has failed: " + cut(task.getStatus().getErr());
        }
        return task.getStatus().getState() == TaskState.COMPLETE ? "exited with code 0" : "was stopped";
    }

    /** The image, or the kind of a generic task. */
    static String image(TaskSpec spec) {
        return cut(spec.hasGeneric() ? spec.getGeneric().getKind() : spec.getContainer().getImage());
    }
}
