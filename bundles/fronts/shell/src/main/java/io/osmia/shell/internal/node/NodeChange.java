package io.osmia.shell.internal.node;

import io.osmia.client.NodeName;
import io.osmia.client.OptimisticUpdate;
import io.osmia.model.DrainDeadline;
import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.EachOf;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.GateOverride;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.Slots;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.plan.Changes;
import io.osmia.shell.internal.plan.PlanOptions;
import io.osmia.shell.internal.volume.VolumeOperations;
import io.osmia.wire.osmia.AllowDrainRequest;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeSpec.Availability;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateNodeRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Changes the specification of nodes. */
abstract class NodeChange extends SessionCommand {

    @Command(name = "activate", description = "Make nodes active, so that they accept tasks again.")
    static final class Activate extends NodeChange {
        Activate(NodeConnection session) {
            super(session, Activate::activate, "is already active", "accepts tasks again");
        }

        private static void activate(NodeSpec.Builder spec) {
            if (spec.setAvailability(Availability.ACTIVE).hasAnnotations()) {
                spec.getAnnotationsBuilder().removeLabels(DrainDeadline.LABEL);
            }
        }
    }

    @Command(name = "pause", description = "Stop scheduling new tasks on nodes; their tasks keep running.")
    static final class Pause extends NodeChange {
        Pause(NodeConnection session) {
            super(session, spec -> spec.setAvailability(Availability.PAUSE), "was already paused",
                    "accepts no new tasks; its current tasks keep running");
        }
    }

    @Command(name = "drain", description = "Move all tasks away from nodes.")
    static final class Drain extends NodeChange {
        @Mixin
        private final PlanOptions plan = new PlanOptions();

        @Mixin
        private final DrainWait wait;

        @Option(names = "--move-volumes", description = "First move the tasks with local volumes, one by one, with their data.")
        private boolean moveVolumes;

        @Mixin
        private final GateOverride override = new GateOverride();

        Drain(NodeConnection session) {
            this(session, new DrainWait());
        }

        private Drain(NodeConnection session, DrainWait wait) {
            super(session, wait::drain, "was already drained", "drained");
            this.wait = wait;
        }

        /** With a flag, a node may be drained already, so that the command can be repeated. */
        @Override
        protected void run() {
            if (plan.isAsked(wait.isAsked())) {
                override.refuseInPlan();
                if (moveVolumes) {
                    throw Failure
                            .usage("give either --plan or --move-volumes; --plan alone lists the tasks that have local volumes");
                }
                exitWith(plan.show(session, () -> Changes.drains(session, super.nodes)));
                return;
            }
            if (moveVolumes) {
                new VolumeOperations(session).moveAllFrom(super.nodes.stream().map(this::paused).toList(),
                        override.isAsked());
            }
            if (!override.isAsked()) {
                DrainWarnings.refuseOutage(session, super.nodes);
                DrainWarnings.print(session, super.nodes);
            }
            boolean repeatable = wait.isAsked() || moveVolumes || override.isAsked();
            super.change(super.nodes.stream().filter(node -> !repeatable || !isDrained(node)).toList());
            session.out().flush();
            for (String name : super.nodes) {
                Node node = session.node(name);
                if (override.isAsked()) {
                    session.stops().allowDrain(AllowDrainRequest.newBuilder().setNodeId(node.getId()).build());
                }
                DrainWarnings.vetoes(session, node).values().stream().distinct().sorted()
                        .forEach(veto -> Warning.print(session,
                                "the drain of " + NodeName.of(node) + " waits: " + veto
                                        + "; --allow-unavailable overrides that"));
            }
            if (wait.isAsked()) {
                wait.await(session, super.nodes);
            }
        }

        private boolean isDrained(String name) {
            NodeSpec spec = session.node(name).getSpec();
            return wait.drain(spec.toBuilder()).build().equals(spec);
        }

        /** Keeps the node from becoming the target of a move, and returns its id. */
        private String paused(String name) {
            Node node = session.client().nodes().get(name);
            if (node.getSpec().getAvailability() == Availability.ACTIVE) {
                apply(session, name, spec -> spec.setAvailability(Availability.PAUSE),
                        "Node " + name + " was paused meanwhile");
            }
            return node.getId();
        }
    }

    @Command(name = "promote", description = "Promote nodes to managers. Their tasks keep running.")
    static final class Promote extends NodeChange {
        Promote(NodeConnection session) {
            super(session, spec -> spec.setDesiredRole(NodeRole.MANAGER), "is already a manager", "becomes a manager");
        }
    }

    @Command(name = "demote", description = "Demote nodes to workers, and wait until that is done. Their tasks keep running.")
    static final class Demote extends NodeChange {
        Demote(NodeConnection session) {
            super(session, spec -> spec.setDesiredRole(NodeRole.WORKER), "is already a worker", "becomes a worker");
        }

        @Override
        protected void run() {
            super.run();
            session.out().flush();
            super.nodes.forEach(node -> NodeRoles.await(session, node, NodeRole.WORKER));
        }
    }

    @Parameters(paramLabel = "NODE", arity = "1..*", description = "Names, IDs or ID prefixes.")
    private List<String> nodes = new ArrayList<>();

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    private final Consumer<NodeSpec.Builder> change;
    private final String already;
    private final String done;

    private NodeChange(
            NodeConnection session, Consumer<NodeSpec.Builder> change, String already, String done) {
        super(session);
        this.change = change;
        this.already = already;
        this.done = done;
    }

    @Override
    protected void run() {
        change(nodes);
    }

    private void change(List<String> names) {
        EachOf.these(names, given -> NodeRefusals.advised(given, word -> {
            Node changed = apply(session, word, change, "Node " + word + " " + already);
            output.print(session, changed.getId(), changed.getId(), sentence(changed));
        }));
    }

    /** The message about the change; for a drain at a terminal, it also counts the tasks that move. */
    private String sentence(Node changed) {
        String text = NodeName.of(changed) + " " + done;
        return this instanceof Drain && output.isForPeople(session) ? text + moved(changed) : text;
    }

    /** Counts the tasks that move. Only tasks with a slot do; the others belong to their node. */
    private String moved(Node drained) {
        ListTasksRequest onNode = ListTasksRequest.newBuilder()
                .setFilters(ListTasksRequest.Filters.newBuilder().addNodeIds(drained.getId()))
                .build();
        Slots slots = new Slots(session);
        int moved = 0;
        boolean constrained = false;
        for (Task task : session.control().listTasks(onNode).getTasksList()) {
            if (task.getStatus().getState().getNumber() <= TaskState.RUNNING_VALUE && slots.has(task)
                    && !task.hasJobIteration()) {
                moved++;
                constrained |= task.getSpec().getPlacement().getConstraintsCount() > 0;
            }
        }
        if (moved > 0 && !hasOtherActiveNode(drained)) {
            return (moved == 1 ? ", 1 task stops" : ", " + moved + " tasks stop")
                    + ": no other node is ready and active";
        }
        return switch (moved) {
            case 0 -> ", no task has to move";
            case 1 -> ", 1 task moves to another node";
            default -> ", " + moved + " tasks move to other nodes";
        } + (constrained ? " if the constraints allow it" : "");
    }

    /** Nodes that this command is still to drain do not count. */
    private boolean hasOtherActiveNode(Node drained) {
        return session.control().listNodes(ListNodesRequest.getDefaultInstance()).getNodesList().stream()
                .filter(node -> !node.getId().equals(drained.getId()))
                .filter(node -> !nodes.contains(node.getId()) && !nodes.contains(NodeName.of(node)))
                .anyMatch(node -> node.getStatus().getState() == NodeStatus.State.READY
                        && node.getSpec().getAvailability() == Availability.ACTIVE);
    }

    /**
     * Changes one node, and returns the node from before the change. Fails with the message {@code already} if the spec stays the
     * same.
     */
    static Node apply(NodeConnection session, String given, Consumer<NodeSpec.Builder> change, String already) {
        return OptimisticUpdate.of(() -> {
            Node found = session.node(given);
            NodeSpec.Builder spec = found.getSpec().toBuilder();
            change.accept(spec);
            if (spec.build().equals(found.getSpec())) {
                throw Failure.refused(already);
            }
            session.control()
                    .updateNode(UpdateNodeRequest.newBuilder()
                            .setNodeId(found.getId())
                            .setNodeVersion(found.getMeta().getVersion())
                            .setSpec(spec)
                            .build());
            return found;
        });
    }
}
