package io.osmia.importer;

import com.google.protobuf.ByteString;
import io.osmia.wire.raftpb.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the snapshots of a manager. A young swarm has none. */
final class SnapshotFiles {

    private static final int CRC_FIELD = 1;
    private static final int DATA_FIELD = 2;

    private SnapshotFiles() {}

    /**
     * Restores the newest snapshot with a correct checksum. Skipping a damaged one loses nothing: the replay fails
     * unless the log has all entries after the restored state.
     */
    static void restoreNewest(Path folder, Replay replay, Consumer<String> warn) throws IOException {
        for (Path file : RaftFiles.list(folder, "snap").reversed()) {
            Optional<ByteString> data = verifiedData(file);
            if (data.isPresent()) {
                replay.restore(Snapshot.parseFrom(data.get()));
                return;
            }
            replay.skippedSnapshot(file);
            warn.accept(file + " is damaged; its content was read from older files and the log");
        }
    }

    private static Optional<ByteString> verifiedData(Path file) throws IOException {
        return RawMessage.parse(Files.readAllBytes(file))
                .filter(envelope -> (int) envelope.number(CRC_FIELD) == Crc32c.update(0, envelope.bytes(DATA_FIELD)))
                .map(envelope -> envelope.bytes(DATA_FIELD))
                .filter(data -> !data.isEmpty());
    }
}
