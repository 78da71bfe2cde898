package io.osmia.raft.internal.check;

import io.osmia.roles.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Copies of the members, synced before a snapshot replaces the entries that name them. Ratis's own file can be older than the
 * snapshot: a start applies former members once more, a received snapshot changes the file last, and a failed write is ignored.
 */
public final class SnapshotMembers {
    private SnapshotMembers() {}

    /**
     * Synchronized, because a snapshot can arrive while an older one is taken. The copy for the present snapshot stays: a
     * crash can interrupt the new one.
     */
    public static synchronized void write(GroupFiles group, LogEntryProto members) throws IOException {
        long present = group.newestSnapshot().map(GroupFiles::index).orElse(-1L);
        // An older copy may only go when the name of that snapshot survives a power cut.
        List<Path> covered = covered(group, present);
        if (covered.size() > 1) {
            DurableFiles.sync(group.state());
            for (Path older : covered.subList(0, covered.size() - 1)) {
                Files.delete(older);
            }
        }
        if (members.hasConfigurationEntry()) {
            DurableFiles.write(group.snapshotMembers(members.getIndex()), ".members", members.toByteArray());
        }
    }

    /** The file with the newest members that were applied: Ratis's own, or a copy that the snapshot covers. */
    public static Path newest(GroupFiles group, long snapshot) {
        long known = index(group.members());
        return covered(group, snapshot).reversed().stream().filter(copy -> index(copy) > known).findFirst()
                .orElse(group.members());
    }

    /** @param snapshot index of the last entry in the newest snapshot */
    static List<Repair> check(GroupFiles group, long snapshot) {
        List<Repair> repairs = new ArrayList<>();
        group.snapshotMembers().stream().filter(copy -> index(copy) > snapshot)
                .forEach(copy -> repairs.add(new Repair.Obsolete(copy, "a crash has interrupted its snapshot")));
        Path newest = newest(group, snapshot);
        if (!newest.equals(group.members())) {
            repairs.add(new Repair.FormerMembers(group.members(), newest));
        }
        return repairs;
    }

    /** The oldest first. */
    private static List<Path> covered(GroupFiles group, long snapshot) {
        return group.snapshotMembers().stream().filter(copy -> index(copy) <= snapshot)
                .sorted(Comparator.comparingLong(SnapshotMembers::index)).toList();
    }

    private static long index(Path file) {
        return GroupFiles.readMembers(file).map(LogEntryProto::getIndex).orElse(-1L);
    }
}
