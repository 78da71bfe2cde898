package io.osmia.raft.internal.seal;

import io.osmia.raft.RaftConfig;
import io.osmia.raft.StateException;
import io.osmia.raft.internal.check.GroupFiles;
import io.osmia.raft.internal.disk.RecordFormat;
import io.osmia.roles.LogKeys;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Checks before a start that the manager has the keys for its files; a key missing later would stall the log. Decrypts
 * one record for each key, and relies on the earlier check of the files' integrity.
 */
public final class KeyCheck {

    private static final String WAYS_BACK = "put back the certificates/swarm-node.key that belongs to this raft log, or"
            + " keep this state directory and restore a backup into a new one ('osmia cluster restore')";

    private final Path group;
    private final RaftConfig config;
    private final Set<Integer> seen = new HashSet<>(Set.of(LogKeys.NOT_SEALED));

    /** @param group the raft group's folder; may be missing */
    public KeyCheck(Path group, RaftConfig config) {
        this.group = group;
        this.config = config;
    }

    /**
     * @param alone whether there is no other manager that could give it a missing key later
     * @throws StateException which key is missing, or differs from the key that sealed the files
     */
    public void run(boolean alone) {
        LogKeys keys = config.logKeys();
        if (keys == null) {
            // Nothing is sealed, or the check of the log would have failed.
            return;
        }
        try (Sealer sealer = new Sealer(config.identity().clusterId(), keys, config.missingKey())) {
            for (Path snapshot : new GroupFiles(group).snapshots()) {
                snapshot(snapshot, sealer, alone);
            }
            for (Path segment : new GroupFiles(group).segments()) {
                segment(segment, sealer, alone);
            }
        } catch (IOException e) {
            throw new StateException(group, "cannot be read: " + e.getMessage(), e);
        }
    }

    private void snapshot(Path snapshot, Sealer sealer, boolean alone) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(snapshot), 1 << 16)) {
            int version = RecordFormat.snapshotKeyVersion(in, true);
            if (seen.add(version) && isHeld(snapshot, version, alone) && !sealer.fits(version, in)) {
                throw wrong(snapshot, version);
            }
        }
    }

    private void segment(Path segment, Sealer sealer, boolean alone) throws IOException {
        for (LogEntryProto entry : GroupFiles.entries(segment)) {
            if (!entry.hasStateMachineLogEntry()) {
                continue;
            }
            ByteBuffer record = entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
            int version = RecordFormat.keyVersion(record);
            if (seen.add(version) && isHeld(segment, version, alone) && !sealer.fits(version, record)) {
                throw wrong(segment, version);
            }
        }
    }

    /**
     * Whether this manager holds the key. A single manager still tries to fetch it once, because it may have had other
     * members until recently.
     */
    private boolean isHeld(Path file, int version, boolean alone) {
        LogKeys keys = config.logKeys();
        if (alone && keys != null && keys.key(version) == null) {
            config.missingKey().fetch(version);
        }
        boolean held = keys != null && keys.key(version) != null;
        if (!held && alone) {
            throw new StateException(file, "is encrypted with log key " + version
                    + ", which is not in this node's key file; " + WAYS_BACK);
        }
        return held;
    }

    private static StateException wrong(Path file, int version) {
        return new StateException(
                file,
                "is encrypted with another log key " + version + " than the one in this node's key file; " + WAYS_BACK);
    }
}
