package io.osmia.raft.internal.seal;

import io.osmia.raft.internal.check.GroupFiles;
import io.osmia.raft.internal.disk.RecordFormat;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out which log keys the snapshots and segments of a raft group are sealed with, also while Ratis writes to them. */
public final class SealedWith {

    private static final Logger LOG = LoggerFactory.getLogger(SealedWith.class);

    private final Path group;

    public SealedWith(Path group) {
        this.group = group;
    }

    /** The versions of the log keys that the files use; includes 0 when a record or snapshot is in clear text. */
    public Set<Integer> versions() throws IOException {
        Set<Integer> versions = new TreeSet<>();
        addSnapshots(versions);
        for (Path segment : segments()) {
            addSegment(segment, versions);
        }
        return versions;
    }

    private void addSnapshots(Set<Integer> versions) throws IOException {
        for (Path snapshot : new GroupFiles(group).snapshots()) {
            try (InputStream in = Files.newInputStream(snapshot)) {
                versions.add(RecordFormat.snapshotKeyVersion(in, true));
            } catch (NoSuchFileException e) {
                LOG.debug("raft: {} was replaced by a newer snapshot", snapshot);
            }
        }
    }

    private List<Path> segments() {
        return new GroupFiles(group).segments();
    }

    /** Ratis may rename the segment meanwhile, when it is full, or delete it, when a snapshot has all of it. */
    private void addSegment(Path segment, Set<Integer> versions) throws IOException {
        Optional<Path> at = Optional.of(segment);
        while (at.isPresent()) {
            try {
                addEntries(GroupFiles.entries(at.get()), versions);
                return;
            } catch (NoSuchFileException e) {
                at = segments().stream()
                        .filter(now -> GroupFiles.first(now) == GroupFiles.first(segment))
                        .findFirst();
            }
        }
    }

    private static void addEntries(List<LogEntryProto> entries, Set<Integer> versions) throws IOException {
        for (LogEntryProto entry : entries) {
            if (entry.hasStateMachineLogEntry()) {
                versions.add(RecordFormat.keyVersion(
                        entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer()));
            }
        }
    }
}
