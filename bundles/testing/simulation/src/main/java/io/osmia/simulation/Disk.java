package io.osmia.simulation;

import io.osmia.model.DataClaims;
import io.osmia.model.DataCopy;
import io.osmia.model.TaskFacts;
import io.osmia.settings.DataChecks;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.DataMark;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.osmia.NodeVolumeList;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The volumes of one engine of a simulated machine, and the machine's bound folders. Each start of a writer adds one file, named by
 * the task's id.
 */
final class Disk implements DataChecks.Disk {

    /** A volume or folder. It outlives the deletion of its files. */
    private static final class Place {
        @Nullable
        Set<String> files;
        DataMark mark = DataMark.getDefaultInstance();
        Instant lastWrite = Instant.EPOCH;
        final Set<String> deleted = new HashSet<>();
    }

    /** The label of a container that stands for a VOLUME of its image, such as {@code data}. */
    static final String IMAGE_VOLUME = "image-volume";

    /** Empty on a machine that names no engine. */
    final String engine;
    final DataChecks checks = new DataChecks();
    private boolean reportedEmpty;
    private final Set<String> hidden = new HashSet<>();
    /** The volumes that the node has reported since their last start or command. */
    final Set<String> reported = new HashSet<>();
    private final Map<String, Place> volumes = new HashMap<>();
    private final Map<String, Place> folders;
    private final Map<String, Disk> engines;

    Disk() {
        this("", new HashMap<>(), new TreeMap<>());
        engines.put("", this);
    }

    private Disk(String engine, Map<String, Place> folders, Map<String, Disk> engines) {
        this.engine = engine;
        this.folders = folders;
        this.engines = engines;
    }

    /** The same machine as that engine sees it; this one for an empty name. */
    Disk in(String other) {
        return other.isEmpty() ? this : engines.computeIfAbsent(other, _ -> new Disk(other, folders, engines));
    }

    static String file(Task task, String volume) {
        return volume + "/" + Rules.id(task);
    }

    static List<String> names(Task task) {
        return NamedVolumes.names(mounts(task));
    }

    static List<String> written(Task task) {
        return NamedVolumes.names(mounts(task).filter(mount -> !mount.getReadonly()));
    }

    /** The volume that an executor would make for the image of the task. */
    static Optional<String> imageVolume(Task task) {
        boolean disposable = DataClaims.of(task).getDisposable()
                || task.getServiceAnnotations().getLabelsOrDefault(ServiceSettings.VOLUMES.key(), "")
                        .equals("disposable");
        return Optional.ofNullable(task.getSpec().getContainer().getLabelsMap().get(IMAGE_VOLUME))
                .filter(_ -> !disposable)
                .map(path -> TaskFacts.name(task, "") + ".image." + path);
    }

    /** Programs need nothing that they write to a cache. */
    private static Stream<Mount> mounts(Task task) {
        return NamedVolumes.mounts(task, true).stream().filter(mount -> !mount.getTarget().startsWith("/var/cache/"));
    }

    private Place place(String name) {
        return (NamedVolumes.isFolder(name) ? folders : volumes).computeIfAbsent(name, _ -> new Place());
    }

    boolean has(String name) {
        return place(name).files != null;
    }

    /** The sorted names of all that exists. */
    List<String> present() {
        return Stream.concat(folders.keySet().stream(), volumes.keySet().stream()).filter(this::has).sorted().toList();
    }

    Set<String> files(String name) {
        return has(name) ? Set.copyOf(volume(name)) : Set.of();
    }

    /** The engine creates a volume that is missing. */
    Set<String> volume(String name) {
        Place place = place(name);
        if (place.files == null) {
            place.files = new TreeSet<>();
        }
        return place.files;
    }

    void write(String name, String file, Instant now) {
        volume(name).add(file);
        if (reportedEmpty) {
            hidden.add(file);
        }
        place(name).lastWrite = now;
    }

    void delete(String name) {
        place(name).deleted.addAll(files(name));
        discard(name);
    }

    /** A deletion by the cluster. Its files do not count as {@link #deleted}, whose loss a later command accepts. */
    void discard(String name) {
        place(name).files = null;
        unmark(name);
    }

    void unmark(String name) {
        place(name).mark = DataMark.getDefaultInstance();
    }

    /** The files that the volume has had, and has no more. */
    Set<String> deleted(String name) {
        Set<String> gone = new HashSet<>(place(name).deleted);
        gone.removeAll(files(name));
        return gone;
    }

    void replace(String name, Set<String> others) {
        delete(name);
        volume(name).addAll(others);
    }

    /** Replaces the volume by that of the other disk, with its mark. */
    void copy(Disk from, String name) {
        replace(name, from.files(name));
        place(name).deleted.clear();
        place(name).deleted.addAll(from.deleted(name));
        place(name).mark = from.place(name).mark;
        place(name).lastWrite = from.place(name).lastWrite;
    }

    /** Copies all that the other machine has, in each of its engines. */
    void copyMachine(Disk from) {
        from.engines.forEach((kind, source) -> source.present().forEach(name -> in(kind).copy(source, name)));
    }

    /** Whether its reports have no files, as if all were written after the last one. */
    boolean isReportedEmpty() {
        return reportedEmpty;
    }

    boolean hasReportedFiles() {
        return !reportedEmpty && reported.containsAll(present());
    }

    /** Whether the file was written to this disk while its reports had none. */
    boolean hasHidden(String file) {
        return hidden.contains(file);
    }

    void reportEmpty(boolean empty) {
        reportedEmpty = empty;
        reported.clear();
    }

    /** @param told the records of the leader; only the copies that a backup has replaced are measured */
    NodeVolumeList list(List<LocalData> told) {
        NodeVolumeList.Builder list = NodeVolumeList.newBuilder().setEngine(engine);
        for (String name : present()) {
            NodeVolume.Builder volume = list.addVolumesBuilder().setName(name);
            volume.setEmpty(reportedEmpty || (volume(name).isEmpty() && !place(name).mark.getFilled()));
            if (!place(name).mark.getId().isEmpty()) {
                volume.setMark(place(name).mark.toBuilder().clearFilled());
            }
            if (told.stream()
                    .anyMatch(copy -> copy.getName().equals(name) && copy.getDisputed() && copy.hasRestoredBackup())) {
                volume.setBytes(volume(name).size()).setUsed(Times.of(place(name).lastWrite));
            }
            reported.add(name);
        }
        return list.build();
    }

    @Override
    public DataCopy read(LocalData record) {
        Place place = place(record.getName());
        return place.files == null ? DataCopy.ABSENT : new DataCopy(true, place.files.isEmpty(), place.mark);
    }

    boolean holds(LocalData record) {
        return record.getEngine().isEmpty() || record.getEngine().equals(engine);
    }

    @Override
    public void mark(LocalData record, DataMark mark) {
        place(record.getName()).mark = mark;
    }
}
