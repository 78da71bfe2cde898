package io.osmia.itests.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a manager's raft folder that would survive a power cut now. Reads the files by itself, with no code of the product.
 *
 * @param root the state directory
 */
record SyncedRaft(Inode root) {

    private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?(\\d+)(?:-\\d+)?");
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.\\d+_(\\d+)");
    private static final int HEADER = "RaftLog1".length();
    private static final int CHECKSUM = 4;

    /** Whether the folder belongs to this member, and is not being deleted. */
    boolean isOf(String member) {
        Inode raft = root.names.get("raft");
        Inode identity = raft == null || raft.names.containsKey("leaving") ? null : raft.names.get("member");
        return identity != null
                && UTF_8.decode(identity.content()).toString().contains("raft-id=" + member.split("\\.")[0] + "\n");
    }

    long term() {
        return Long.parseLong(vote().getProperty("term", "-1"));
    }

    /** Whether the member cannot vote for anybody else in this term. */
    boolean votedFor(String candidate, long inTerm) {
        return term() > inTerm || (term() == inTerm && candidate.equals(vote().getProperty("votedFor")));
    }

    private Properties vote() {
        Properties values = new Properties();
        Inode file = folder("current").get("raft-meta");
        try {
            values.load(new StringReader(file == null ? "" : UTF_8.decode(file.syncedContent()).toString()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return values;
    }

    /** Whether the log has this entry, or a complete snapshot reaches as far. */
    boolean has(TermIndexProto entry) {
        Map<String, Inode> snapshots = folder("sm");
        return numbered(snapshots, SNAPSHOT).tailMap(entry.getIndex()).values().stream()
                .anyMatch(name -> isWhole(snapshots.get(name)) && isWhole(snapshots.get(name + ".md5")))
                || termAt(entry.getIndex()) == entry.getTerm();
    }

    private static boolean isWhole(@Nullable Inode file) {
        return file != null && file.content().limit() == file.syncedContent().limit();
    }

    /** The term of an entry in the log; -1 when there is none. */
    private long termAt(long index) {
        Map<String, Inode> log = folder("current");
        Map.Entry<Long, String> segment = numbered(log, SEGMENT).floorEntry(index);
        if (segment == null) {
            return -1;
        }
        CodedInputStream in = CodedInputStream.newInstance(log.get(segment.getValue()).syncedContent());
        try {
            in.skipRawBytes(HEADER);
            for (long at = segment.getKey(); at < index; at++) {
                in.skipRawBytes(in.readUInt32() + CHECKSUM);
            }
            LogEntryProto entry = LogEntryProto.parseFrom(in.readByteBuffer());
            return entry.getIndex() == index ? entry.getTerm() : -1;
        } catch (IOException shorter) {
            return -1;
        }
    }

    /** Index of the first entry in the log as the manager sees it, since a purge is not synced; 0 for an empty log. */
    long firstIndex() {
        return inode("current").map(log -> numbered(log.names, SEGMENT)).map(NavigableMap::firstEntry)
                .map(Map.Entry::getKey).orElse(0L);
    }

    private static NavigableMap<Long, String> numbered(Map<String, Inode> folder, Pattern names) {
        NavigableMap<Long, String> found = new TreeMap<>();
        folder.keySet().stream().map(names::matcher).filter(Matcher::matches)
                .forEach(name -> found.put(Long.parseLong(name.group(1)), name.group()));
        return found;
    }

    /** The synced names in a folder of the raft group. */
    private Map<String, Inode> folder(String name) {
        return inode(name).map(Inode::syncedNames).orElseGet(TreeMap::new);
    }

    private Optional<Inode> inode(String name) {
        return Stream.ofNullable(root.syncedNames().get("raft"))
                .flatMap(raft -> raft.syncedNames().values().stream())
                .flatMap(group -> Stream.ofNullable(group.syncedNames().get(name)))
                .findFirst();
    }

    @Override
    public String toString() {
        return "term " + term() + ", " + folder("current").keySet() + ", " + folder("sm").keySet();
    }
}
