package io.osmia.importer;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.osmia.wire.Times;
import io.osmia.wire.raftpb.Entry;
import io.osmia.wire.raftpb.EntryType;
import io.osmia.wire.swarmkit.InternalRaftRequest;
import io.osmia.wire.swarmkit.Snapshot;
import io.osmia.wire.swarmkit.StoreAction;
import io.osmia.wire.swarmkit.StoreActionKind;
import io.osmia.wire.swarmkit.StoreSnapshot;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds the store of a swarm from a snapshot and the log. Entries are applied as soon as they are committed and of tasks
 * only the nodes are kept, so a long log needs little memory.
 */
final class Replay {

    private record Key(Class<?> type, Object id) {}

    private final LogKeys keys;
    private final Consumer<String> warn;
    private final Map<Key, Message> objects = new LinkedHashMap<>();
    /** By service id and slot, the last task that has run, reduced to its node and its age. */
    private final Map<String, Map<Long, Task>> lastRuns = new TreeMap<>();
    private final TreeMap<Long, Entry> uncommitted = new TreeMap<>();

    /** Index of the last entry that {@link #objects} includes. */
    private long applied;
    private long committed;

    /** Highest index that the log mentions, as an entry or as a snapshot. */
    private long logEnd;
    private @Nullable Path damagedSnapshot;

    Replay(LogKeys keys, Consumer<String> warn) {
        this.keys = keys;
        this.warn = warn;
    }

    void restore(io.osmia.wire.raftpb.Snapshot snapshot) throws IOException {
        StoreSnapshot store = Snapshot.parseFrom(keys.decrypt(snapshot.getData(), "the snapshot")).getStore();
        store.getAllFields().values().forEach(table -> ((List<?>) table).forEach(object -> put((Message) object)));
        applied = snapshot.getMetadata().getIndex();
    }

    void skippedSnapshot(Path file) {
        damagedSnapshot = file;
    }

    /** An entry from a new leader replaces the entries with the same or a higher index. */
    void append(Entry entry) {
        logEnd = Math.max(logEnd, entry.getIndex());
        uncommitted.tailMap(entry.getIndex()).clear();
        if (entry.getIndex() > applied) {
            uncommitted.put(entry.getIndex(), entry);
        }
    }

    /** A snapshot only includes committed entries. A follower may have received it in their place. */
    void snapshotTaken(long index) {
        logEnd = Math.max(logEnd, index);
        committed = Math.max(committed, index);
    }

    void commit(long index) throws IOException {
        committed = Math.max(committed, index);
        while (applied < index && uncommitted.containsKey(applied + 1)) {
            for (StoreAction action : actions(uncommitted.pollFirstEntry().getValue())) {
                apply(action);
            }
            applied++;
        }
    }

    private List<StoreAction> actions(Entry entry) throws IOException {
        return entry.getType() == EntryType.EntryNormal && !entry.getData().isEmpty()
                ? InternalRaftRequest.parseFrom(keys.decrypt(entry.getData(), "log entry " + entry.getIndex()))
                        .getActionList()
                : List.of();
    }

    private void apply(StoreAction action) {
        for (Object value : action.getAllFields().values()) {
            if (value instanceof Message object) {
                if (action.getAction() == StoreActionKind.STORE_ACTION_REMOVE) {
                    objects.remove(key(object));
                } else {
                    put(object);
                }
            }
        }
    }

    private void put(Message object) {
        if (!(object instanceof Task task)) {
            objects.put(key(object), object);
        } else if (!task.getStatus().getContainer().getContainerId().isEmpty()) {
            Task reduced = Task.newBuilder().setNodeId(task.getNodeId()).setMeta(task.getMeta()).build();
            lastRuns.computeIfAbsent(task.getServiceId(), _ -> new TreeMap<>()).merge(task.getSlot(), reduced,
                    BinaryOperator.maxBy(Comparator.comparing(one -> Times.of(one.getMeta().getCreatedAt()))));
        }
    }

    /** By the id of a service, the nodes on which its slots have run last. */
    Map<String, List<String>> lastNodes() {
        Map<String, List<String>> nodes = new TreeMap<>();
        lastRuns.forEach((service, slots) -> nodes.put(service,
                slots.values().stream().map(Task::getNodeId).distinct().toList()));
        return nodes;
    }

    private static Key key(Message object) {
        return new Key(object.getClass(), object.getField(object.getDescriptorForType().findFieldByName("id")));
    }

    /**
     * Returns the state after the last committed entry.
     *
     * @throws UnreadableSwarmException if the snapshot and the log together lack a committed entry
     */
    StoreSnapshot finish() throws IOException {
        if (applied < committed) {
            throw UnreadableSwarmException.badCopy(damagedSnapshot != null
                    ? damagedSnapshot + " is damaged, and the log does not have its content"
                    : "the log lacks entry " + (applied + 1) + " of " + committed
                            + ": a snapshot or a log file is missing");
        }
        if (logEnd < applied) {
            throw UnreadableSwarmException
                    .badCopy("the log ends at entry " + logEnd + ", before the snapshot at entry " + applied);
        }
        warnOfUncommittedChanges();
        StoreSnapshot.Builder store = StoreSnapshot.newBuilder();
        for (FieldDescriptor table : StoreSnapshot.getDescriptor().getFields()) {
            objects.values().stream()
                    .filter(object -> object.getDescriptorForType().equals(table.getMessageType()))
                    .forEach(object -> store.addRepeatedField(table, object));
        }
        if (store.getClustersCount() == 0) {
            throw UnreadableSwarmException.badCopy("the log has no cluster: the manager had not finished joining");
        }
        return store.build();
    }

    /** A running manager writes a commit to the file only with its next entry, so a copy may lack the last one. */
    private void warnOfUncommittedChanges() throws IOException {
        for (Entry entry : uncommitted.values()) {
            if (!actions(entry).stream().allMatch(StoreAction::hasTask)) {
                warn.accept("the last changes in the log are not marked as committed, and were skipped;"
                        + " to include them, stop Docker on the manager and copy the directory again");
                return;
            }
        }
    }
}
