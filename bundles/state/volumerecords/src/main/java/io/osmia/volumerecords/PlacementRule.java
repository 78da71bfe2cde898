package io.osmia.volumerecords;

import io.osmia.volumerecords.DataPlacement.Anywhere;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Where a task with local data starts, or why it waits (rule 4.9.3). The first rule with an answer decides. */
enum PlacementRule {

    /** The task waits while a command has stopped its slot. */
    STOPPED_SLOT,
    /** The task waits while a move, backup or restore has stopped its slot or the tasks on its homes, or the source of a move is drained or paused. */
    OPERATION,
    /** The task waits if a restore of one of its homes has broken off. */
    UNFINISHED_RESTORE,
    /** The task waits if a home is on an active node that now uses another engine. */
    OTHER_ENGINE,
    /** The task waits for a choice if it has a conflicting copy. */
    CONFLICT,
    /** A pinned task waits if its homes are on several nodes. */
    SCATTERED_HOMES,
    /** The task tries the nodes of its homes. */
    HOME,
    /** A new slot without a home tries the node on which the deployment has found its bind mounts. */
    FIRST_NODE,
    /** The task tries, as if it were not pinned, the nodes of the sharing services and then those of their other data. */
    SHARING_SERVICES,
    /** A task with scratch files or volumes of its image tries the node of its predecessor, and waits only for the room of that one. */
    FORMER_NODE,
    /** The strategy chooses, if possible a node that suits all sharing services and has no stale copy. */
    ANY_NODE;

    static DataPlacement decide(PlacementFacts facts) {
        return Stream.of(values()).flatMap(rule -> rule.apply(facts).stream()).findFirst().orElseThrow();
    }

    private Optional<? extends DataPlacement> apply(PlacementFacts facts) {
        DataWaits waits = facts.waits();
        return switch (this) {
            case STOPPED_SLOT -> waits.forStart();
            case OPERATION -> waits.forOperation(Copy.distinctNodes(facts.homes()));
            case UNFINISHED_RESTORE -> waits.forRestore();
            case OTHER_ENGINE -> waits.forEngine();
            case CONFLICT -> !facts.conflicts().isEmpty()
                    ? Optional.of(waits.forChoice(facts.conflicts()))
                    : Optional.empty();
            case SCATTERED_HOMES -> facts.pinned() && Copy.distinctNodes(facts.homes()).size() > 1
                    ? Optional.of(waits.forScatteredData())
                    : Optional.empty();
            case HOME -> tryNodes(facts, Copy.distinctNodes(facts.homes()).stream(), facts.pinned());
            case FIRST_NODE -> tryNodes(facts, firstNode(facts).stream(), true);
            case SHARING_SERVICES -> tryNodes(facts, sharedNodes(facts), false);
            case FORMER_NODE -> facts.formerNode()
                    .filter(node -> !facts.staleNodes().contains(node) && !facts.barredNodes().contains(node))
                    .flatMap(node -> NodeRule.preferred(facts, node));
            case ANY_NODE -> Optional.of(anywhere(facts));
        };
    }

    private static Optional<DataPlacement> tryNodes(PlacementFacts facts, Stream<String> nodeIds, boolean pinned) {
        return nodeIds.flatMap(node -> NodeRule.decide(facts, node, pinned).stream()).findFirst();
    }

    private static Optional<String> firstNode(PlacementFacts facts) {
        return facts.use().firstNode(facts.view()).filter(
                node -> facts.homes().isEmpty() && facts.meetsConstraints(node) && !facts.staleNodes().contains(node));
    }

    /** A release is meant to end a wait, so a released slot only tries the nodes that can take it now. */
    private static Stream<String> sharedNodes(PlacementFacts facts) {
        Set<String> nodes = facts.sharing().nodes(facts.use());
        if (!nodes.isEmpty()) {
            nodes.removeAll(facts.staleNodes());
            nodes.removeAll(facts.barredNodes());
        }
        return nodes.stream().filter(facts::meetsConstraints)
                .filter(node -> !facts.isReleased() || facts.nodes().veto(facts.use().task(), node).isEmpty());
    }

    private static Anywhere anywhere(PlacementFacts facts) {
        Set<String> barred = facts.barredNodes();
        Set<String> staleOrBarred = facts.staleNodes();
        staleOrBarred.addAll(barred);
        Set<String> unsuited = new TreeSet<>(staleOrBarred);
        unsuited.addAll(facts.unsharedNodes());
        // A stale copy is the last resort, and only after a release.
        boolean mayUseStale = facts.use().isRecorded() && facts.isReleased();
        return new Anywhere(
                Stream.of(unsuited, staleOrBarred, mayUseStale ? barred : staleOrBarred).distinct().toList());
    }
}
