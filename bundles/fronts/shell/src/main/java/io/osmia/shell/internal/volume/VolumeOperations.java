package io.osmia.shell.internal.volume;

import com.google.protobuf.Timestamp;
import io.grpc.StatusRuntimeException;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.NodeNames;
import io.osmia.shell.internal.command.TransferMeter;
import io.osmia.shell.internal.text.Age;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.text.VisibleText;
import io.osmia.transport.Reconnection;
import io.osmia.wire.osmia.ListSlotVolumesRequest;
import io.osmia.wire.osmia.ListSlotVolumesResponse;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.SlotVolumesRequest;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/** Follows the moves, backups and restores of local volumes. They go on when the command ends. */
public record VolumeOperations(NodeConnection session) {

    private static final Duration POLL = Duration.ofMillis(200);

    /** Only the leader answers, and {@code osmia status} is needed most when the leader hangs. */
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(1);

    private static final Comparator<Timestamp> BY_TIME = Comparator.comparingLong(Timestamp::getSeconds);

    /** A line for each move that is under way. */
    public List<String> moves(List<SlotVolumes> slots, List<Service> services) {
        Map<String, String> names = services.stream()
                .filter(service -> NamedVolumes.anyMounted(service.getSpec().getTask()))
                .collect(Collectors.toMap(Service::getId, service -> service.getSpec().getAnnotations().getName()));
        return slots.stream().filter(slot -> isMoving(slot) && names.containsKey(slot.getServiceId()))
                .map(slot -> names.get(slot.getServiceId()) + "." + slot.getSlot() + ": " + progress(slot)
                        + amount(slot))
                .toList();
    }

    /** How many of the volumes that these tasks write have a backup; empty without volumes. */
    public Optional<String> backups(List<SlotVolumes> slots, List<Task> tasks) {
        Set<String> wanted = tasks.stream().filter(TaskFacts::isWanted)
                .map(task -> task.getServiceId() + "." + task.getSlot()).collect(Collectors.toSet());
        Map<List<String>, Timestamp> newest = new HashMap<>();
        for (SlotVolumes slot : slots) {
            if (wanted.contains(slot.getServiceId() + "." + slot.getSlot()) && !slot.getNodeId().isEmpty()) {
                slot.getVolumesList().forEach(volume -> newest.merge(List.of(slot.getNodeId(), volume),
                        slot.getBackedUp(), BinaryOperator.maxBy(BY_TIME)));
            }
        }
        List<Timestamp> saved = newest.values().stream().filter(time -> time.getSeconds() > 0).sorted(BY_TIME).toList();
        return newest.isEmpty() ? Optional.empty()
                : Optional.of(saved.size() + " of " + newest.size() + " saved"
                        + (saved.isEmpty() ? ""
                                : (saved.size() == 1 ? ", " : ", the oldest ")
                                        + Age.of(saved.getFirst(), session.now())));
    }

    /** The slots for {@code osmia status}; none if the leader does not answer in time. */
    public List<SlotVolumes> glance(List<Service> services) {
        if (services.stream().noneMatch(service -> NamedVolumes.anyMounted(service.getSpec().getTask()))) {
            return List.of();
        }
        try {
            return session.localVolumes().withDeadlineAfter(STATUS_TIMEOUT)
                    .listSlotVolumes(ListSlotVolumesRequest.getDefaultInstance()).getSlotsList();
        } catch (StatusRuntimeException e) {
            return List.of();
        }
    }

    private static boolean isMoving(SlotVolumes slot) {
        return slot.getOperation().getKind() == VolumeOperation.Kind.MOVE
                && slot.getOperation().getStep() != Step.ENDED;
    }

    private static String amount(SlotVolumes slot) {
        return slot.getTotalBytes() == 0 ? ""
                : " (" + TransferMeter.amount(slot.getCopiedBytes(), slot.getTotalBytes()) + ")";
    }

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
        TransferMeter meter = new TransferMeter(session, name);
        while (slot.getOperation().getStep() != Step.ENDED) {
            if ((AtTerminal.is(session.err()) || !slot.getWaiting().isEmpty()) && !shown.equals(progress(slot))) {
                shown = progress(slot);
                session.err().println(VisibleText.line(name + ": " + shown));
                session.err().flush();
            }
            meter.show(slot.getCopiedBytes(), slot.getTotalBytes());
            session.surroundings().pause().accept(POLL);
            slot = listOverOutage(begun.getServiceId()).stream()
                    .filter(each -> each.getOperation().getId().equals(begun.getOperation().getId())).findFirst()
                    .orElseThrow(() -> Failure
                            .refused(name + " is gone, or has begun another operation; see 'osmia volume local'"));
        }
        if (!slot.getOperation().getError().isEmpty()) {
            throw Failure.refused(name + ": " + progress(slot)
                    + (slot.getNodeId().isEmpty() || slot.getOperation().getKind() == VolumeOperation.Kind.BACKUP ? ""
                            : "; its data is on " + NodeNames.ask(session).get(slot.getNodeId())));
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

    String name(SlotVolumes slot) {
        return session.client().services().get(slot.getServiceId()).getSpec().getAnnotations().getName() + "."
                + slot.getSlot();
    }

    private List<SlotVolumes> list(String serviceId) {
        return ask(serviceId).getSlotsList();
    }

    private List<SlotVolumes> listOverOutage(String serviceId) {
        try {
            return list(serviceId);
        } catch (StatusRuntimeException e) {
            return Reconnection.after(e.getStatus(), () -> list(serviceId)).orElseThrow(() -> e);
        }
    }

    ListSlotVolumesResponse ask(String serviceId) {
        return session.client()
                .retry(() -> session.localVolumes()
                        .listSlotVolumes(ListSlotVolumesRequest.newBuilder().setServiceId(serviceId).build()));
    }
}
