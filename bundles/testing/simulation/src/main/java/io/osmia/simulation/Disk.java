package io.osmia.simulation;

import io.osmia.model.DataCopy;
import io.osmia.settings.DataChecks;
import io.osmia.settings.NamedVolumes;
import io.osmia.wire.osmia.DataMark;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.osmia.NodeVolumeList;
import io.osmia.wire.swarmkit.Task;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The volumes and bound folders of a simulated machine. Each start of a writer adds one file, named by the task's id. */
final class Disk implements DataChecks.Disk {

    final SortedMap<String, Set<String>> files = new TreeMap<>();
    final Map<String, DataMark> marks = new HashMap<>();
    final DataChecks checks = new DataChecks();

    /** The volumes that the node has reported since their last start or command. */
    final Set<String> reported = new HashSet<>();
    private final Map<String, Set<String>> deleted = new HashMap<>();

    static String file(Task task, String volume) {
        return volume + "/" + Rules.id(task);
    }

    static List<String> names(Task task) {
        return NamedVolumes.names(NamedVolumes.mounts(task, true).stream());
    }

    static List<String> written(Task task) {
        return NamedVolumes.names(NamedVolumes.mounts(task, true).stream().filter(mount -> !mount.getReadonly()));
    }

    /** The engine creates a volume that is missing. */
    Set<String> volume(String name) {
        return files.computeIfAbsent(name, _ -> new TreeSet<>());
    }

    void delete(String name) {
        deleted.computeIfAbsent(name, _ -> new HashSet<>()).addAll(volume(name));
        files.remove(name);
        marks.remove(name);
    }

    /** The files that the volume has had, and has no more. */
    Set<String> deleted(String name) {
        Set<String> gone = new HashSet<>(deleted.getOrDefault(name, Set.of()));
        gone.removeAll(files.getOrDefault(name, Set.of()));
        return gone;
    }

    void replace(String name, Set<String> others) {
        delete(name);
        volume(name).addAll(others);
    }

    /** Replaces the volume by that of the other disk, with its mark. */
    void copy(Disk from, String name) {
        replace(name, from.volume(name));
        deleted.put(name, from.deleted(name));
        marks.compute(name, (_, _) -> from.marks.get(name));
    }

    NodeVolumeList list() {
        NodeVolumeList.Builder list = NodeVolumeList.newBuilder();
        for (String name : files.keySet()) {
            NodeVolume.Builder volume =
                    list.addVolumesBuilder().setName(name).setEmpty(!marks.containsKey(name) && volume(name).isEmpty());
            reported.add(name);
            Optional.ofNullable(marks.get(name)).ifPresent(mark -> volume.setMark(mark.toBuilder().clearFilled()));
        }
        return list.build();
    }

    @Override
    public DataCopy read(LocalData record) {
        return files.get(record.getName()) instanceof Set<String> found
                ? new DataCopy(true, found.isEmpty(),
                        marks.getOrDefault(record.getName(), DataMark.getDefaultInstance()))
                : DataCopy.ABSENT;
    }

    @Override
    public void mark(LocalData record, DataMark mark) {
        marks.put(record.getName(), mark);
    }
}
