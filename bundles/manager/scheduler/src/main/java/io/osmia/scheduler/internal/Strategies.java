package io.osmia.scheduler.internal;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.GangStrategy;
import io.osmia.api.scheduling.NodeLoad;
import io.osmia.api.scheduling.NodeTasks;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.pluginhost.CallTracker;
import io.osmia.pluginhost.InstalledPlugin;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.plugin.GuardedVictimOrder;
import io.osmia.scheduler.internal.plugin.WeightedOrder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The strategies of a group at one moment, or why its tasks have to wait for them. */
sealed interface Strategies {

    /** Replaces a failing {@code spread} that no label asks for. */
    Ready BUILT_IN = new Ready(List.of(), false, Map.of());

    /** One of them is not installed, or fails. */
    record Unusable(String reason) implements Strategies {}

    /** One of them reads the load, which is being measured. */
    record Measuring() implements Strategies {}

    record Part(InstalledPlugin<SchedulingStrategy> strategy, int weight) {}

    /** @param loads by node id; empty unless a strategy reads them */
    record Ready(List<Part> parts, boolean readsTasks, Map<String, NodeLoad> loads) implements Strategies {

        /** The first strategy; null for the built-in order. */
        @Nullable
        InstalledPlugin<SchedulingStrategy> first() {
            return parts.isEmpty() ? null : parts.getFirst().strategy();
        }

        /** The first strategy that places all tasks or none. */
        Optional<InstalledPlugin<SchedulingStrategy>> gang() {
            for (Part part : parts) {
                if (part.strategy().plugin() instanceof GangStrategy) {
                    return Optional.of(part.strategy());
                }
            }
            return Optional.empty();
        }

        boolean isCombination() {
            return parts.size() > 1;
        }

        /** Whether a node's rank depends on nothing else than what the kept rankings follow. */
        boolean allowsShortlist() {
            return !isCombination() && !readsTasks && loads.isEmpty();
        }

        /** Adds the inputs that the strategies have asked for. */
        Function<NodeState, Candidate> informed(Function<NodeState, Candidate> candidates) {
            if (!readsTasks && loads.isEmpty()) {
                return candidates;
            }
            return node -> candidates.apply(node).with(readsTasks ? node.tasks() : NodeTasks.NONE,
                    Optional.ofNullable(loads.get(node.id())));
        }

        List<WeightedOrder> orders(Group group, CallTracker tracker, Supplier<Instant> time) {
            return parts.stream()
                    .map(part -> new WeightedOrder(part.strategy(), part.weight(), group.forPlugins(), tracker, time))
                    .toList();
        }

        /** The order of the first strategy that chooses victims. */
        Optional<GuardedVictimOrder> victimOrder(Group group, CallTracker tracker, Supplier<Instant> time) {
            for (Part part : parts) {
                Optional<GuardedVictimOrder> order =
                        GuardedVictimOrder.of(part.strategy(), group.forPlugins(), tracker, time);
                if (order.isPresent()) {
                    return order;
                }
            }
            return Optional.empty();
        }

        /** Names and versions, for the log. */
        String label() {
            return parts.isEmpty() ? "the built-in order"
                    : parts.stream().map(part -> part.strategy().label()).collect(Collectors.joining(" and "));
        }
    }
}
