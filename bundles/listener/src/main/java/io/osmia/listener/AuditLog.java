package io.osmia.listener;

import com.google.protobuf.util.Timestamps;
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
import java.util.List;

/**
 * The audit records of this manager. Refusals have files of their own: anybody can cause them, and must not be able to push
 * the changes out. Thread-safe.
 */
final class AuditLog implements AuditTrail, AutoCloseable {

    private static final long CHANGE_BYTES = 16 << 20;
    private static final long REFUSAL_BYTES = 4 << 20;

    /** Callers choose some of the texts, so they are cut to this length. */
    private static final int LONGEST_TEXT = 200;

    static final Comparator<AuditRecord> BY_TIME = Comparator.comparing(AuditRecord::getTime, Timestamps.comparator());

    private final AuditFile changes;
    private final AuditFile refusals;
    private final String nodeId;
    private final Clock clock;

    AuditLog(Path stateDir, String nodeId, Clock clock) {
        this.changes = new AuditFile(stateDir.resolve("audit/changes.jsonl"), CHANGE_BYTES);
        this.refusals = new AuditFile(stateDir.resolve("audit/refusals.jsonl"), REFUSAL_BYTES);
        this.nodeId = nodeId;
        this.clock = clock;
    }

    void change(AuditRecord record) {
        changes.add(complete(record));
    }

    @Override
    public void refusal(AuditRecord record) {
        refusals.add(complete(record));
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

    /** The latest changes and the latest refusals that the request asks for, at most so many of each. */
    List<AuditRecord> latest(ListAuditRecordsRequest wanted, int most) throws IOException {
        List<AuditRecord> found = new ArrayList<>();
        for (AuditFile file : List.of(changes, refusals)) {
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

    private static boolean matches(AuditRecord record, ListAuditRecordsRequest wanted) {
        String object = wanted.getObject();
        return !Times.of(record.getTime()).isBefore(Times.of(wanted.getSince()))
                && (wanted.getName().isEmpty() || wanted.getName().equals(record.getName()))
                && (object.isEmpty() || object.equals(record.getObject()) || object.equals(record.getObjectId()));
    }

    @Override
    public void close() {
        changes.close();
        refusals.close();
    }
}
