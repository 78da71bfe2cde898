package io.osmia.localvolumes.internal;

import com.google.common.primitives.Longs;
import io.osmia.restic.ResticSnapshot;
import io.osmia.store.BackupOrigin;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.VolumeBackup;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import static java.nio.charset.StandardCharsets.UTF_8;

/** Writes and reads the tags of snapshots. The facts about a backup are in the repository, so that they outlive the cluster. */
final class BackupTags {

    /** Stands for the volume of an end marker. */
    static final String END_MARKER = "";

    private static final String SUSPECT = "suspect";
    private static final String CONSISTENT = "consistent";
    private static final String BYTES = "bytes";
    private static final String SLOT = "slot";

    private BackupTags() {}

    static String ofVolume(String origin, String id, String volume, boolean consistent) {
        return of(origin, id, volume) + "," + CONSISTENT + "=" + consistent;
    }

    private static String of(String origin, String id, String volume) {
        return String.join(",", ResticSnapshot.VOLUME, "volume=" + URLEncoder.encode(volume, UTF_8), "backup=" + id,
                "origin=" + origin);
    }

    static String ofEndMarker(VolumeBackup backup, Instant now) {
        StringJoiner tags = new StringJoiner(",").add(of(backup.getOrigin(), backup.getId(), END_MARKER))
                .add(ResticSnapshot.ENDED + "=" + now);
        backup.getSlotsList().forEach(slot -> tags.add(SLOT + "=" + slot));
        backup.getBytesMap().forEach((volume, bytes) -> tags.add(key(BYTES, volume) + "=" + bytes));
        backup.getConsistentMap().forEach((volume, consistent) -> tags.add(key(CONSISTENT, volume) + "=" + consistent));
        return (backup.getSuspect() ? tags.add(SUSPECT) : tags).toString();
    }

    private static String key(String fact, String volume) {
        return fact + ":" + URLEncoder.encode(volume, UTF_8);
    }

    /**
     * The backups in the order of their end markers, which the clocks of workers do not affect. A backup without an origin
     * counts as the cluster's if it is younger than the cluster, and no other cluster uses the repository.
     */
    static List<VolumeBackup> read(List<ResticSnapshot> snapshots, BackupOrigin own, Instant founded) {
        boolean shared = snapshots.stream().map(ResticSnapshot::origin)
                .anyMatch(origin -> !origin.isEmpty() && !origin.startsWith(own.clusterId()));
        Map<String, Map<String, ResticSnapshot>> parts = new HashMap<>();
        Map<String, Instant> starts = new HashMap<>();
        SequencedMap<String, ResticSnapshot> ends = new LinkedHashMap<>();
        snapshots.stream().filter(snapshot -> !snapshot.isState()).forEach(snapshot -> {
            Map<String, ResticSnapshot> volumes = parts.computeIfAbsent(snapshot.value("backup"), _ -> new TreeMap<>());
            if (!volumes.containsKey(END_MARKER)) {
                ends.putLast(snapshot.value("backup"), snapshot);
            }
            starts.merge(snapshot.value("backup"), snapshot.time(), BinaryOperator.minBy(Comparator.naturalOrder()));
            volumes.put(URLDecoder.decode(snapshot.value("volume"), UTF_8), snapshot);
        });
        return ends.values().stream().map(end -> {
            String origin =
                    end.origin().isEmpty() && !shared && end.time().isAfter(founded) ? own.clusterId() : end.origin();
            return backup(end, parts.getOrDefault(end.value("backup"), Map.of())).setOrigin(origin)
                    .setBegan(Times.of(starts.getOrDefault(end.value("backup"), end.time())))
                    .setForeign(!own.inherits(origin)).build();
        }).toList();
    }

    private static VolumeBackup.Builder backup(ResticSnapshot end, Map<String, ResticSnapshot> snapshots) {
        VolumeBackup.Builder backup = VolumeBackup.newBuilder().setId(end.value("backup")).setSlot(end.host())
                .setTime(Times.of(end.time())).setSuspect(end.tags().contains(SUSPECT))
                .addAllSlots(end.values(SLOT).isEmpty() ? List.of(end.host()) : end.values(SLOT));
        snapshots.forEach((volume, snapshot) -> {
            backup.putSnapshots(volume, snapshot.id());
            if (!volume.equals(END_MARKER)) {
                backup.putPaths(volume, snapshot.root());
            }
            // The end marker has the last word, since another writer is only found after the upload.
            Stream.concat(snapshot.values(CONSISTENT).stream(), end.values(key(CONSISTENT, volume)).stream())
                    .forEach(value -> backup.putConsistent(volume, Boolean.parseBoolean(value)));
            if (Longs.tryParse(end.value(key(BYTES, volume))) instanceof Long bytes) {
                backup.putBytes(volume, bytes);
            }
        });
        return backup;
    }
}
