package io.osmia.raft.internal.recovery;

import io.osmia.raft.MissingKey;
import io.osmia.raft.OfflineState;
import io.osmia.raft.RaftIdentity;
import io.osmia.raft.StateException;
import io.osmia.raft.internal.check.GroupFiles;
import io.osmia.raft.internal.check.LogCheck;
import io.osmia.raft.internal.check.Repair;
import io.osmia.raft.internal.check.SnapshotMembers;
import io.osmia.raft.internal.disk.GroupIds;
import io.osmia.raft.internal.disk.IdentityFile;
import io.osmia.raft.internal.disk.RaftFolder;
import io.osmia.raft.internal.disk.RecordFormat;
import io.osmia.raft.internal.seal.SealedWith;
import io.osmia.raft.internal.seal.Sealer;
import io.osmia.roles.LogKeys;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.machine.StoreMachine;
import io.osmia.wire.osmia.Transaction;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.jspecify.annotations.Nullable;

/** Reads the files of a raft group while Ratis is closed. */
public final class OfflineGroup {

    private final RaftIdentity identity;
    private final Path group;
    private final GroupFiles files;
    private final @Nullable LogKeys keys;
    private final StoreMachine machine = new StoreMachine();

    private List<String> members = List.of();
    private long snapshot = -1;
    private long last = -1;

    /** @param keys the log keys; null when the group is not sealed */
    public OfflineGroup(Path stateDir, @Nullable LogKeys keys) {
        this.identity = IdentityFile.of(stateDir).read()
                .orElseThrow(() -> new StateException(stateDir, "holds no raft state"));
        this.group = RaftFolder.of(stateDir)
                .resolve(GroupIds.of(identity.clusterId()).toString());
        this.files = new GroupFiles(group);
        this.keys = keys;
    }

    /** Repairs the files of the vote and the members, and returns a line for each. The log stays as it is. */
    public List<String> mend(boolean dryRun) {
        List<Repair> repairs = new LogCheck(group, keys != null).run().stream()
                .filter(repair -> List.of(files.vote(), files.members()).contains(repair.file())).toList();
        if (!dryRun) {
            repairs.forEach(Repair::carryOut);
        }
        return repairs.stream().map(repair -> repair.file() + ": " + repair.description()).toList();
    }

    /** Changes nothing. */
    public OfflineState inspect() {
        new LogCheck(group, keys != null).run();
        try (Sealer sealer = new Sealer(identity.clusterId(), keys, MissingKey.NOBODY)) {
            requireKeys();
            restore(sealer);
            SnapshotMembers.newest(files, snapshot).ifPresent(this::members);
            for (Path segment : files.segments()) {
                for (LogEntryProto entry : GroupFiles.entries(segment)) {
                    apply(entry, sealer);
                }
            }
            View view = machine.committed();
            return new OfflineState(identity, members, last, view.version(), objects(view));
        } catch (IOException e) {
            throw new StateException(group, "cannot be read: " + e.getMessage(), e);
        }
    }

    private void requireKeys() throws IOException {
        for (int version : new SealedWith(group).versions()) {
            if (version != LogKeys.NOT_SEALED && (keys == null || keys.key(version) == null)) {
                throw new StateException(group, RecordFormat.notHeld(version));
            }
        }
    }

    private void restore(Sealer sealer) throws IOException {
        Optional<Path> newest = files.newestSnapshot();
        if (newest.isPresent()) {
            snapshot = GroupFiles.index(newest.get());
            last = snapshot;
            try (InputStream in = new BufferedInputStream(Files.newInputStream(newest.get()), 1 << 16)) {
                machine.restore(sealer.snapshotFrom(in));
            }
        }
    }

    private void apply(LogEntryProto entry, Sealer sealer) throws IOException {
        last = Math.max(last, entry.getIndex());
        if (entry.hasConfigurationEntry() && entry.getIndex() > snapshot) {
            members(entry);
        }
        if (entry.hasStateMachineLogEntry() && entry.getIndex() > snapshot) {
            for (Transaction transaction : sealer
                    .open(entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer())
                    .getTransactionsList()) {
                machine.apply(transaction);
            }
        }
    }

    private void members(LogEntryProto configuration) {
        members = configuration.getConfigurationEntry().getPeersList().stream()
                .map(peer -> peer.getId().toStringUtf8())
                .sorted()
                .toList();
    }

    private static Map<String, Integer> objects(View view) {
        Map<String, Integer> counts = new TreeMap<>();
        for (Table<?> table : Table.ALL) {
            counts.put(table.kind(), view.count(table));
        }
        return counts;
    }
}
