package io.osmia.volumerecords;

import com.google.protobuf.Timestamp;
import io.osmia.wire.osmia.LocalData.Content;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalData.Evidence;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.osmia.NodeVolume;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * One copy of a volume or bind mount, in one engine of one node. Only the transitions below change it (rule 4.9.4); each returns
 * the new copy, for {@code DataRecord.put}. Slots are given by name, such as {@code db.1}.
 *
 * @param stored the stored form, which also keeps the fields of later releases
 */
public record Copy(LocalData stored) {

    /** A current copy without files, slots and id. */
    static Copy blank(String name, String nodeId, String engine) {
        return of(LocalData.newBuilder().setName(name).setNodeId(nodeId).setEngine(engine).setState(State.CURRENT));
    }

    /** Keeps {@code former}, which nodes read, in line with the state. */
    public static Copy of(LocalData.Builder copy) {
        return new Copy(copy.setFormer(copy.getState() == State.STALE).build());
    }

    static List<Copy> named(List<Copy> copies, String name) {
        return copies.stream().filter(copy -> copy.name().equals(name)).toList();
    }

    public static List<String> distinctNodes(List<Copy> copies) {
        return copies.stream().map(Copy::nodeId).distinct().toList();
    }

    public String name() {
        return stored.getName();
    }

    public String nodeId() {
        return stored.getNodeId();
    }

    public String engine() {
        return stored.getEngine();
    }

    /** Copies with a common history have the same id. Empty until the copy is saved. */
    public String id() {
        return stored.getId();
    }

    public long generation() {
        return stored.getGeneration();
    }

    public State state() {
        return stored.getState();
    }

    /** What the node was last seen to have. It starts no task on less. */
    public Evidence observed() {
        return stored.getEvidence();
    }

    public Content content() {
        return stored.getContent();
    }

    /** Whether its slots have left or lost it under a default that allowed that. */
    public boolean isTolerated() {
        return stored.getTolerated();
    }

    /** The slots that start on this copy, and write it. */
    public List<String> slots() {
        return stored.getUsersList();
    }

    /** The slots whose own copy may lack writes of this one. */
    public List<String> divergedSlots() {
        return stored.getMissedByList();
    }

    /** Empty for a stale copy, and for one that only single containers or disposable services have mounted. */
    public List<String> allSlots() {
        return Stream.concat(slots().stream(), divergedSlots().stream()).toList();
    }

    public boolean isWritten() {
        return stored.getWritten();
    }

    /** Whether the copy is written, or a writer has been assigned to it. */
    public boolean mayHaveFiles() {
        return isWritten() || stored.getAssignments() > 0;
    }

    public boolean isSamePlace(Copy other) {
        return nodeId().equals(other.nodeId()) && engine().equals(other.engine());
    }

    /** The form that a node checks before it starts a task. */
    LocalData toClaim() {
        return stored.toBuilder().clearUsers().clearMissedBy().build();
    }

    /** The form by which a node writes its marker. */
    public LocalData toOrder(boolean disputed, boolean soleEngine) {
        return toClaim().toBuilder().setDisputed(disputed).setSoleEngine(soleEngine).build();
    }

    // Transitions of the state and the slots

    /** A node reports the volume, which has no record yet. */
    Copy discovered(NodeVolume seen) {
        return of(stored.toBuilder().setWritten(!seen.getEmpty()).setUsed(seen.getUsed())
                .setState(seen.getMark().getFormer() ? State.STALE : State.CURRENT));
    }

    /** The slots start here from now on. A stale copy begins another history, so it loses its id. */
    Copy enteredBy(Collection<String> entering) {
        SortedSet<String> all = new TreeSet<>(slots());
        all.addAll(entering);
        LocalData.Builder next = without(entering).stored.toBuilder().clearUsers().addAllUsers(all);
        if (state() == State.STALE) {
            next.clearId().clearEvidence().clearGivenUpBy().clearContent();
        }
        return of(next.clearRestoredBackup().setTolerated(isTolerated() && state() == State.LOST)
                .setState(state() == State.LOST ? State.LOST : State.CURRENT));
    }

    /** The slots start on another copy without a command, so they diverge from this one. */
    public Copy leftBy(Collection<String> leaving) {
        return of(without(leaving).stored.toBuilder().addAllMissedBy(leaving)).unresolvedIfLeft();
    }

    /** A restore or a release makes the present files the data of the slots. */
    Copy chosenFor(List<String> entering, long generation, Evidence expected) {
        return of(enteredBy(entering).stored.toBuilder().setState(State.CURRENT).setWritten(true).setEvidence(expected)
                .setGeneration(generation).setSettled(generation).clearAssignments().clearUnfinishedRestore()
                .clearContent().clearTolerated());
    }

    /** A command takes the slots off the copy. It becomes stale if it lists no others. */
    Copy givenUpBy(List<String> leaving, long generation) {
        return leaving.containsAll(allSlots())
                ? of(stored.toBuilder().setGivenUpBy(leaving.getFirst())).replaced(generation)
                : without(leaving).unresolvedIfLeft();
    }

    /** The target has got the files of this copy, and gets its id and its slots. */
    Copy movedTo(Copy target, long generation) {
        return of(stored.toBuilder().setState(State.CURRENT).setNodeId(target.nodeId()).setEngine(target.engine())
                .setKeepsReplaced(target.stored.getKeepsReplaced()).setGeneration(generation).clearAssignments()
                .setWritten(true).setEvidence(Evidence.EXISTS)
                .setContent(content() == Content.FILLED ? Content.FILLED : Content.UNREPORTED));
    }

    /** Another copy takes the place of this one, for all slots. */
    public Copy replaced(long generation) {
        return of(stored.toBuilder().setState(State.STALE).setGeneration(generation).clearUsers().clearMissedBy()
                .clearUnfinishedRestore().clearRestoredBackup().clearTolerated());
    }

    /** The copy has writes after the backup that replaced it. That is another history, so it loses its id. */
    public Copy foundNewer(List<String> diverged) {
        return of(stored.toBuilder().clearId().clearGivenUpBy().addAllMissedBy(diverged).setContent(Content.FILLED))
                .shift(State.STALE, State.UNRESOLVED);
    }

    /** The files or the node are gone. */
    public Copy vanished() {
        return state() == State.STALE ? this : of(stored.toBuilder().setState(State.LOST));
    }

    /** A node reports the files again. A removed machine joins with a new id. */
    Copy returnedOn(String nodeId) {
        return of(stored.toBuilder().setNodeId(nodeId).setTolerated(isTolerated() && slots().isEmpty()))
                .shift(State.LOST, State.CURRENT).unresolvedIfLeft();
    }

    /** The copy no longer lists the slots, and keeps its state. */
    public Copy without(Collection<String> gone) {
        return of(stored.toBuilder().clearUsers().clearMissedBy()
                .addAllUsers(slots().stream().filter(slot -> !gone.contains(slot)).toList())
                .addAllMissedBy(divergedSlots().stream().filter(slot -> !gone.contains(slot)).toList()));
    }

    private Copy unresolvedIfLeft() {
        return slots().isEmpty() && !divergedSlots().isEmpty() ? shift(State.CURRENT, State.UNRESOLVED) : this;
    }

    private Copy shift(State from, State to) {
        return state() == from ? of(stored.toBuilder().setState(to)) : this;
    }

    // Transitions that keep the state and the slots

    Copy historyBegun(long generation) {
        return of(stored.toBuilder().setId(nodeId() + "-" + generation).setGeneration(generation)
                .setSettled(generation));
    }

    public Copy historyContinued(String id) {
        return of(stored.toBuilder().setId(id));
    }

    Copy writerAssigned(Timestamp now) {
        return of(stored.toBuilder().setUsed(now).setAssignments(Math.min(2, stored.getAssignments() + 1)));
    }

    public Copy written() {
        return of(stored.toBuilder().setWritten(true));
    }

    public Copy observedAs(Evidence observed) {
        return of(stored.toBuilder().setEvidence(observed));
    }

    /** Takes over the node's report. A copy that has had files stays data: to find it empty is a loss, or a queue that was worked off. */
    public Copy reportedAs(NodeVolume seen) {
        if (seen.getRemote()) {
            return of(stored.toBuilder().setContent(Content.REMOTE));
        }
        if (!seen.getEmpty()) {
            return of(stored.toBuilder().setContent(Content.FILLED));
        }
        // Without its mark, it may be a new folder in the place of one with files.
        boolean isSame = seen.getMark().getId().equals(id()) && seen.getMark().getGeneration() == generation();
        return isSame && content() == Content.UNREPORTED && state() != State.LOST
                ? of(stored.toBuilder().setContent(Content.EMPTY))
                : this;
    }

    public Copy tolerated() {
        return of(stored.toBuilder().setTolerated(true));
    }

    public Copy foundInEngine(String engine) {
        return of(stored.toBuilder().setEngine(engine));
    }

    /** @param subject the stack or slot whose restore begins to overwrite the copy (rule 4.9.11) */
    public Copy restoreBegun(String subject) {
        return of(stored.toBuilder().setUnfinishedRestore(subject));
    }

    /** A backup of that time has replaced the copy while its node was down (rule 4.9.17). */
    public Copy comparisonDue(Timestamp backupTime) {
        return of(stored.toBuilder().setRestoredBackup(backupTime));
    }

    public Copy foundNoNewer() {
        return of(stored.toBuilder().clearRestoredBackup());
    }

    public Copy replacedFilesKept(boolean kept) {
        return of(stored.toBuilder().setKeepsReplaced(kept));
    }
}
