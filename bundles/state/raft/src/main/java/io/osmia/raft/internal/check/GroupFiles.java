package io.osmia.raft.internal.check;

import io.osmia.os.DurableFiles;
import io.osmia.raft.StateException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;

/**
 * The files of a raft group. Ratis documents neither their names nor {@link SegmentBytes their bytes}; all knowledge of
 * them is in these two classes.
 *
 * @param group the group's folder; may be missing
 */
public record GroupFiles(Path group) {

    private static final String OPEN = "log_inprogress_";

    /** The folder of the log's segments, and of the file with the vote. */
    public Path log() {
        return group.resolve("current");
    }

    /** The folder of the snapshots. */
    public Path state() {
        return group.resolve("sm");
    }

    /** The folder in which Ratis receives snapshots, with a folder for each transfer. */
    public Path incoming() {
        return group.resolve("tmp");
    }

    /** The file with the newest term, and whom this member has voted for in it. */
    public Path vote() {
        return log().resolve("raft-meta");
    }

    /** Replaces {@link #vote}, or leaves it unchanged. Ratis deletes a temporary file of this name at its start. */
    public void writeVote(long term, String votedFor) throws IOException {
        DurableFiles.write(vote(), "raft-meta.tmp",
                ("term=" + term + "\nvotedFor=" + votedFor + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Whether the file exists without content. Ratis gives a temporary file its final name even if the disk was full. */
    static boolean isEmptied(Path file) {
        return Files.isRegularFile(file) && file.toFile().length() == 0;
    }

    /** The file with the configuration that was applied last: a log entry without its frame. */
    public Path members() {
        return log().resolve("raft-meta.conf");
    }

    /** The files of {@link SnapshotMembers}, in the format of {@link #members}. */
    public List<Path> snapshotMembers() {
        return files(group, name -> name.startsWith("snapshot-members"));
    }

    Path snapshotMembers(long index) {
        return group.resolve("snapshot-members." + index);
    }

    /** The entry in a file of members; empty without the file or its content. Ratis would ignore a damaged file. */
    public static Optional<LogEntryProto> readMembers(Path file) {
        if (!Files.exists(file) || isEmptied(file)) {
            return Optional.empty();
        }
        try {
            LogEntryProto entry = LogEntryProto.parseFrom(Files.readAllBytes(file));
            if (!entry.hasConfigurationEntry()) {
                throw new StateException(file, "is damaged: it does not hold the members");
            }
            return Optional.of(entry);
        } catch (IOException e) {
            throw new StateException(file, "is damaged: " + e.getMessage(), e);
        }
    }

    /** The log's segments, the oldest first. */
    public List<Path> segments() {
        return files(log(), name -> name.startsWith("log_")).stream()
                .sorted(Comparator.comparingLong(GroupFiles::first))
                .toList();
    }

    /** The segments that are still written to: one, or none. */
    public List<Path> openSegments() {
        return files(log(), name -> name.startsWith(OPEN));
    }

    /** The bytes that Ratis has preallocated in the open segment, and has not used; 0 if that is unknown. */
    public long preallocated() {
        try {
            List<Path> open = openSegments();
            byte[] bytes = open.isEmpty() ? new byte[0] : Files.readAllBytes(open.getFirst());
            int end = bytes.length;
            while (end > 0 && bytes[end - 1] == 0) {
                end--;
            }
            return (long) bytes.length - end;
        } catch (IOException | StateException closedMeanwhile) {
            return 0;
        }
    }

    /** The name for a new segment that begins with this entry. */
    public Path openSegment(long first) {
        return log().resolve(OPEN + first);
    }

    /** Index of a segment's first entry; -1 for other files. */
    public static long first(Path segment) {
        SegmentName name = SegmentName.of(segment);
        return name == null ? -1 : name.first();
    }

    /** The snapshots, without their checksums. */
    public List<Path> snapshots() {
        return files(state(), GroupFiles::isSnapshot);
    }

    public Optional<Path> newestSnapshot() {
        return snapshots().stream().max(Comparator.comparingLong(GroupFiles::index));
    }

    public Path snapshot(long term, long index) {
        return state().resolve("snapshot." + term + "_" + index);
    }

    /** Term and index of the last entry that is in a snapshot. */
    static TermIndex lastEntry(Path snapshot) {
        return SimpleStateMachineStorage.getTermIndexFromSnapshotFile(snapshot.toFile());
    }

    public static boolean isSnapshot(String name) {
        return SimpleStateMachineStorage.SNAPSHOT_REGEX.matcher(name).matches();
    }

    /** Index of the last entry that is in a snapshot; -1 for other files. */
    public static long index(Path snapshot) {
        Matcher name = SimpleStateMachineStorage.SNAPSHOT_REGEX.matcher(String.valueOf(snapshot.getFileName()));
        return name.matches() ? Long.parseLong(name.group(2)) : -1;
    }

    /** Reads the entries of a segment, up to the first that is not whole. */
    public static List<LogEntryProto> entries(Path segment) throws IOException {
        SegmentBytes bytes = new SegmentBytes(Files.readAllBytes(segment));
        List<LogEntryProto> entries = new ArrayList<>();
        int at = SegmentBytes.headerLength();
        while (bytes.hasHeader() && !bytes.endsAt(at)) {
            LogEntryProto entry = bytes.entryAt(at);
            if (entry == null) {
                break;
            }
            entries.add(entry);
            at = bytes.claimedEnd(at);
        }
        return entries;
    }

    /** The files of a folder whose name fits, in the order of their names; none when there is no such folder. */
    public static List<Path> files(Path folder, Predicate<String> name) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> name.test(Objects.toString(file.getFileName())))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new StateException(folder, "cannot be read: " + e.getMessage(), e);
        }
    }
}
