package io.osmia.model;

import com.google.protobuf.Timestamp;
import io.osmia.wire.Times;
import io.osmia.wire.UpdateCodes;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.UpdateStatus;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;

/**
 * The stored state of a rebalance (rule 3.17): the update status of the service, and a label on each task that has to move. The
 * label has the start time of the status, so it loses its effect when the rebalance ends or an update replaces it.
 */
public final class Rebalance {

    private static final String MOVE = "osmia.move";

    private Rebalance() {}

    public static Task marked(Task task, Timestamp start) {
        Task.Builder marked = task.toBuilder();
        marked.getAnnotationsBuilder().putLabels(MOVE, Times.of(start).toString());
        return marked.build();
    }

    public static Service begun(Service service, Timestamp start) {
        return service.toBuilder()
                .setUpdateStatus(
                        UpdateCodes.set(UpdateStatus.newBuilder(), UpdateCode.REBALANCING, "rebalance in progress")
                                .setState(UpdateState.UPDATING)
                                .setStartedAt(start))
                .build();
    }

    public static boolean isUnderWay(Service service) {
        return UpdateCodes.of(service.getUpdateStatus()) == UpdateCode.REBALANCING;
    }

    /** Whether the service's present rebalance replaces the task. */
    public static boolean moves(Service service, Task task) {
        return isUnderWay(service) && task.getAnnotations().getLabelsOrDefault(MOVE, "")
                .equals(Times.of(service.getUpdateStatus().getStartedAt()).toString());
    }
}
