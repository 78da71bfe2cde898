package io.osmia.shell.internal.command;

import io.grpc.StatusRuntimeException;
import io.osmia.wire.TaskFacts;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.Task;
import java.util.HashMap;
import java.util.Map;

/**
 * Which tasks have a slot. The slots of replicated jobs begin at 0 (rule 3.3.2), and tasks without a slot have the same number:
 * only their service tells them apart. It is asked for once.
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

    /** Service and slot; the given node takes the slot's place where there are no slots. */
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
            return false; // removed, or nobody can tell now: the task is shown all the same
        }
    }
}
