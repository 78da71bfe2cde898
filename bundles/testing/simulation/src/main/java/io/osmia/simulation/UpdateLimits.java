package io.osmia.simulation;

import io.osmia.settings.MinRunning;
import io.osmia.settings.StagingLabels;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateConfig;
import io.osmia.wire.swarmkit.UpdateConfig.UpdateOrder;

/**
 * The most that any spec of a service has allowed so far. Stricter settings do not undo what an update has begun.
 *
 * @param tasksInSlot the wanted tasks of one slot in one set
 * @param parallelism the slots that an update may take down at once
 */
record UpdateLimits(int tasksInSlot, long parallelism) {

    static UpdateLimits of(ServiceSpec spec) {
        boolean startsFirst = spec.getUpdate().getOrder() == UpdateOrder.START_FIRST
                || spec.getRollback().getOrder() == UpdateOrder.START_FIRST
                || MinRunning.of(spec).isPresent()
                || StagingLabels.isStaged(spec);
        // The promotion of canaries joins two sets, in each of which a drain may be moving a task.
        boolean joined = StagingLabels.canaries(spec) > 0 && MinRunning.of(spec).isPresent();
        return new UpdateLimits(startsFirst ? (joined ? 4 : 2) : 1,
                Math.max(parallelism(spec.getUpdate()), parallelism(spec.getRollback())));
    }

    private static long parallelism(UpdateConfig config) {
        return config.getParallelism() == 0 ? Long.MAX_VALUE : config.getParallelism();
    }

    UpdateLimits or(UpdateLimits other) {
        return new UpdateLimits(Math.max(tasksInSlot, other.tasksInSlot), Math.max(parallelism, other.parallelism));
    }

    boolean startsFirst() {
        return tasksInSlot > 1;
    }
}
