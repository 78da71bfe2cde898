package io.osmia.scheduler.internal;

import io.osmia.model.DataClaims;
import io.osmia.scheduler.internal.HomeChoice.Home;
import io.osmia.scheduler.internal.filter.DataFilter;
import io.osmia.store.DataRecords;
import io.osmia.store.DataUse;
import io.osmia.store.View;
import io.osmia.wire.osmia.DataClaim;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Places one group with local data. The strategy only gets the tasks that no node takes or keeps waiting.
 *
 * @param confirm places a task on the node with this id
 * @param strategy places tasks on the nodes that pass the filter
 */
record DataPlacement(View view, HomeChoice homes, DataPartners partners,
        BiFunction<Task, String, Optional<Decision>> confirm,
        BiFunction<List<Task>, DataFilter, List<Decision>> strategy) {

    List<Decision> place(List<Task> tasks) {
        List<Decision> decisions = new ArrayList<>();
        Map<List<DataFilter>, List<Task>> free = new LinkedHashMap<>();
        for (Task task : tasks) {
            DataUse use = DataUse.of(view, task);
            Home home = homes.of(use);
            Task claiming = DataClaims.with(task, DataClaim.newBuilder().setMissedNodeId(home.missedNodeId())
                    .setGeneration(DataRecords.generation(view, use.names())).build());
            if (home.isFree() && !use.spreads()) {
                placeFreely(List.of(claiming), homes.filters(use, home), decisions); // the next task has to follow it
            } else if (home.isFree()) {
                free.computeIfAbsent(homes.filters(use, home), _ -> new ArrayList<>()).add(claiming);
            } else if (home.obstacle().isEmpty()) {
                confirm.apply(claiming, home.nodeId()).ifPresent(decisions::add);
                partners.placed(use, home.nodeId());
            } else {
                decisions.addAll(Placer.refuse(List.of(task), home.obstacle()));
                partners.reserve(use, home.nodeId());
            }
        }
        free.forEach((filters, rest) -> placeFreely(rest, filters, decisions));
        return decisions;
    }

    private void placeFreely(List<Task> tasks, List<DataFilter> filters, List<Decision> decisions) {
        Set<String> placed = new HashSet<>();
        for (DataFilter filter : filters) {
            List<Task> rest = tasks.stream().filter(task -> !placed.contains(task.getId())).toList();
            for (Decision decision : rest.isEmpty() ? List.<Decision>of() : strategy.apply(rest, filter)) {
                if (decision instanceof Decision.Assign) {
                    placed.add(decision.task().getId());
                    partners.placed(DataUse.of(view, decision.task()), decision.task().getNodeId());
                    decisions.add(decision);
                } else if (filter.equals(filters.getLast())) {
                    decisions.add(decision);
                }
            }
        }
    }
}
