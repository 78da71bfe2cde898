package io.osmia.settings;

import io.osmia.model.DataClaims;
import io.osmia.model.DataCopy;
import io.osmia.model.TaskFacts;
import io.osmia.wire.osmia.DataClaim;
import io.osmia.wire.osmia.DataMark;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.swarmkit.Task;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The node's checks of the copies in a task's claim (rule 4.9.7), apart from the way to its disk. Thread-safe. */
public final class DataChecks {

    /** The volumes and folders of one machine, by name. */
    public interface Disk {
        DataCopy read(LocalData record);

        void mark(LocalData record, DataMark mark);
    }

    /** The missing copies that an engine is about to create anew. */
    private final Set<String> lost = ConcurrentHashMap.newKeySet();

    /** Why the task has to wait. */
    public Optional<String> obstacle(Task task, Disk disk) {
        DataClaim claim = DataClaims.of(task);
        for (LocalData record : claim.getCopiesList()) {
            DataCopy copy = disk.read(record);
            boolean missing = copy.isMissing(record)
                    || (record.getState() == LocalData.State.LOST && !copy.mark().getId().equals(record.getId()));
            String data = NamedVolumes.text(List.of(record.getName()));
            boolean reader = !NamedVolumes.anyWritten(task.getSpec(), true);
            String otherwise = reader ? "; without a writer, set the label osmia.volumes=disposable" : "";
            String slot = reader ? "WRITER"
                    : task.hasJobIteration() ? task.getServiceAnnotations().getName() + ".0" : TaskFacts.name(task, "");
            if (copy.isOutdated(record)) {
                return Optional
                        .of(("%s on the task's node is a stale copy; 'osmia volume restore --overwrite %2$s' fetches a backup, and"
                                + " 'osmia volume release %2$s NODE' starts it on the files of that node")
                                .formatted(data, slot) + otherwise);
            }
            if ((missing || DataCopy.showsLoss(copy.mark(), record)) && claim.getStay()) {
                return Optional
                        .of(("the task's node has lost the files of %s"
                                + (NamedVolumes.isFolder(record.getName()) ? ", or their disk is not mounted" : "")
                                + "; 'osmia volume restore %2$s' fetches a backup, and"
                                + " 'osmia volume release %2$s' lets it start without them").formatted(data, slot)
                                + otherwise);
            }
            if (missing) {
                lost.add(key(record));
            }
        }
        return Optional.empty();
    }

    public void starting(Task task, Disk disk) {
        List<String> written = NamedVolumes.written(task);
        for (LocalData record : DataClaims.of(task).getCopiesList()) {
            update(disk, record, copy -> {
                boolean wasLost = lost.remove(key(record));
                // The claim of a reader may be older than the writes, so its mark on a new copy could hide their loss.
                boolean leavesUnmarked = !wasLost && copy.isBlank() && !written.contains(record.getName());
                return leavesUnmarked ? copy.mark() : copy.started(record, wasLost);
            });
        }
    }

    /** Notes whether the copies have files, for a workload that uses them or has just ended. Returns whether any has. */
    public boolean used(List<LocalData> records, Disk disk) {
        records.forEach(record -> update(disk, record, DataCopy::ended));
        return records.stream().anyMatch(record -> !disk.read(record).empty());
    }

    /** Takes over the leader's records. */
    public void told(Collection<LocalData> records, Disk disk) {
        records.forEach(record -> update(disk, record, copy -> copy.told(record)));
    }

    private synchronized void update(Disk disk, LocalData record, Function<DataCopy, DataMark> change) {
        DataCopy copy = disk.read(record);
        DataMark mark = copy.exists() ? change.apply(copy) : copy.mark();
        if (!mark.equals(copy.mark())) {
            disk.mark(record, mark);
        }
    }

    private static String key(LocalData record) {
        return record.getId() + " " + record.getGeneration() + " " + record.getName();
    }
}
