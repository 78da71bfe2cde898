package io.osmia.store;

import io.osmia.model.Rejections;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalData.Evidence;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.swarmkit.Task;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** The records of local data: for each volume or folder its current copy, and the former ones (rule 4.9.2). */
public final class DataRecords {

    public static final RecordKind<LocalData> RECORDS =
            new RecordKind<>("osmia.local-data", "local volumes and folders", LocalData.getDefaultInstance());

    private DataRecords() {}

    public static List<LocalData> all(View view) {
        return RECORDS.keys(view).stream().map(key -> RECORDS.get(view, key)).toList();
    }

    public static Collection<LocalData> named(View view, String name) {
        return RECORDS.withTerm(view, key("", name)).values();
    }

    public static Collection<LocalData> onNode(View view, String nodeId) {
        return RECORDS.withTerm(view, nodeId).values();
    }

    /** Empty if the node has no record of this name, or a former copy. */
    public static Optional<LocalData> current(View view, String nodeId, String name) {
        return Optional.of(RECORDS.get(view, key(nodeId, name)))
                .filter(data -> !data.getId().isEmpty() && !data.getFormer());
    }

    /** The nodes with a replaced or incomplete copy, by the records or by their own marks. */
    public static SortedSet<String> outdatedNodes(View view, String name) {
        SortedSet<String> nodes = new TreeSet<>();
        HeldVolumes.copies(view, name).forEach((node, copy) -> {
            if ((copy.getOutdated() || copy.getMark().getFormer()) && current(view, node, name).isEmpty()) {
                nodes.add(node);
            }
        });
        named(view, name).stream().filter(LocalData::getFormer).forEach(data -> nodes.add(data.getNodeId()));
        return nodes;
    }

    /** Whether the node has reported this very copy. A removed machine may have joined again with a new id. */
    public static boolean isFoundOn(View view, LocalData data, String nodeId) {
        return HeldVolumes.of(view, nodeId).get(data.getName()) instanceof NodeVolume copy
                && current(view, nodeId, data.getName()).isEmpty()
                && !outdatedNodes(view, data.getName()).contains(nodeId)
                && (copy.hasMark()
                        ? copy.getMark().getId().equals(data.getId())
                                && copy.getMark().getGeneration() >= data.getGeneration()
                        : data.getEvidence() != Evidence.MARKED && data.getGeneration() == 0);
    }

    /** Whether the node has rejected every task that was to write the copy, so that another node may be tried. */
    public static boolean isVoid(View view, LocalData data) {
        if (data.getWritten() || data.getFormer()) {
            return false;
        }
        List<Task> tasks = DataUse.tasks(view, data.getNodeId(), List.of(data.getName())).toList();
        return !tasks.isEmpty() && tasks.stream().allMatch(Rejections::byNode)
                && SlotHomes.users(view, data).stream().flatMap(slot -> slot.getVolumesList().stream())
                        .flatMap(name -> current(view, data.getNodeId(), name).stream())
                        .noneMatch(LocalData::getWritten);
    }

    /** The highest generation of these data on any node. */
    public static long generation(View view, List<String> names) {
        return names.stream().flatMap(name -> named(view, name).stream()).mapToLong(LocalData::getGeneration).max()
                .orElse(0);
    }

    /** At least the time, so that a cluster whose state went back to a backup uses no generation twice. */
    private static long nextGeneration(Tx tx, String name) {
        long marked = HeldVolumes.copies(tx, name).values().stream().mapToLong(copy -> copy.getMark().getGeneration())
                .filter(generation -> generation < Long.MAX_VALUE / 2).max().orElse(0);
        return Math.max(Math.max(marked, generation(tx, List.of(name))) + 1, Times.of(tx.now()).toEpochMilli());
    }

    /** The record of the node's copy, which is made if there is none. An outdated copy becomes a current one. */
    public static LocalData ensure(Tx tx, String nodeId, String name) {
        return current(tx, nodeId, name).orElseGet(() -> {
            LocalData.Builder data = LocalData.newBuilder().setName(name).setNodeId(nodeId)
                    .setId(nodeId + "-" + Times.of(tx.now()).toEpochMilli())
                    .setWritten(HeldVolumes.of(tx, nodeId).containsKey(name));
            return outdatedNodes(tx, name).contains(nodeId) ? renew(tx, data) : put(tx, data);
        });
    }

    /** Stores the copy with a new generation, which overrules every mark so far. */
    public static LocalData renew(Tx tx, LocalData.Builder data) {
        if (!data.getFormer() && HeldVolumes.of(tx, data.getNodeId()).containsKey(data.getName())) {
            HeldVolumes.mark(tx, data.getNodeId(), List.of(data.getName()), false);
        }
        return put(tx, data.setGeneration(nextGeneration(tx, data.getName())).clearAssignments());
    }

    /** The user has chosen the files that the node has now, by a release or a restore. */
    public static void settle(Tx tx, String nodeId, String name, Evidence evidence) {
        LocalData data = renew(tx, ensure(tx, nodeId, name).toBuilder().setWritten(true).setEvidence(evidence));
        put(tx, data.toBuilder().setSettled(data.getGeneration()));
    }

    /** Makes the target's copies the current ones, also for all slots that write them. The source may be the target, or empty. */
    public static void transfer(Tx tx, List<String> names, String source, String target) {
        for (String name : names) {
            LocalData data = ensure(tx, source.isEmpty() ? target : source, name);
            renew(tx, data.toBuilder().setFormer(true));
            renew(tx,
                    data.toBuilder().setNodeId(target).setWritten(true).setUsed(tx.now()).setEvidence(Evidence.EXISTS));
            moveUsers(tx, data, target);
        }
    }

    /** Goes over to a newer copy. Its generation stays, so that a still newer one on a third node wins later. */
    public static void follow(Tx tx, LocalData data, String nodeId, long generation) {
        put(tx, data.toBuilder().setFormer(true).setGeneration(generation));
        put(tx, data.toBuilder().setNodeId(nodeId).setGeneration(generation));
        HeldVolumes.mark(tx, nodeId, List.of(data.getName()), false);
        moveUsers(tx, data, nodeId);
    }

    private static void moveUsers(Tx tx, LocalData data, String target) {
        SlotHomes.users(tx, data).stream().filter(slot -> slot.getNodeId().equals(data.getNodeId()))
                .forEach(slot -> SlotHomes.put(tx, SlotHomes.at(slot, target).build()));
    }

    public static LocalData put(Tx tx, LocalData.Builder data) {
        LocalData record = data.build();
        RECORDS.put(tx, key(data.getNodeId(), data.getName()), record,
                List.of(data.getNodeId(), key("", data.getName())));
        return record;
    }

    public static void remove(Tx tx, LocalData data) {
        RECORDS.remove(tx, key(data.getNodeId(), data.getName()));
    }

    /** The store ignores the case of names. */
    private static String key(String nodeId, String name) {
        return nodeId + "." + HexFormat.of().formatHex(name.getBytes(StandardCharsets.UTF_8));
    }
}
