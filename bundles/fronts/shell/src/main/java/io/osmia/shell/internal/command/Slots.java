package io.osmia.shell.internal.command;

import io.grpc.StatusRuntimeException;
import io.osmia.model.TaskFacts;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.Task;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells which tasks have a slot. Slot 0 is the first slot of a replicated job (rule 3.3.2) and means no slot for other tasks, so
 * the mode of the service is fetched, once for each service.
 */
public final class Slots {

    private final NodeConnection session;
    private final Map<String, Boolean> replicatedJobs = new HashMap<>();

    public Slots(NodeConnection session) {
        this.session = session;
    }

    public boolean has(Task task) {
        return task.getSlot() != 0 || isOfReplicatedJob(task);
    }

    /** {@code service.slot}, or {@code service.node} for a task without a slot. */
    public String name(Task task, String node) {
        return TaskFacts.name(task, has(task) ? "" : node);
    }

    private boolean isOfReplicatedJob(Task task) {
        if (!task.hasJobIteration()) {
            return false;
        }
        String service = task.getServiceId();
        if (!replicatedJobs.containsKey(service)) {
            replicatedJobs.put(service, ask(service));
        }
        return replicatedJobs.getOrDefault(service, false);
    }

    private boolean ask(String service) {
        try {
            return session.control()
                    .getService(GetServiceRequest.newBuilder().setServiceId(service).build())
                    .getService()
                    .getSpec()
                    .hasReplicatedJob();
        } catch (StatusRuntimeException e) {
            return false; // the service was removed, or the manager cannot answer now; the task is still shown
        }
    }
}
