package io.osmia.shell.internal.command;

import io.osmia.shell.internal.text.Age;
import io.osmia.text.VisibleText;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;

/** What is told about tasks in several places. */
public final class TaskTexts {

    private TaskTexts() {}

    /** Of a task of this service. */
    public static String name(Task task, Service service) {
        return name(task, service.getSpec().hasReplicatedJob() ? "" : task.getNodeId());
    }

    /**
     * Service and slot; the node takes the slot's place if there is one and no slot: {@link Slots} knows when to give it. A
     * container that is no task of a service has its own name.
     */
    public static String name(Task task, String node) {
        if (task.getSpec().hasAttachment()) {
            return task.getSpec().getAttachment().getContainerId();
        }
        String service = task.getServiceAnnotations().getName();
        String owner = service.isEmpty() ? task.getServiceId() : service;
        boolean hasSlot = task.getSlot() != 0 || node.isEmpty();
        return owner + "." + (hasSlot ? Long.toUnsignedString(task.getSlot()) : node);
    }

    /** State and age. */
    public static String lastState(Task task, Instant now) {
        String state = task.getStatus().getState().name();
        return task.getStatus().hasTimestamp()
                ? state + " " + Age.of(task.getStatus().getTimestamp(), now)
                : state;
    }

    /** Why it is where it is, if someone said. */
    public static String why(Task task) {
        String error = task.getStatus().getErr();
        return VisibleText.message(switch (error) {
            case "osmia/host does not support secrets", "osmia/host does not support configs" -> error
                    + " in plain mode; set 'mode = isolated' in conf/io.osmia.executor.process.cfg, and run the node as root";
            default -> error;
        });
    }
}
