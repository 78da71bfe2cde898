package io.osmia.volumerecords;

import com.google.protobuf.Timestamp;
import io.osmia.model.DataClaims;
import io.osmia.model.Rejections;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalData.Evidence;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.swarmkit.Task;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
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
 * The record of one volume or bind mount: its copies, each with a place, a state and its slots (rule 4.9.2). Nothing else stores
 * where data are. A slot starts on at most one copy, its home.
 *
 * <p>An instance is a draft for one thread: its changes take effect with {@link #save}.
 */
public final class DataRecord {

    /** Each copy is a resource, so that a volume with a copy on each of many nodes causes small writes. */
    public static final RecordKind<LocalData> COPIES =
            new RecordKind<>("osmia.data-copies", "copies of local volumes and folders",
                    LocalData.getDefaultInstance());

    private static final String LOST_FOLDER = "lost folder";

    private final View view;
    private final String name;
    private final SortedMap<String, Copy> stored = new TreeMap<>();
    private final SortedMap<String, Copy> copies;

    public DataRecord(View view, String name) {
        this.view = view;
        this.name = name;
        COPIES.withTerm(view, term(name)).forEach((key, copy) -> stored.put(key, new Copy(copy)));
        this.copies = new TreeMap<>(stored);
    }

    public static void change(Tx tx, String name, Consumer<DataRecord> change) {
        DataRecord record = new DataRecord(tx, name);
        change.accept(record);
        record.save(tx);
    }

    public static List<Copy> allCopies(View view) {
        return COPIES.keys(view).stream().map(key -> new Copy(COPIES.get(view, key))).toList();
    }

    public static Collection<Copy> copiesOn(View view, String nodeId) {
        return COPIES.withTerm(view, nodeId).values().stream().map(Copy::new).toList();
    }

    /** The bind mounts on removed nodes, whose machines may join again. */
    public static List<Copy> foldersOfRemovedNodes(View view) {
        return COPIES.withTerm(view, LOST_FOLDER).values().stream().map(Copy::new)
                .filter(copy -> view.get(Table.NODES, copy.nodeId()) == null).toList();
    }

    public String name() {
        return name;
    }

    public List<Copy> copies() {
        return List.copyOf(copies.values());
    }

    /** The copy on which the slot starts. */
    public Optional<Copy> homeOf(String slot) {
        return copies.values().stream().filter(copy -> copy.slots().contains(slot)).findFirst();
    }

    /** The copies from which the slot has diverged; the last used one first. */
    public List<Copy> conflictsOf(String slot) {
        return copies.values().stream().filter(copy -> copy.divergedSlots().contains(slot))
                .sorted(Comparator.comparing((Copy copy) -> Times.of(copy.stored().getUsed())).reversed()).toList();
    }

    /** The copy that a new task on the node would mount. */
    public Optional<Copy> on(String nodeId) {
        return copies.values().stream()
                .filter(copy -> copy.nodeId().equals(nodeId) && DataNodes.isInEngine(view, copy))
                .max(Comparator.comparing(Copy::engine));
    }

    /** As {@link #on}, or else a copy for that place which is not in the record yet. */
    public Copy onOrNew(String nodeId) {
        if (on(nodeId).orElse(null) instanceof Copy known) {
            return known;
        }
        Copy blank = Copy.blank(name, nodeId, NamedVolumes.isFolder(name) ? "" : ReportedVolumes.engine(view, nodeId));
        return ReportedVolumes.find(view, nodeId, name).map(blank::discovered).orElse(blank);
    }

    /** The copy of a placed task, which may still run in the former engine of its node. */
    public Copy mountedBy(Task task) {
        for (Copy claimed : claimedBy(task)) {
            if (copies.get(key(claimed)) instanceof Copy copy) {
                return copy;
            }
        }
        // The claim of a reader lacks a copy that its writers have got later.
        String nodeId = task.getNodeId();
        return on(nodeId).or(() -> copies.values().stream().filter(copy -> copy.nodeId().equals(nodeId)).findFirst())
                .orElseGet(() -> onOrNew(nodeId));
    }

    /** The copies with these data in the claim of the task. */
    List<Copy> claimedBy(Task task) {
        return Copy.named(DataClaims.of(task).getCopiesList().stream().map(Copy::new).toList(), name);
    }

    /** The volumes of this name that nodes report, and that the record lacks. */
    public List<Copy> unrecorded() {
        return ReportedVolumes.nodesWith(view, name).stream().filter(node -> on(node).isEmpty()).map(this::onOrNew)
                .toList();
    }

    /** The nodes on which a task would find a stale copy, by the record or by their own markers. */
    public SortedSet<String> staleNodes() {
        SortedSet<String> nodes = new TreeSet<>();
        for (Copy copy : Stream.concat(copies().stream(), unrecorded().stream()).toList()) {
            if (copy.state() == State.STALE && DataNodes.isInEngine(view, copy)) {
                nodes.add(copy.nodeId());
            }
        }
        return nodes;
    }

    /** Whether the node has rejected every task that was to write the copy, so that another node may be tried. */
    boolean isNeverMounted(Copy copy) {
        if (copy.isWritten()) {
            return false;
        }
        List<Task> tasks = DataNodes.tasksMounting(view, copy.nodeId(), List.of(name)).toList();
        return !tasks.isEmpty() && tasks.stream().allMatch(Rejections::byNode);
    }

    /** Makes the target the home of the slots without a command, so they diverge from former homes that may have files. */
    public void start(Collection<String> slots, Copy target) {
        for (String slot : slots) {
            if (homeOf(slot).orElse(null) instanceof Copy left && !left.isSamePlace(target)) {
                if (left.mayHaveFiles() && !isNeverMounted(left)) {
                    put(left.leftBy(List.of(slot)));
                } else if (left.slots().size() == 1) {
                    remove(left);
                } else {
                    put(left.without(List.of(slot)));
                }
            }
        }
        put(present(target).enteredBy(slots));
    }

    /** Makes the target's present files the data of the slots by a command, and gives their other copies up. */
    public void choose(List<String> slots, Copy target, Evidence expected, Timestamp now) {
        giveUp(slots, copy -> !copy.isSamePlace(target), now);
        put(present(target).chosenFor(slots, nextGeneration(now), expected));
    }

    /** Takes the slots off these copies by a command. */
    public void giveUp(List<String> slots, Predicate<Copy> which, Timestamp now) {
        for (Copy copy : copies()) {
            if (which.test(copy) && !Collections.disjoint(copy.allSlots(), slots)) {
                put(copy.givenUpBy(slots, nextGeneration(now)));
            }
        }
    }

    /** Records that the target has got the files of the source, which becomes stale. */
    public void transfer(Copy source, Copy target, long generation) {
        put(source.replaced(generation));
        put(source.movedTo(target, generation));
    }

    /** Records that this node has the files of a lost copy. */
    public void returned(Copy copy, String nodeId) {
        remove(copy);
        put(copy.returnedOn(nodeId));
    }

    /** Drops the slots from all copies, and leaves the states as they are. */
    public void forget(Collection<String> slots) {
        copies().forEach(copy -> put(copy.without(slots)));
    }

    /** The record's version of the copy, if it has one. */
    public Copy present(Copy copy) {
        return copies.getOrDefault(key(copy), copy);
    }

    /** A generation above all copies and markers. It is at least the time, so a cluster that is restored from a backup uses none twice. */
    public long nextGeneration(Timestamp now) {
        long next = Times.of(now).toEpochMilli();
        for (Copy copy : copies.values()) {
            next = Math.max(next, copy.generation() + 1);
        }
        for (String node : ReportedVolumes.nodesWith(view, name)) {
            long marked = ReportedVolumes.find(view, node, name).orElseThrow().getMark().getGeneration();
            if (marked < Long.MAX_VALUE / 2) { // a task can write any marker
                next = Math.max(next, marked + 1);
            }
        }
        return next;
    }

    public void put(Copy copy) {
        copies.put(key(copy), copy);
    }

    public void remove(Copy copy) {
        copies.remove(key(copy));
    }

    public void save(Tx tx) {
        for (Copy copy : copies()) {
            if (copy.id().isEmpty()) {
                put(copy.historyBegun(nextGeneration(tx.now())));
            }
        }
        stored.keySet().stream().filter(key -> !copies.containsKey(key)).forEach(key -> COPIES.remove(tx, key));
        copies.forEach((key, copy) -> {
            if (copy.state() == State.LOST && NamedVolumes.isFolder(name)) {
                COPIES.put(tx, key, copy.stored(), List.of(copy.nodeId(), term(name), LOST_FOLDER));
            } else if (!copy.equals(stored.get(key))) {
                COPIES.put(tx, key, copy.stored(), List.of(copy.nodeId(), term(name)));
            }
        });
    }

    private static String key(Copy copy) {
        return copy.nodeId() + "." + copy.engine() + term(copy.name());
    }

    /** The index term of a volume. It is hexadecimal, because the store ignores the case of names. */
    static String term(String name) {
        return "." + HexFormat.of().formatHex(name.getBytes(StandardCharsets.UTF_8));
    }
}
