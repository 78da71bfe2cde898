package io.osmia.store;

import io.osmia.settings.NamedVolumes;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.SlotVolumes;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A node with data for a slot that has no home.
 *
 * @param weight the highest among its copies
 * @param volumes how many of the slot's volumes it has
 */
public record DataHolder(String nodeId, Weight weight, int volumes, Instant used) {

    public enum Weight {
        /** The node has a volume of that name. */
        FOUND,
        /** Tasks have written to it. */
        WRITTEN,
        /** It is the home of a slot. */
        IN_USE
    }

    private static final Comparator<DataHolder> BEST_FIRST = Comparator.comparing(DataHolder::weight)
            .thenComparingInt(DataHolder::volumes).thenComparing(DataHolder::used).reversed();

    /** The nodes with a current copy, except those in which a slot of this service has its data. The id may be empty. */
    public static List<DataHolder> of(View view, String serviceId, String name) {
        SortedMap<String, DataHolder> found = new TreeMap<>();
        if (!NamedVolumes.isFolder(name)) {
            HeldVolumes.copies(view, name).forEach(
                    (node, copy) -> found.put(node, new DataHolder(node, Weight.FOUND, 1, Times.of(copy.getUsed()))));
        }
        Set<String> homes =
                SlotHomes.withVolume(view, name).stream().map(SlotVolumes::getNodeId).collect(Collectors.toSet());
        for (LocalData data : DataRecords.named(view, name)) {
            Weight weight = homes.contains(data.getNodeId()) ? Weight.IN_USE
                    : data.getWritten() ? Weight.WRITTEN : Weight.FOUND;
            found.compute(data.getNodeId(), (node, _) -> DataRecords.isVoid(view, data) ? null
                    : new DataHolder(node, weight, 1, Times.of(data.getUsed())));
        }
        found.keySet().removeAll(DataRecords.outdatedNodes(view, name));
        found.keySet().removeIf(node -> SlotHomes.isClaimed(view, serviceId, node, name));
        return List.copyOf(found.values());
    }

    /** One entry for each node, the best first. */
    public static List<DataHolder> ranked(Stream<DataHolder> copies) {
        return copies.collect(Collectors.toMap(DataHolder::nodeId, copy -> copy, DataHolder::and, TreeMap::new))
                .values()
                .stream().sorted(BEST_FIRST).toList();
    }

    private DataHolder and(DataHolder other) {
        return new DataHolder(nodeId, Collections.max(List.of(weight, other.weight)), volumes + other.volumes,
                Collections.max(List.of(used, other.used)));
    }
}
