package io.osmia.raft.internal.check;

import io.osmia.raft.StateException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Checks that the log and the snapshots of a raft group are whole (rule 8.2.6), before Ratis opens the folder: that repairs,
 * drops and deletes files. This only reads.
 */
public final class LogCheck {

    private final GroupFiles group;
    private final boolean sealed;
    private long last = -1;

    /**
     * @param group the group's folder; may be missing
     * @param sealed whether this node has log keys, so that sealed records are expected
     */
    public LogCheck(Path group, boolean sealed) {
        this.sealed = sealed;
        this.group = new GroupFiles(group);
    }

    /**
     * Reads and checks everything.
     *
     * @return the repairs that a crash has made necessary, in their order
     * @throws StateException which file is damaged, and how
     */
    public List<Repair> run() {
        List<Path> found =
                GroupFiles.files(group.log(), name -> true).stream().filter(file -> !temporary(file)).toList();
        if (found.isEmpty()) {
            return List.of();
        }
        boolean voteLost = GroupFiles.isEmptied(group.vote());
        if (voteLost && found.size() == 1 && group.snapshots().isEmpty()) {
            return List.of(new Repair.Obsolete(group.vote(), "a full disk has interrupted the creation of the log"));
        }
        long term = voteLost ? -1 : term();
        TermIndex snapshot = new SnapshotCheck(group, sealed).run();
        return Stream.concat(SnapshotMembers.check(group, snapshot.getIndex()).stream(),
                checkSegments(segments(), snapshot, term).stream()).toList();
    }

    /** Index of the last entry that is in the log or in the newest snapshot, after {@link #run}; -1 when there is none. */
    public long last() {
        return last;
    }

    /**
     * Whether this is a temporary file. The first file of a new group, raft-meta, is written by way of one, so a crash may
     * leave nothing else.
     */
    private static boolean temporary(Path file) {
        return String.valueOf(file.getFileName()).endsWith(".tmp");
    }

    private List<Repair> checkSegments(List<SegmentName> all, TermIndex snapshot, long lastTerm) {
        List<SegmentName> segments = afterGap(all, snapshot.getIndex());
        List<Repair> repairs = new ArrayList<>();
        long next = -1;
        long term = 0;
        for (SegmentName segment : segments) {
            if (next < 0 && segment.first() > snapshot.getIndex() + 1) {
                throw new StateException(group.log(), "log entries " + (snapshot.getIndex() + 1) + " to "
                        + (segment.first() - 1) + " are missing: neither in the newest snapshot nor in "
                        + segment.file().getFileName() + "; " + StateException.WAYS_BACK);
            }
            if (next >= 0 && segment.first() != next) {
                throw new StateException(segment.file(), "does not begin with log entry " + next);
            }
            if (segment.open() && segment != segments.getLast()) {
                throw new StateException(segment.file(), "is an unfinished segment, but others follow it");
            }
            SegmentCheck check = new SegmentCheck(segment, sealed, term);
            check.run().ifPresent(repairs::add);
            next = check.next();
            term = check.term();
            if (!check.fitsItsName()) {
                if (segment != segments.getLast() || next == segment.first()) {
                    throw check.damage("ends after entry " + (next - 1) + ", though its name says " + segment.last());
                }
                repairs.add(new Repair.Misnamed(segment.file(), "log_" + segment.first() + "-" + (next - 1)));
            }
        }
        boolean behind = next <= snapshot.getIndex() || term < snapshot.getTerm();
        last = behind ? snapshot.getIndex() : next - 1;
        List<Repair> needed = new ArrayList<>();
        if (term > lastTerm) {
            needed.add(new Repair.LostVote(group, Math.max(term, snapshot.getTerm())));
        }
        all.stream().limit(behind ? all.size() : all.size() - segments.size()).forEach(segment -> needed
                .add(new Repair.Obsolete(segment.file(), "a snapshot has replaced this segment before a crash")));
        needed.addAll(behind ? List.of() : repairs);
        return needed;
    }

    /** The segments after the last gap that the snapshot covers; all of them when there is no such gap. */
    private static List<SegmentName> afterGap(List<SegmentName> all, long snapshot) {
        for (int i = all.size() - 1; i > 0; i--) {
            if (all.get(i).first() <= snapshot + 1 && all.get(i).first() != all.get(i - 1).last() + 1) {
                return all.subList(i, all.size());
            }
        }
        return all;
    }

    private List<SegmentName> segments() {
        for (Path file : GroupFiles.files(group.log(), name -> true)) {
            String name = String.valueOf(file.getFileName());
            if (name.startsWith("log_") && SegmentName.of(file) == null) {
                throw new StateException(file, "is not a log segment; move it out of this folder");
            }
        }
        return GroupFiles.files(group.log(), name -> true).stream()
                .map(SegmentName::of)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparingLong(SegmentName::first))
                .toList();
    }

    /** The term of the last vote. */
    private long term() {
        Path file = group.vote();
        if (!Files.exists(file)) {
            throw new StateException(file, "is missing, though there are other files beside it");
        }
        try {
            String text = Files.readString(file);
            Properties values = new Properties();
            values.load(new StringReader(text));
            // A file that is cut after its term would allow a second vote.
            if (!text.endsWith("\n") || !values.containsKey("votedFor")) {
                throw new StateException(file, "is damaged: the vote is incomplete");
            }
            return Long.parseLong(values.getProperty("term", ""));
        } catch (IOException | IllegalArgumentException e) {
            throw new StateException(file, "is damaged: " + e.getMessage(), e);
        }
    }
}
