package io.osmia.raft.internal.check;

import io.osmia.raft.StateException;
import io.osmia.raft.internal.disk.RecordFormat;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.MD5FileUtil;

/** Checks the newest snapshot, from which a start loads the store. */
final class SnapshotCheck {

    private final GroupFiles group;
    private final boolean sealed;

    /** @param sealed whether this node has log keys */
    SnapshotCheck(GroupFiles group, boolean sealed) {
        this.sealed = sealed;
        this.group = group;
    }

    /**
     * Verifies the checksum and the key version of the newest snapshot.
     *
     * @return the last entry in the newest snapshot; of index -1 when there is none
     */
    TermIndex run() {
        Optional<Path> newest = group.newestSnapshot();
        newest.ifPresent(this::requireIntact);
        return newest.map(GroupFiles::lastEntry).orElse(TermIndex.valueOf(0, -1));
    }

    private void requireIntact(Path snapshot) {
        try {
            MD5Hash stored = MD5FileUtil.readStoredMd5ForFile(snapshot.toFile());
            if (stored == null) {
                throw new StateException(snapshot, "the snapshot has no checksum beside it");
            }
            if (!stored.equals(MD5FileUtil.computeMd5ForFile(snapshot.toFile()))) {
                throw new StateException(
                        snapshot,
                        "the snapshot does not match its checksum; " + StateException.WAYS_BACK);
            }
            try (InputStream in = new BufferedInputStream(Files.newInputStream(snapshot))) {
                RecordFormat.snapshotKeyVersion(in, sealed);
            }
        } catch (IOException e) {
            throw new StateException(snapshot, "the snapshot cannot be read: " + e.getMessage(), e);
        }
    }
}
