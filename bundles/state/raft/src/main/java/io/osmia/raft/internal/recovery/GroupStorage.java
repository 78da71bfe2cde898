package io.osmia.raft.internal.recovery;

import io.osmia.os.DurableFiles;
import io.osmia.raft.RaftConfig;
import io.osmia.raft.RaftConfig.Start;
import io.osmia.raft.RaftIdentity;
import io.osmia.raft.StateException;
import io.osmia.raft.internal.check.GroupFiles;
import io.osmia.raft.internal.check.LogCheck;
import io.osmia.raft.internal.check.Repair;
import io.osmia.raft.internal.disk.GroupIds;
import io.osmia.raft.internal.disk.IdentityFile;
import io.osmia.raft.internal.disk.PeerName;
import io.osmia.raft.internal.disk.RaftFolder;
import io.osmia.raft.internal.disk.ReachedFile;
import io.osmia.raft.internal.seal.FirstKey;
import io.osmia.raft.internal.seal.KeyCheck;
import io.osmia.raft.internal.seal.Resealing;
import io.osmia.raft.internal.seal.Sealer;
import io.osmia.text.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks and prepares the files of the raft group before Ratis opens them. */
public final class GroupStorage {

    private static final Logger LOG = LoggerFactory.getLogger(GroupStorage.class);

    private final Path raft;
    private final RaftConfig config;

    public GroupStorage(RaftConfig config) {
        this.raft = RaftFolder.of(config.stateDir());
        this.config = config;
    }

    /**
     * Checks the existing files, or creates the folder for a new member. Repairs the traces of a crash, and seals files
     * that are still in clear text.
     *
     * @throws StateException when the node must not start from these files
     */
    public void prepare() {
        IdentityFile file = IdentityFile.of(config.stateDir());
        Optional<RaftIdentity> found = file.read();
        if (found.isEmpty()) {
            found(file);
        } else {
            requireSame(file, found.get());
        }
        Resealing resealing = new Resealing(group());
        resealing.finish();
        if (config.start() == Start.FORCE_NEW) {
            giveUpMissing();
        }
        check();
        boolean alone = config.start() == Start.FORCE_NEW || !hasOthers();
        new KeyCheck(group(), config).run(alone);
        if (!hasOthers()) {
            new FirstKey(config, group()).make();
        }
        resealing.run(new Sealer(config.identity().clusterId(), config.logKeys(), config.missingKey()));
    }

    private void found(IdentityFile file) {
        if (!groups().isEmpty()) {
            throw new StateException(file.path(), "is missing, though there is a raft log beside it");
        }
        if (config.start() != Start.FOUND && config.start() != Start.JOIN) {
            throw new StateException(raft, "holds no raft state, but node "
                    + config.identity().nodeId() + " is a manager already; " + StateException.WAYS_BACK);
        }
        try {
            DurableFiles.createDirectories(
                    raft, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (IOException e) {
            throw new StateException(raft, "cannot be made: " + e.getMessage(), e);
        }
        file.write(config.identity(), config.start() == Start.FOUND);
    }

    private void requireSame(IdentityFile file, RaftIdentity found) {
        RaftIdentity own = config.identity();
        if (!found.clusterId().equals(own.clusterId())) {
            throw new StateException(file.path(), "the raft state is of cluster " + found.clusterId()
                    + ", the certificate of this node is of cluster " + own.clusterId());
        }
        if (!found.nodeId().equals(own.nodeId())) {
            throw new StateException(file.path(), "the raft state is of node " + found.nodeId()
                    + ", the certificate is of node " + own.nodeId());
        }
        if (found.raftId() != own.raftId()) {
            throw new StateException(file.path(), "the raft state is of raft member " + Long.toHexString(found.raftId())
                    + ", this node is raft member " + Long.toHexString(own.raftId()));
        }
    }

    /** Whether the group has other members, or this one joins them. */
    public boolean hasOthers() {
        RaftConfigurationProto known = newestMembers().getConfigurationEntry();
        int members = Math.max(known.getPeersCount(), known.getOldPeersCount());
        return members > 1
                || (members == 0 && !IdentityFile.of(config.stateDir()).founder());
    }

    /** The raft address of this member that the others know. */
    public Optional<HostPort> formerAddress() {
        String self = PeerName.of(config.identity()).peerId().toString();
        return hasOthers()
                ? newestMembers().getConfigurationEntry().getPeersList().stream()
                        .filter(peer -> peer.getId().toStringUtf8().equals(self))
                        .findFirst()
                        .map(peer -> HostPort.parse(peer.getAddress()))
                : Optional.empty();
    }

    /** The newest configuration that was applied; empty when there is none. */
    private LogEntryProto newestMembers() {
        return GroupFiles.readMembers(files().members()).orElse(LogEntryProto.getDefaultInstance());
    }

    public GroupFiles files() {
        return new GroupFiles(group());
    }

    private Path group() {
        return raft.resolve(GroupIds.of(config.identity().clusterId()).toString());
    }

    /**
     * Rewrites and syncs the open segment. After a failed sync the operating system may return cached bytes that are
     * not on disk and that it will never write.
     */
    public void rewriteOpenSegment() throws IOException {
        for (Path segment : files().openSegments()) {
            DurableFiles.write(segment, "rewritten.tmp", Files.readAllBytes(segment));
        }
    }

    /** Checks the log and the snapshots. Repairs the traces of a crash, and logs that. */
    public void check() {
        Path group = group();
        for (Path other : groups()) {
            if (!other.equals(group)) {
                throw new StateException(other, "is the raft state of another cluster than "
                        + config.identity().clusterId());
            }
        }
        LogCheck log = new LogCheck(group, config.logKeys() != null);
        List<Repair> repairs = log.run();
        requireWhole(log.last());
        for (Repair repair : repairs) {
            LOG.warn("raft: {}: {}", repair.file(), repair.description());
            repair.carryOut();
        }
    }

    /** Index of an entry that was certainly in the log; negative when none is known. */
    private long reached() {
        return Math.max(ReachedFile.of(config.stateDir()).read(), ownMembersEntry());
    }

    /**
     * Index of the configuration that was applied last, if it names this manager alone: then it was in this log. One with
     * other members may have come with a snapshot of theirs, and be newer than the log.
     */
    private long ownMembersEntry() {
        LogEntryProto known = newestMembers();
        List<RaftPeerProto> members = known.getConfigurationEntry().getPeersList();
        boolean alone = members.size() == 1
                && members.getFirst().getId().toStringUtf8().equals(PeerName.of(config.identity()).peerId().toString());
        return alone ? known.getIndex() : ReachedFile.NOTHING;
    }

    /** @param last index of the last entry that is there; negative when there is none */
    private void requireWhole(long last) {
        long reached = reached();
        boolean began = config.start() == Start.RECOVER
                && IdentityFile.of(config.stateDir()).founder();
        if (last < 0 && (reached >= 0 || began)) {
            throw new StateException(files().log(),
                    "the raft log is missing, but this node was a manager before; " + StateException.WAYS_BACK);
        }
        if (last < reached) {
            throw new StateException(files().log(), "the log entries from " + (last + 1) + " on are missing; "
                    + StateException.WAYS_BACK + "; --force-new-cluster continues without them");
        }
    }

    /**
     * Lets a forced new cluster continue although the last entries are missing. A log without any entry is still
     * refused.
     */
    private void giveUpMissing() {
        LogCheck log = new LogCheck(group(), config.logKeys() != null);
        log.run();
        long last = log.last();
        if (last < 0 || last >= reached()) {
            return;
        }
        LOG.warn("raft: the log entries from {} on are missing; the new cluster is forced without them", last + 1);
        try {
            if (newestMembers().getIndex() > last) {
                // Ratis goes by the configuration with the highest index, and would ignore the one that names this manager
                // alone.
                DurableFiles.write(files().members(), newestMembers().toBuilder().setIndex(last).build().toByteArray());
            }
            ReachedFile.of(config.stateDir()).write(last);
        } catch (IOException e) {
            throw new StateException(files().log(), "cannot be written: " + e.getMessage(), e);
        }
    }

    private List<Path> groups() {
        if (!Files.isDirectory(raft)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(raft)) {
            return entries.filter(GroupStorage::isGroup).sorted().toList();
        } catch (IOException e) {
            throw new StateException(raft, "cannot be read: " + e.getMessage(), e);
        }
    }

    private static boolean isGroup(Path entry) {
        return String.valueOf(entry.getFileName()).matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    }
}
