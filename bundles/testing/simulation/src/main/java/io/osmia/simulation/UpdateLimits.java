package io.osmia.simulation;

import io.osmia.model.Rejections;
import io.osmia.orchestrator.Staging;
import io.osmia.settings.AutomaticOrder;
import io.osmia.settings.MinRunning;
import io.osmia.settings.StagingLabels;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateConfig;
import io.osmia.wire.swarmkit.UpdateConfig.UpdateOrder;
import java.util.List;
import java.util.Set;

/**
 * The most that the spec of a service allows. Those of former specs only hold until the work that they began has ended.
 *
 * @param tasksInSlot the wanted tasks of one slot in one set
 * @param parallelism the slots that an update may take down at once
 */
record UpdateLimits(int tasksInSlot, long parallelism) {

    static UpdateLimits of(ServiceSpec spec) {
        boolean startsFirst = spec.getUpdate().getOrder() == UpdateOrder.START_FIRST
                || spec.getRollback().getOrder() == UpdateOrder.START_FIRST
                || AutomaticOrder.startsFirst(spec)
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

    /** @param emptied the slots that an update has taken down */
    UpdateLimits narrowed(View view, String serviceId, int emptied) {
        UpdateLimits own =
                view.get(Table.SERVICES, serviceId) instanceof Service service ? of(service.getSpec()) : this;
        if (own.equals(this) || Staging.hasTwoSets(RecordKind.STAGED_UPDATE.get(view, serviceId))) {
            return this;
        }
        List<String> slots = view.find(Table.TASKS, By.service(serviceId)).stream()
                .filter(task -> Rules.wanted(task) || Rejections.isOnNode(task)).map(Rules::slot).toList();
        return Set.copyOf(slots).size() == slots.size() && emptied == 0 ? own : this;
    }

    boolean startsFirst() {
        return tasksInSlot > 1;
    }
}
