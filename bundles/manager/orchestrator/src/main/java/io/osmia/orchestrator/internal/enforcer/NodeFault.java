package io.osmia.orchestrator.internal.enforcer;

import io.osmia.model.ExecutorClaims;
import io.osmia.model.ExecutorNeed;
import io.osmia.model.NodeCondition;
import io.osmia.model.PredefinedNetworks;
import io.osmia.orchestrator.TaskStates;
import io.osmia.settings.OneOffJobs;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataUse;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What keeps a node from starting some tasks, or makes their start useless (rule 3.9.1). */
enum NodeFault {
    UNWRITABLE("its node cannot write to its disk", NodeCondition.DISK_UNWRITABLE::holds, _ -> true),
    STALLED("the disk of its node hangs", NodeCondition.DISK_STALLED::holds, _ -> true),
    /** A disk that is only nearly full still starts tasks. */
    FULL("the disk of its node is full", NodeCondition.DISK_FULL::holds, task -> !task.getStatus().getErr().isEmpty()),
    CUT_OFF("its node cannot reach the tasks of other nodes", NodeCondition.CUT_OFF::holds,
            task -> !PredefinedNetworks.overlays(task).isEmpty()),
    NO_ENGINE("the engine of its node is unavailable",
            node -> !ExecutorClaims.lostEngines(node.getDescription().getEngine()).isEmpty(),
            task -> !ExecutorNeed.of(task.getSpec()).generic() && !ExecutorNeed.of(task.getSpec()).hostProcess());

    final String text;
    @SuppressWarnings("ImmutableEnumChecker") // functions are immutable
    private final Predicate<Node> holds;
    @SuppressWarnings("ImmutableEnumChecker")
    private final Predicate<Task> concerns;

    NodeFault(String text, Predicate<Node> holds, Predicate<Task> concerns) {
        this.text = text;
        this.holds = holds;
        this.concerns = concerns;
    }

    /** Only a new fault moves tasks. Those that come later have found no other node. */
    static List<NodeFault> begun(Node former, Node node) {
        return Stream.of(values()).filter(fault -> fault.holds.test(node) && !fault.holds.test(former)).toList();
    }

    boolean spares(Node node) {
        return !holds.test(node) && !NodeCondition.hasUnusableDisk(node);
    }

    /** Whether another node should get the task. A job that may be starting stays, since it must not be cut off. */
    boolean releases(View view, Task task) {
        boolean mayBeStarting = this != UNWRITABLE && task.getDesiredState() != TaskState.READY;
        return TaskStates.observed(task) < TaskState.STARTING_VALUE && concerns.test(task)
                && !(task.hasJobIteration() && mayBeStarting) && !OneOffJobs.is(task.getSpec())
                && view.get(Table.SERVICES, task.getServiceId()) instanceof Service service
                && (service.getSpec().hasReplicated() || service.getSpec().hasReplicatedJob())
                && !DataUse.of(view, task).isPinned(view);
    }
}
