package io.osmia.localvolumes.internal;

import io.osmia.control.Refusal;
import io.osmia.control.RefusedException;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.BackupOrigin;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.VolumeBackup;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Decides which backup is restored, which is suspect, and which are deleted.
 *
 * @param all the backups of all clusters in the repository, also the incomplete ones; the oldest first
 */
record BackupHistory(BackupOrigin origin, List<VolumeBackup> all) {

    /** A volume below this share of its last good size makes a backup suspect. */
    private static final double SHRUNK = 0.5;

    /** Share of the last good size from which backups are good again. It exceeds SHRUNK, so an emptied volume stays suspect while it refills. */
    private static final double RECOVERED = 0.9;

    List<VolumeBackup> complete() {
        return all.stream().filter(BackupHistory::isComplete)
                .map(backup -> backup.toBuilder().removeSnapshots(BackupTags.END_MARKER).build()).toList();
    }

    private static boolean isComplete(VolumeBackup backup) {
        return backup.containsSnapshots(BackupTags.END_MARKER);
    }

    /** The slot's backups by this cluster and its originals. Those of an original come first, although it may still write some. */
    private List<VolumeBackup> inherited(BackupSubject subject) {
        return complete().stream().filter(backup -> subject.isIn(backup) && !backup.getForeign())
                .sorted(Comparator.comparingInt(backup -> backup.getOrigin().length())).toList();
    }

    private Optional<VolumeBackup> lastGood(BackupSubject subject) {
        return inherited(subject).reversed().stream().filter(backup -> !backup.getSuspect()).findFirst();
    }

    /** The backup whose id begins so, or else the slot's newest. Refuses if the newest may be the wrong choice. */
    VolumeBackup toRestore(BackupSubject subject, String id) {
        List<VolumeBackup> found = (id.isEmpty() ? inherited(subject) : complete()).stream()
                .filter(backup -> hasId(backup, id) && subject.hasVolumeOf(backup)).toList();
        if (found.size() > 1 && found.stream().anyMatch(subject::isIn)) { // the id may be that of a run
            found = found.stream().filter(subject::isIn).toList();
        }
        if (found.isEmpty() || (!id.isEmpty() && found.size() > 1)) {
            throw refusal(subject.slot() + " has no "
                    + (id.isEmpty() ? "backup of this cluster"
                            : (found.isEmpty() ? "backup '" : "single backup '") + id + "'")
                    + (subject.volumes().isEmpty() ? "" : " with its " + NamedVolumes.text(subject.volumes())));
        }
        if (id.isEmpty()) {
            requireUndisputed(subject, found.getLast());
        }
        return found.getLast();
    }

    /** For each slot its backup of one run: the run whose id begins so, or else the newest that has all slots. */
    List<VolumeBackup> runToRestore(List<BackupSubject> slots, String id) {
        List<List<VolumeBackup>> runs = (id.isEmpty() ? inherited(slots.getFirst()) : complete()).stream()
                .map(backup -> runOf(backup.getId())).filter(run -> run.startsWith(runOf(id))).distinct()
                .map(run -> slots.stream().flatMap(slot -> partOf(run, slot).stream()).toList())
                .filter(run -> run.size() == slots.size()).toList();
        if (runs.isEmpty() || (!id.isEmpty() && runs.size() > 1)) {
            throw Refusal
                    .precondition("no single run" + (id.isEmpty() ? "" : " '" + id + "'") + " has saved "
                            + String.join(", ", slots.stream().map(BackupSubject::slot).toList())
                            + "; restore each replica separately, or choose a run of 'osmia volume backups' with --from")
                    .exception();
        }
        for (int i = 0; id.isEmpty() && i < slots.size(); i++) {
            VolumeBackup part = runs.getLast().get(i);
            if (!runOf(inherited(slots.get(i)).getLast().getId()).equals(runOf(part.getId()))) {
                throw refusal(slots.get(i).slot() + " has a newer backup than the last run of its stack, "
                        + runOf(part.getId()));
            }
            requireUndisputed(slots.get(i), part);
        }
        return runs.getLast();
    }

    private Optional<VolumeBackup> partOf(String run, BackupSubject slot) {
        return complete().stream().filter(backup -> slot.isIn(backup) && runOf(backup.getId()).equals(run)).findFirst();
    }

    /** The id of its run may be shortened, also before the number of the backup. */
    private static boolean hasId(VolumeBackup backup, String given) {
        String run = runOf(backup.getId());
        return run.startsWith(runOf(given))
                && backup.getId().startsWith(given.substring(runOf(given).length()), run.length());
    }

    /** The id of a backup's run: the part of its own id before the dot. */
    private static String runOf(String id) {
        return id.split("\\.", 2)[0];
    }

    private void requireUndisputed(BackupSubject subject, VolumeBackup newest) {
        String slot = subject.slot();
        Optional<VolumeBackup> good = lastGood(subject);
        if (newest.getSuspect() && good.isPresent()) {
            throw refusal(
                    "the newest backup of " + slot + " is suspect, and the last good one is " + good.get().getId());
        }
        // Either that backup had a wrong clock, or this leader has one.
        if (inherited(subject).stream().takeWhile(other -> !other.equals(newest))
                .anyMatch(other -> other.getOrigin().equals(newest.getOrigin())
                        && Times.of(other.getTime()).isAfter(Times.of(newest.getTime())))) {
            throw refusal(
                    "a backup of " + slot + " has a later date than " + newest.getId() + "; check the leader's clock");
        }
        for (VolumeBackup other : complete().reversed()) {
            if (!newest.getOrigin().equals(origin.name()) && subject.isIn(other) && other.getForeign()
                    && other.getOrigin().startsWith(origin.clusterId())
                    && Times.of(other.getTime()).isAfter(Times.of(newest.getTime()))) {
                throw refusal("another restore of this cluster has saved " + slot + " as " + other.getId()
                        + ", which is newer than " + newest.getId());
            }
        }
    }

    private static RefusedException refusal(String why) {
        return Refusal.precondition(why + "; choose one of 'osmia volume backups' with --from").exception();
    }

    /**
     * Why a new backup is suspect; empty if it is good.
     *
     * @param startedEmpty whether the slot has lost its data; a new database can be as large as a small one with rows
     * @param withSizes adds missing sizes to a backup
     */
    String doubt(VolumeBackup made, boolean startedEmpty, UnaryOperator<VolumeBackup> withSizes) {
        return made.getSlotsList().stream().map(slot -> doubt(BackupSubject.named(slot), made, startedEmpty, withSizes))
                .filter(doubt -> !doubt.isEmpty()).findFirst().orElse("");
    }

    private String doubt(BackupSubject slot, VolumeBackup made, boolean startedEmpty,
            UnaryOperator<VolumeBackup> withSizes) {
        VolumeBackup good = lastGood(slot).map(withSizes).orElse(null);
        if (good == null) {
            return bytes(made) == 0 ? "it is empty" : "";
        }
        double share = inherited(slot).getLast().getSuspect() ? RECOVERED : SHRUNK;
        return (bytes(made) == 0 && bytes(good) > 0 && made.getSlotsList().containsAll(good.getSlotsList())
                ? Optional.of("it is empty")
                : loss(good, made, share))
                .or(() -> startedEmpty ? Optional.of("the task has started without its previous data")
                        : Optional.empty())
                .map(why -> why + "; the good backup " + good.getId() + " is kept").orElse("");
    }

    private static long bytes(VolumeBackup backup) {
        return backup.getBytesMap().values().stream().mapToLong(Long::longValue).sum();
    }

    private static Optional<String> loss(VolumeBackup good, VolumeBackup made, double share) {
        boolean hasAllSlots = made.getSlotsList().containsAll(good.getSlotsList());
        return good.getBytesMap().keySet().stream().sorted().filter(volume -> hasAllSlots || made.containsBytes(volume))
                .filter(volume -> made.getBytesOrDefault(volume, 0) < share * good.getBytesOrThrow(volume)).findFirst()
                .map(volume -> String.format(Locale.ROOT, "volume %s has shrunk from %,d to %,d bytes", volume,
                        good.getBytesOrThrow(volume), made.getBytesOrDefault(volume, 0)));
    }

    /**
     * The cluster's own backups that the new one displaces. A backup stays while one of its slots keeps it, and only good backups
     * displace a good one.
     *
     * @param keep how many backups a slot keeps; 0 if it is gone, in which case it keeps those with volumes that the new one lacks
     */
    List<VolumeBackup> displacedBy(VolumeBackup made, ToIntFunction<String> keep) {
        List<VolumeBackup> others = all.reversed().stream()
                .filter(backup -> backup.getOrigin().equals(origin.name()) && !backup.getId().equals(made.getId()))
                .toList();
        List<VolumeBackup> whole =
                Stream.concat(Stream.of(made), others.stream().filter(BackupHistory::isComplete)).toList();
        List<VolumeBackup> related = others.stream()
                .filter(backup -> !Collections.disjoint(backup.getSlotsList(), made.getSlotsList())).toList();
        Set<VolumeBackup> kept = new HashSet<>();
        related.stream().flatMap(backup -> backup.getSlotsList().stream()).distinct().forEach(slot -> {
            List<VolumeBackup> own = whole.stream().filter(backup -> backup.getSlotsList().contains(slot)).toList();
            int count = keep.applyAsInt(slot);
            own.stream().limit(count).forEach(kept::add);
            own.stream().filter(backup -> !backup.getSuspect()).limit(count).forEach(kept::add);
            own.stream().filter(
                    backup -> count == 0 && !made.getPathsMap().keySet().containsAll(backup.getPathsMap().keySet()))
                    .forEach(kept::add);
        });
        return related.stream().filter(backup -> !kept.contains(backup)).toList();
    }
}
