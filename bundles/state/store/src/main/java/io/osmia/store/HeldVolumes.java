package io.osmia.store;

import io.osmia.settings.NamedVolumes;
import io.osmia.settings.VolumePolicy;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.osmia.NodeVolumeList;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The named local volumes that each node has. Nodes report them, and the folders that have a record. */
public final class HeldVolumes {

    /** The keys are ids of nodes. */
    public static final RecordKind<NodeVolumeList> RECORDS =
            new RecordKind<>("osmia.node-volumes", "local volumes of nodes", NodeVolumeList.getDefaultInstance());

    private static final String OUTDATED = "outdated ";

    private HeldVolumes() {}

    /** Whether a slot has data on the node, or the node has a volume that is neither outdated nor known to be disposable. */
    public static boolean holdsData(View view, String nodeId) {
        if (!SlotHomes.onNode(view, nodeId).isEmpty()
                || DataRecords.onNode(view, nodeId).stream()
                        .anyMatch(data -> !data.getFormer() && NamedVolumes.isFolder(data.getName()))) {
            return true;
        }
        SortedMap<String, NodeVolume> held = of(view, nodeId);
        for (Task task : view.find(Table.TASKS, By.node(nodeId))) {
            if (SlotHomes.policy(view, task.getServiceId()) == VolumePolicy.DISPOSABLE) {
                NamedVolumes.mounts(task, false).stream().filter(mount -> !mount.getReadonly())
                        .forEach(mount -> held.remove(mount.getSource()));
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

    /** By the ids of the nodes that have the volume. */
    public static SortedMap<String, NodeVolume> copies(View view, String name) {
        SortedMap<String, NodeVolume> copies = new TreeMap<>();
        for (String term : List.of(name, OUTDATED + name)) {
            RECORDS.withTerm(view, term).forEach((node, list) -> list.getVolumesList().stream()
                    .filter(volume -> volume.getName().equals(name)).forEach(volume -> copies.put(node, volume)));
        }
        copies.keySet().removeIf(node -> view.get(Table.NODES, node) == null);
        return copies;
    }

    /** Takes over a report. Of known volumes only the marks change. */
    public static void report(Tx tx, String nodeId, NodeVolumeList report) {
        SortedMap<String, NodeVolume> known = of(tx, nodeId);
        NodeVolumeList.Builder merged = report.toBuilder();
        for (NodeVolume.Builder volume : merged.getVolumesBuilderList()) {
            if (known.get(volume.getName()) instanceof NodeVolume before) {
                volume.setUsed(before.getUsed()).setOutdated(before.getOutdated());
            }
        }
        put(tx, nodeId, merged.build());
    }

    /** Records that the node has these volumes now. */
    public static void mark(Tx tx, String nodeId, List<String> names, boolean outdated) {
        SortedMap<String, NodeVolume> held = of(tx, nodeId);
        names.forEach(name -> held.put(name, held.getOrDefault(name, NodeVolume.getDefaultInstance()).toBuilder()
                .setName(name).setUsed(tx.now()).setOutdated(outdated).build()));
        put(tx, nodeId, RECORDS.get(tx, nodeId).toBuilder().clearVolumes().addAllVolumes(held.values()).build());
    }

    /** Whether the copy may be replaced or deleted. */
    public static boolean isOutdated(View view, String nodeId, String name) {
        return of(view, nodeId).getOrDefault(name, NodeVolume.getDefaultInstance()).getOutdated()
                && SlotHomes.onNode(view, nodeId).stream().noneMatch(slot -> slot.getVolumesList().contains(name));
    }

    private static void put(Tx tx, String nodeId, NodeVolumeList list) {
        if (list.equals(RECORDS.empty()) || tx.get(Table.NODES, nodeId) == null) {
            RECORDS.remove(tx, nodeId);
        } else {
            RECORDS.put(tx, nodeId, list, list.getVolumesList().stream()
                    .map(volume -> (volume.getOutdated() ? OUTDATED : "") + volume.getName()).toList());
        }
    }
}
