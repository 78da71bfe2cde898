package io.osmia.raft.internal.check;

import io.osmia.raft.StateException;
import io.osmia.roles.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * A copy of the members, synced before a snapshot replaces the entries that name them. Ratis's own file can be older than the
 * snapshot: a start applies former members once more, a received snapshot changes the file last, and a failed write is ignored.
 */
public final class SnapshotMembers {
    private SnapshotMembers() {}

    /** Synchronized, because a snapshot can arrive while an older one is taken. */
    public static synchronized void write(GroupFiles group, LogEntryProto members) throws IOException {
        if (members.getIndex() > index(group.snapshotMembers())) {
            DurableFiles.write(group.snapshotMembers(), members.toByteArray());
        }
    }

    /** @param snapshot index of the last entry in the newest snapshot */
    static Optional<Repair> check(GroupFiles group, long snapshot) {
        long known = index(group.members());
        long copied = index(group.snapshotMembers());
        if (copied > snapshot) {
            return Optional.of(new Repair.Obsolete(group.snapshotMembers(), "a crash has interrupted its snapshot"));
        }
        return copied > known ? Optional.of(new Repair.FormerMembers(group.members(), group.snapshotMembers()))
                : Optional.empty();
    }

    /** Index of the entry in a file of members; -1 without the file. Ratis would ignore a damaged file. */
    private static long index(Path file) {
        if (!Files.exists(file)) {
            return -1;
        }
        try {
            LogEntryProto entry = LogEntryProto.parseFrom(Files.readAllBytes(file));
            if (!entry.hasConfigurationEntry()) {
                throw new StateException(file, "is damaged: it does not hold the members");
            }
            return entry.getIndex();
        } catch (IOException e) {
            throw new StateException(file, "is damaged: " + e.getMessage(), e);
        }
    }
}
