package io.osmia.data;

import com.google.protobuf.Timestamp;
import io.osmia.data.CopyTransitions.Event;
import io.osmia.model.DataClaims;
import io.osmia.model.Rejections;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.RecordKind;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalData.Evidence;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.swarmkit.Task;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The record of one volume or bind mount: its copies, each with a place, a state and its users (rule 4.9.2). Nothing else stores
 * where data are. A user is the name of a slot, such as {@code db.1}, and starts on at most one copy.
 *
 * <p>An instance is a draft for one thread: its changes take effect with {@link #save}.
 */
public final class DataRecord {

    /** Each copy is a resource, so that a volume with a copy on each of many nodes causes small writes. */
    public static final RecordKind<LocalData> COPIES =
            new RecordKind<>("osmia.data-copies", "copies of local volumes and folders",
                    LocalData.getDefaultInstance());

    private final View view;
    private final String name;
    private final SortedMap<String, LocalData> stored;
    private final SortedMap<String, LocalData> copies;

    public DataRecord(View view, String name) {
        this.view = view;
        this.name = name;
        this.stored = COPIES.withTerm(view, term(name));
        this.copies = new TreeMap<>(stored);
    }

    public static void change(Tx tx, String name, Consumer<DataRecord> change) {
        DataRecord record = new DataRecord(tx, name);
        change.accept(record);
        record.save(tx);
    }

    public static List<LocalData> allCopies(View view) {
        return COPIES.keys(view).stream().map(key -> COPIES.get(view, key)).toList();
    }

    public static Collection<LocalData> copiesOn(View view, String nodeId) {
        return COPIES.withTerm(view, nodeId).values();
    }

    public String name() {
        return name;
    }

    public List<LocalData> copies() {
        return List.copyOf(copies.values());
    }

    /** The copy on which the user starts. */
    public Optional<LocalData> usedBy(String user) {
        for (LocalData copy : copies.values()) {
            if (copy.getUsersList().contains(user)) {
                return Optional.of(copy);
            }
        }
        return Optional.empty();
    }

    /** The other copies that may have writes of the user's data; the last used one first. */
    public List<LocalData> missedBy(String user) {
        return copies.values().stream().filter(copy -> copy.getMissedByList().contains(user))
                .sorted(Comparator.comparing((LocalData copy) -> Times.of(copy.getUsed())).reversed()).toList();
    }

    /** The copy that a new task on the node would mount. */
    public Optional<LocalData> on(String nodeId) {
        return copies.values().stream()
                .filter(copy -> copy.getNodeId().equals(nodeId) && DataNodes.isInEngine(view, copy))
                .max(Comparator.comparing(LocalData::getEngine));
    }

    /** As {@link #on}, or else a copy for that place which is not in the record yet. */
    public LocalData onOrNew(String nodeId) {
        if (on(nodeId).orElse(null) instanceof LocalData known) {
            return known;
        }
        LocalData.Builder copy = LocalData.newBuilder().setName(name).setNodeId(nodeId).setState(State.CURRENT)
                .setEngine(NamedVolumes.isFolder(name) ? "" : DataNodes.engine(view, nodeId));
        if (ReportedVolumes.find(view, nodeId, name).orElse(null) instanceof NodeVolume found) {
            copy.setWritten(!found.getEmpty()).setUsed(found.getUsed())
                    .setState(found.getMark().getFormer() ? State.STALE : State.CURRENT);
        }
        return copy.build();
    }

    /** The copy of a placed task, which may still run in the former engine of its node. */
    public LocalData mountedBy(Task task) {
        for (LocalData claimed : DataAssignment.named(DataClaims.of(task).getCopiesList(), name)) {
            if (copies.get(key(claimed)) instanceof LocalData copy) {
                return copy;
            }
        }
        // The claim of a reader lacks a copy that its writers have got later.
        String nodeId = task.getNodeId();
        return on(nodeId).or(() -> copies.values().stream().filter(copy -> copy.getNodeId().equals(nodeId)).findFirst())
                .orElseGet(() -> onOrNew(nodeId));
    }

    /** The volumes of this name that nodes report, and that the record lacks. */
    public List<LocalData> unrecorded() {
        return ReportedVolumes.nodesWith(view, name).stream().filter(node -> on(node).isEmpty()).map(this::onOrNew)
                .toList();
    }

    /** The nodes on which a task would find a stale copy, by the record or by their own marks. */
    public SortedSet<String> staleNodes() {
        SortedSet<String> nodes = new TreeSet<>();
        for (LocalData copy : Stream.concat(copies().stream(), unrecorded().stream()).toList()) {
            if (copy.getState() == State.STALE && DataNodes.isInEngine(view, copy)) {
                nodes.add(copy.getNodeId());
            }
        }
        return nodes;
    }

    /** Whether the node has rejected every task that was to write the copy, so that another node may be tried. */
    boolean isVoid(LocalData copy) {
        if (copy.getWritten()) {
            return false;
        }
        List<Task> tasks = DataUse.tasks(view, copy.getNodeId(), List.of(name)).toList();
        return !tasks.isEmpty() && tasks.stream().allMatch(Rejections::byNode);
    }

    /**
     * Gives a new user its data, together with the open questions of their other users.
     *
     * @param found the copy on which it starts, unless it has one; then those with other histories
     */
    void join(DataUse use, List<LocalData> found) {
        String user = use.user();
        for (LocalData given : found) {
            LocalData copy = present(given);
            for (String predecessor : copy.getUsersCount() > 0 ? copy.getUsersList() : copy.getMissedByList()) {
                missedBy(predecessor).forEach(missed -> miss(missed, List.of(user)));
            }
            if (usedBy(user).isEmpty()) {
                enter(present(copy), List.of(user), Event.STARTED);
            } else {
                miss(present(copy), List.of(user));
                if (!new DataUsers(view, copy).isInUse()) {
                    start(copy.getUsersList(), usedBy(user).orElseThrow());
                }
                // All who share the data get the question, or its answer would separate them.
                List<String> sharing = new DataUsers(view, usedBy(user).orElseThrow()).sharingWith(use);
                missedBy(user).forEach(missed -> miss(missed, sharing));
            }
        }
    }

    /** The users go to the target without a command, so they miss the copies that they leave. */
    public void start(Collection<String> users, LocalData target) {
        for (String user : users) {
            if (usedBy(user).orElse(null) instanceof LocalData left && !isSamePlace(left, target)) {
                boolean blank = isVoid(left) || (!left.getWritten() && left.getAssignments() == 0);
                if (!blank) {
                    miss(left, List.of(user));
                } else if (left.getUsersCount() == 1) {
                    remove(left);
                } else {
                    put(without(left, List.of(user)));
                }
            }
        }
        enter(present(target), users, Event.STARTED);
    }

    /** Notes that the users' present copy may lack writes of this one. */
    void miss(LocalData copy, Collection<String> users) {
        LocalData.Builder missed = without(copy, users).addAllMissedBy(users);
        put(missed.getUsersCount() == 0 ? after(missed, Event.LEFT) : missed);
    }

    /** A command makes the target's present files the data of the users, and gives their other copies up. */
    public void choose(List<String> users, LocalData target, Evidence evidence, Timestamp now) {
        giveUp(users, copy -> !isSamePlace(copy, target), now);
        long generation = nextGeneration(now);
        put(enter(present(target), users, Event.CHOSEN).toBuilder().setGeneration(generation).setSettled(generation)
                .clearAssignments().clearUnfinishedRestore().setWritten(true).setEvidence(evidence));
    }

    /** A command takes the users off these copies. One that no other slot uses or misses becomes stale. */
    public void giveUp(List<String> users, Predicate<LocalData> which, Timestamp now) {
        for (LocalData copy : copies()) {
            LocalData.Builder rest = without(copy, users);
            if (!which.test(copy) || rest.build().equals(copy)) {
                continue;
            }
            if (rest.getUsersCount() > 0) {
                put(rest);
            } else if (rest.getMissedByCount() > 0) {
                put(after(rest, Event.LEFT));
            } else {
                replace(rest.setGivenUpBy(users.getFirst()).build(), nextGeneration(now));
            }
        }
    }

    /** The target has got the files of the source, and takes its place for all users. */
    public void transfer(LocalData source, LocalData target, long generation) {
        LocalData.Builder arrived = source.toBuilder().setNodeId(target.getNodeId()).setEngine(target.getEngine())
                .setKeepsReplaced(target.getKeepsReplaced()).setGeneration(generation).clearAssignments()
                .setWritten(true).setEvidence(Evidence.EXISTS);
        replace(source, generation);
        put(after(arrived, Event.CHOSEN));
    }

    /** Makes the copy stale. */
    public void replace(LocalData copy, long generation) {
        put(after(copy.toBuilder().clearUsers().clearMissedBy().clearUnfinishedRestore().clearRestoredBackup()
                .setGeneration(generation), Event.REPLACED));
    }

    /** The users miss the stale copy again. It has another history than the restored one, so it gets a new id. */
    public void foundNewer(LocalData copy, List<String> users) {
        put(after(copy.toBuilder().clearId().clearGivenUpBy().addAllMissedBy(users), Event.FOUND_NEWER));
    }

    public void vanished(LocalData copy) {
        put(after(copy.toBuilder(), Event.VANISHED));
    }

    /** The node has the files again. A removed machine joins with a new id. */
    public void returned(LocalData copy, String nodeId) {
        remove(copy);
        LocalData.Builder back = after(copy.toBuilder().setNodeId(nodeId), Event.RETURNED);
        put(back.getUsersCount() == 0 && back.getMissedByCount() > 0 ? after(back, Event.LEFT) : back);
    }

    /** Drops the names, and leaves all states as they are. */
    public void forget(Collection<String> users) {
        copies().forEach(copy -> put(without(copy, users)));
    }

    /** A stale copy begins another history, so it gets a new id. */
    private LocalData enter(LocalData copy, Collection<String> users, Event event) {
        LocalData.Builder entered = without(copy, users).clearRestoredBackup();
        SortedSet<String> all = new TreeSet<>(copy.getUsersList());
        all.addAll(users);
        if (copy.getState() == State.STALE) {
            entered.clearId().clearEvidence().clearGivenUpBy();
        }
        return put(after(entered.clearUsers().addAllUsers(all), event));
    }

    private static LocalData.Builder after(LocalData.Builder copy, Event event) {
        return copy.setState(CopyTransitions.after(copy.getState(), event));
    }

    private static LocalData.Builder without(LocalData copy, Collection<String> users) {
        return copy.toBuilder().clearUsers().clearMissedBy()
                .addAllUsers(copy.getUsersList().stream().filter(user -> !users.contains(user)).toList())
                .addAllMissedBy(copy.getMissedByList().stream().filter(user -> !users.contains(user)).toList());
    }

    /** The record's version of the copy, if it has one. */
    public LocalData present(LocalData copy) {
        return copies.getOrDefault(key(copy), copy);
    }

    /** Overrules every mark so far. At least the time, so that a cluster whose state went back to a backup uses none twice. */
    public long nextGeneration(Timestamp now) {
        long next = Times.of(now).toEpochMilli();
        for (LocalData copy : copies.values()) {
            next = Math.max(next, copy.getGeneration() + 1);
        }
        for (String node : ReportedVolumes.nodesWith(view, name)) {
            long marked = ReportedVolumes.find(view, node, name).orElseThrow().getMark().getGeneration();
            if (marked < Long.MAX_VALUE / 2) { // a task can write any mark
                next = Math.max(next, marked + 1);
            }
        }
        return next;
    }

    /** For facts about a copy other than its state and its users. */
    public LocalData put(LocalData.Builder changed) {
        LocalData copy = changed.setFormer(changed.getState() == State.STALE).build();
        copies.put(key(copy), copy);
        return copy;
    }

    public void remove(LocalData copy) {
        copies.remove(key(copy));
    }

    public void save(Tx tx) {
        for (LocalData copy : copies()) {
            if (copy.getId().isEmpty()) {
                long generation = nextGeneration(tx.now());
                put(copy.toBuilder().setId(copy.getNodeId() + "-" + generation).setGeneration(generation)
                        .setSettled(generation));
            }
        }
        stored.keySet().stream().filter(key -> !copies.containsKey(key)).forEach(key -> COPIES.remove(tx, key));
        copies.forEach((key, copy) -> {
            if (!copy.equals(stored.get(key))) {
                COPIES.put(tx, key, copy, List.of(copy.getNodeId(), term(name)));
            }
        });
    }

    /** False for a copy that only single containers or disposable services have used, and for a stale one. */
    public static boolean hasSlots(LocalData copy) {
        return copy.getUsersCount() > 0 || copy.getMissedByCount() > 0;
    }

    public static boolean isSamePlace(LocalData one, LocalData other) {
        return one.getNodeId().equals(other.getNodeId()) && one.getEngine().equals(other.getEngine());
    }

    private static String key(LocalData copy) {
        return copy.getNodeId() + "." + copy.getEngine() + term(copy.getName());
    }

    /** The store ignores the case of names. */
    static String term(String name) {
        return "." + HexFormat.of().formatHex(name.getBytes(StandardCharsets.UTF_8));
    }
}
