package io.osmia.store;

import io.osmia.settings.NamedVolumes;
import io.osmia.settings.VolumePolicy;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.osmia.NodeVolumeList;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The named local volumes that each node has. Nodes report them; for other nodes they are known from former slots. */
public final class HeldVolumes {

    /** The keys are ids of nodes. */
    public static final RecordKind<NodeVolumeList> RECORDS =
            new RecordKind<>("osmia.node-volumes", "local volumes of nodes", NodeVolumeList.getDefaultInstance());

    private HeldVolumes() {}

    /** Whether a slot has data on the node, or the node has a volume that is neither outdated nor known to be disposable. */
    public static boolean holdsData(View view, String nodeId) {
        if (!SlotHomes.onNode(view, nodeId).isEmpty()) {
            return true;
        }
        SortedMap<String, NodeVolume> held = of(view, nodeId);
        for (Task task : view.find(Table.TASKS, By.node(nodeId))) {
            if (SlotHomes.policy(view, task.getServiceId()) == VolumePolicy.DISPOSABLE) {
                NamedVolumes.written(task).forEach(held::remove);
            }
        }
        return !held.values().stream().allMatch(NodeVolume::getOutdated);
    }

    /** By name. */
    public static SortedMap<String, NodeVolume> of(View view, String nodeId) {
        SortedMap<String, NodeVolume> held = new TreeMap<>();
        RECORDS.get(view, nodeId).getVolumesList().forEach(volume -> held.put(volume.getName(), volume));
        return held;
    }

    /** By the id of each node with a copy that is not outdated, its last use; {@link Instant#MAX} at the home of a slot. */
    static SortedMap<String, Instant> holders(View view, String name) {
        SortedMap<String, Instant> used = new TreeMap<>();
        RECORDS.withTerm(view, name).forEach((node, list) -> list.getVolumesList().stream()
                .filter(volume -> volume.getName().equals(name))
                .forEach(volume -> used.put(node, Times.of(volume.getUsed()))));
        SlotHomes.withVolume(view, name).forEach(slot -> used.put(slot.getNodeId(), Instant.MAX));
        used.keySet().removeIf(node -> view.get(Table.NODES, node) == null);
        return used;
    }

    /** Takes over the names of a report. Known volumes keep their entries. */
    public static void report(Tx tx, String nodeId, NodeVolumeList report) {
        SortedMap<String, NodeVolume> known = of(tx, nodeId);
        put(tx, nodeId, report.getVolumesList().stream().map(volume -> known.getOrDefault(volume.getName(), volume))
                .toList());
    }

    /** Records that the node has these volumes now. */
    public static void mark(Tx tx, String nodeId, List<String> names, boolean outdated) {
        SortedMap<String, NodeVolume> held = of(tx, nodeId);
        names.forEach(name -> held.put(name,
                NodeVolume.newBuilder().setName(name).setUsed(tx.now()).setOutdated(outdated).build()));
        put(tx, nodeId, held.values());
    }

    /** Whether the copy may be replaced or deleted. */
    public static boolean isOutdated(View view, String nodeId, String name) {
        return of(view, nodeId).getOrDefault(name, NodeVolume.getDefaultInstance()).getOutdated()
                && SlotHomes.onNode(view, nodeId).stream().noneMatch(slot -> slot.getVolumesList().contains(name));
    }

    private static void put(Tx tx, String nodeId, Collection<NodeVolume> volumes) {
        if (volumes.isEmpty() || tx.get(Table.NODES, nodeId) == null) {
            RECORDS.remove(tx, nodeId);
        } else {
            RECORDS.put(tx, nodeId, NodeVolumeList.newBuilder().addAllVolumes(volumes).build(),
                    volumes.stream().filter(volume -> !volume.getOutdated()).map(NodeVolume::getName).toList());
        }
    }
}
