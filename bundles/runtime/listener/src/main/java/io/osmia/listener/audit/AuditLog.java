package io.osmia.listener.audit;

import static java.util.Objects.requireNonNull;
import com.google.protobuf.util.Timestamps;
import io.osmia.listener.access.Rank;
import io.osmia.roles.AuditTrail;
import io.osmia.roles.Clock;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.AuditRecord;
import io.osmia.wire.osmia.ListAuditRecordsRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The audit records of this manager. Each {@link Rank} has a file for changes and one for refusals, so that nobody pushes out
 * the records of a caller with more rights, and no refusal a change. Thread-safe.
 */
public final class AuditLog implements AuditTrail, AutoCloseable {

    private static final long ADMINISTRATION_BYTES = 16 << 20;
    private static final long OTHER_BYTES = 4 << 20;

    /** Callers choose some of the texts, so they are cut to this length. */
    private static final int LONGEST_TEXT = 200;

    static final Comparator<AuditRecord> BY_TIME = Comparator.comparing(AuditRecord::getTime, Timestamps.comparator());

    private final Map<Rank, AuditFile> changes = new EnumMap<>(Rank.class);
    private final Map<Rank, AuditFile> refusals = new EnumMap<>(Rank.class);
    private final String nodeId;
    private final Clock clock;

    public AuditLog(Path stateDir, String nodeId, Clock clock) {
        for (Rank rank : Rank.values()) {
            changes.put(rank, new AuditFile(stateDir.resolve(rank.file("changes")),
                    rank == Rank.MANAGER || rank == Rank.OPERATOR ? ADMINISTRATION_BYTES : OTHER_BYTES));
            refusals.put(rank, new AuditFile(stateDir.resolve(rank.file("refusals")), OTHER_BYTES));
        }
        this.nodeId = nodeId;
        this.clock = clock;
    }

    /** Returns when the record is in its file. */
    void change(Rank rank, AuditRecord record) {
        requireNonNull(changes.get(rank)).add(complete(record));
    }

    /** Does not wait for the disk, so an event loop may call it. */
    void refusal(Rank rank, AuditRecord record) {
        requireNonNull(refusals.get(rank)).addLater(complete(record));
    }

    @Override
    public void refusal(AuditRecord record) {
        refusal(Rank.of(record.getRole()), record);
    }

    private AuditRecord complete(AuditRecord record) {
        return record.toBuilder()
                .setTime(Times.of(clock.now()))
                .setManager(nodeId)
                .setName(cut(record.getName()))
                .setMethod(cut(record.getMethod()))
                .setObject(cut(record.getObject()))
                .setObjectId(cut(record.getObjectId()))
                .build();
    }

    private static String cut(String text) {
        return text.length() > LONGEST_TEXT ? text.substring(0, LONGEST_TEXT) : text;
    }

    /** The latest records that the request asks for, at most so many of each file. */
    List<AuditRecord> latest(ListAuditRecordsRequest wanted, int most) throws IOException {
        List<AuditRecord> found = new ArrayList<>();
        for (AuditFile file : wanted.getChangesOnly() ? changes.values() : all()) {
            Deque<AuditRecord> last = new ArrayDeque<>();
            file.read(record -> {
                if (matches(record, wanted) && last.add(record) && last.size() > most) {
                    last.removeFirst();
                }
            });
            found.addAll(last);
        }
        return found;
    }

    private List<AuditFile> all() {
        return Stream.concat(changes.values().stream(), refusals.values().stream()).toList();
    }

    private static boolean matches(AuditRecord record, ListAuditRecordsRequest wanted) {
        String object = wanted.getObject();
        return !Times.of(record.getTime()).isBefore(Times.of(wanted.getSince()))
                && (wanted.getName().isEmpty() || wanted.getName().equals(record.getName()))
                && (object.isEmpty() || object.equals(record.getObject()) || object.equals(record.getObjectId()));
    }

    @Override
    public void close() {
        all().forEach(AuditFile::close);
    }
}
