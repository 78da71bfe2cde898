package io.osmia.shell.internal.volume;

import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.NodeNames;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.ListSlotVolumesRequest;
import io.osmia.wire.osmia.ListSlotVolumesResponse;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.SlotVolumesRequest;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.swarmkit.ListTasksRequest;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Follows the moves, backups and restores of local volumes. They go on when the command ends. */
public record VolumeOperations(NodeConnection session) {

    private static final Duration POLL = Duration.ofMillis(200);

    /** Moves the slots that have a task and their data on these nodes. */
    public void moveAllFrom(List<String> nodeIds, boolean allowUnavailable) {
        for (SlotVolumes slot : list("")) {
            // An earlier move may have taken the slot along.
            if (nodeIds.contains(slot.getNodeId()) && hasTask(slot) && list(slot.getServiceId()).stream()
                    .anyMatch(now -> now.getSlot() == slot.getSlot() && nodeIds.contains(now.getNodeId()))) {
                move(SlotVolumesRequest.newBuilder().setServiceId(slot.getServiceId()).setSlot(slot.getSlot())
                        .setAllowUnavailable(allowUnavailable).build());
            }
        }
    }

    private boolean hasTask(SlotVolumes slot) {
        return session.control().listTasks(ListTasksRequest.newBuilder()
                .setFilters(ListTasksRequest.Filters.newBuilder().addServiceIds(slot.getServiceId())).build())
                .getTasksList().stream().anyMatch(task -> task.getSlot() == slot.getSlot() && TaskFacts.isWanted(task)
                        && NamedVolumes.anyWritten(task.getSpec(), true));
    }

    void move(SlotVolumesRequest request) {
        SlotVolumes moved = await(session.localVolumes().moveVolumes(request));
        NodeNames nodes = NodeNames.ask(session);
        String name = name(moved);
        session.out().println(VisibleText.line(name + " has moved to " + nodes.get(moved.getNodeId()) + "; "
                + nodes.get(moved.getSourceNodeId()) + " keeps a copy until 'osmia volume discard " + name + "'"));
    }

    /** The records of all slots that began together with this one, after their operations have succeeded. */
    List<SlotVolumes> awaitRun(SlotVolumes begun) {
        String run = begun.getOperation().getRunId();
        List<SlotVolumes> slots = run.isEmpty() ? List.of(begun)
                : list("").stream().filter(slot -> slot.getOperation().getRunId().equals(run)).toList();
        return slots.stream().sorted(Comparator.comparing(slot -> slot.getOperation().getId())).map(this::await)
                .toList();
    }

    void print(SlotVolumes slot, String predicate) {
        session.out().println(VisibleText.line(name(slot) + " " + predicate));
    }

    private SlotVolumes await(SlotVolumes begun) {
        String name = name(begun);
        SlotVolumes slot = begun;
        String shown = "";
        while (slot.getOperation().getStep() != Step.ENDED) {
            if ((AtTerminal.is(session.err()) || !slot.getWaiting().isEmpty()) && !shown.equals(progress(slot))) {
                shown = progress(slot);
                session.err().println(VisibleText.line(name + ": " + shown));
                session.err().flush();
            }
            session.surroundings().pause().accept(POLL);
            slot = list(begun.getServiceId()).stream()
                    .filter(each -> each.getOperation().getId().equals(begun.getOperation().getId())).findFirst()
                    .orElseThrow(() -> Failure
                            .refused(name + " is gone, or has begun another operation; see 'osmia volume local'"));
        }
        if (!slot.getOperation().getError().isEmpty()) {
            throw Failure.refused(name + ": " + progress(slot)
                    + (slot.getNodeId().isEmpty() ? ""
                            : "; its data are on " + NodeNames.ask(session).get(slot.getNodeId())));
        }
        return slot;
    }

    /** Empty after a success. */
    static String progress(SlotVolumes slot) {
        VolumeOperation operation = slot.getOperation();
        String kind = operation.getKind().name().toLowerCase(Locale.ROOT);
        if (!slot.getWaiting().isEmpty() && operation.getStep() != Step.ENDED) {
            return kind + ", waiting: " + slot.getWaiting();
        }
        return switch (operation.getStep()) {
            case COPYING -> kind + ", copying";
            case STOPPED -> kind + ", copying with the task stopped";
            case STARTING -> kind + ", starting the task";
            case ENDED, UNRECOGNIZED -> operation.getError().isEmpty() ? "" : kind + " failed: " + operation.getError();
        };
    }

    private String name(SlotVolumes slot) {
        return session.client().services().get(slot.getServiceId()).getSpec().getAnnotations().getName() + "."
                + slot.getSlot();
    }

    private List<SlotVolumes> list(String serviceId) {
        return ask(serviceId).getSlotsList();
    }

    ListSlotVolumesResponse ask(String serviceId) {
        return session.client()
                .retry(() -> session.localVolumes()
                        .listSlotVolumes(ListSlotVolumesRequest.newBuilder().setServiceId(serviceId).build()));
    }
}
