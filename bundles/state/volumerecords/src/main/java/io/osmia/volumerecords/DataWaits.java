package io.osmia.volumerecords;

import io.osmia.model.TaskFacts;
import io.osmia.settings.DataSharing;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.VolumeWriters;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataPlacement.Wait;
import io.osmia.wire.osmia.LocalData.Evidence;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The reasons why a task waits for its local data, each with the commands that end it.
 *
 * @param homes the copies on which it should start
 */
record DataWaits(View view, DataUse use, List<Copy> homes) {

    /** The wait of a stopped slot (rule 4.9.14). */
    Optional<Wait> forStart() {
        return use.slot(view).getStopped()
                ? Optional
                        .of(everywhere("%s is stopped; 'osmia service start %1$s' starts it".formatted(use.slotName())))
                : Optional.empty();
    }

    /** The wait for a move, backup or restore (rule 4.9.5). While its successor starts, the slot gets no second task. */
    Optional<Wait> forOperation(List<String> nodeIds) {
        SlotVolumes own = use.slot(view);
        boolean second = own.getOperation().getStep() == Step.STARTING
                && !List.of("", use.task().getId()).contains(own.getOperation().getTaskId());
        for (SlotVolumes slot : Stream.concat(Stream.of(own), DataSlots.operations(view, nodeIds, use.names()).stream())
                .toList()) {
            if (second || slot.getOperation().getStep() == Step.STOPPED) {
                return Optional
                        .of(everywhere(
                                "the task is stopped for a %s of its volumes; 'osmia volume return %s' cancels that"
                                        .formatted(slot.getOperation().getKind().name().toLowerCase(Locale.ROOT),
                                                DataSlots.name(view, slot.getServiceId(), slot.getSlot()))));
            }
            // A start elsewhere without the data would end the move. For a source that is down, the policy decides (rule 4.9.18).
            VolumeOperation move = slot.getOperation();
            if (move.getStep() == Step.COPYING && !move.getResumableIn().isEmpty()
                    && DataNodes.isAway(view, move.getSourceNodeId())
                    && !DataNodes.isDown(view, move.getSourceNodeId())) {
                return Optional.of(
                        everywhere(
                                "the task waits for the move of its volumes from %s; 'osmia volume return %s' cancels that"
                                        .formatted(DataNodes.name(view, move.getSourceNodeId()),
                                                DataSlots.name(view, slot.getServiceId(), slot.getSlot()))));
            }
        }
        return Optional.empty();
    }

    /** The wait after a restore has broken off (rule 4.9.11). */
    Optional<Wait> forRestore() {
        for (Copy home : homes) {
            if (!home.stored().getUnfinishedRestore().isEmpty()) {
                String node =
                        DataNodes.isDown(view, home.nodeId()) ? "NODE" : DataNodes.argument(view, home.nodeId());
                // A restore only covers the volumes that a replicated service still writes.
                String repeat = movable(home).isEmpty() ? ""
                        : "repeat it with 'osmia volume restore --overwrite " + home.stored().getUnfinishedRestore()
                                + "' and the same --from, or ";
                String accept = writer(home).map(slot -> "'osmia volume release " + slot + " " + node + "'")
                        .orElse("the label osmia.volumes=disposable");
                return Optional.of(everywhere("a restore was interrupted, so its " + text(home)
                        + " may not match the other volumes; " + repeat + "accept the current files with " + accept));
            }
        }
        return Optional.empty();
    }

    /** The wait for a home in the node's other engine. It applies under any policy, since the files are at hand. */
    Optional<Wait> forEngine() {
        for (Copy home : homes) {
            String node = home.nodeId();
            if (!DataNodes.isInEngine(view, home) && !DataNodes.isAway(view, node)) {
                return Optional.of(everywhere("its " + text(home) + " is in " + home.engine() + " on "
                        + DataNodes.name(view, node) + ", which now uses " + ReportedVolumes.engine(view, node)
                        + "; start that node with --executor " + home.engine()
                        + movable(home).map(slot -> ", or copy the files with 'osmia volume move " + slot + " "
                                + DataNodes.argument(view, node) + "'").orElse("")
                        + withoutFiles(home)));
            }
        }
        return Optional.empty();
    }

    /** The advice for a home that may never have got files, as after a release. No move can start from there. */
    private String withoutFiles(Copy home) {
        return writer(home).filter(_ -> home.observed() != Evidence.MARKED)
                .map(slot -> "; if there are none, 'osmia volume release " + slot + "' lets it start").orElse("");
    }

    /** The wait of a slot in Compose mode for a writer outside its project (rule 4.9.8). */
    Optional<Wait> forUnknownWriter(String nodeId) {
        if (!ServiceSettings.COMPOSE.isSet(use.service()) || !use.isExclusive()) {
            return Optional.empty();
        }
        DataSharing sharing = use.sharing(view);
        for (String name : use.written()) {
            for (DataUse other : sharesAlready(name, nodeId) ? List.<DataUse>of() : activeWriters(name, nodeId)) {
                if (!sharing.allows(other.sharing(view), name)) {
                    return Optional.of(everywhere(("service %s, which is not in its Compose file, writes %s;"
                            + " for separate data, use another volume name or path;"
                            + " to take the data over, run 'osmia service rm %1$s'; %s")
                            .formatted(other.service().getAnnotations().getName(),
                                    NamedVolumes.text(List.of(name)), VolumeWriters.REMEDY)));
                }
            }
        }
        return Optional.empty();
    }

    /** Whether the service has mounted the volume before. Its tasks tell that for a new replica, and for a job without a record. */
    private boolean sharesAlready(String name, String nodeId) {
        return use.hasUsed(view, name) || DataNodes.tasksMounting(view, nodeId, List.of(name))
                .filter(task -> task.getServiceId().equals(use.task().getServiceId()))
                .anyMatch(task -> TaskFacts.isRunning(task) || task.getStatus().getState() == TaskState.COMPLETE);
    }

    /** The slots that write the volume on the node, also those that are between two tasks. */
    private List<DataUse> activeWriters(String name, String nodeId) {
        List<DataUse> writers =
                new ArrayList<>(new CopySlots(view, new DataRecord(view, name).onOrNew(nodeId)).present());
        writers.removeIf(other -> !other.hasUsed(view, name)
                || view.find(Table.TASKS, By.service(other.task().getServiceId())).stream()
                        .noneMatch(TaskFacts::isAlive));
        for (Task task : DataNodes.tasksMounting(view, nodeId, List.of(name)).toList()) {
            if (TaskFacts.isAlive(task) && view.get(Table.SERVICES, task.getServiceId()) != null
                    && VolumeWriters.written(task.getSpec().getContainer(), true).contains(name)) {
                writers.add(DataUse.of(view, task));
            }
        }
        return writers;
    }

    Wait forChoice(List<Copy> conflicts) {
        String name = conflicts.getFirst().name();
        List<Copy> copies = Copy.named(Stream.concat(homes.stream(), conflicts.stream()).toList(), name);
        String places =
                copies.stream().map(copy -> DataNodes.describe(view, copy)).collect(Collectors.joining(" and "));
        return everywhere("its " + text(copies.getFirst()) + " has conflicting copies on " + places + "; "
                + writer(copies.getFirst()).map(slot -> "choose one with 'osmia volume release " + slot + " NODE'")
                        .orElse("the label osmia.volumes=disposable lets it start on any"));
    }

    Wait forScatteredData() {
        for (Copy home : homes) {
            if (DataNodes.isDown(view, home.nodeId())) {
                return forNode(home.nodeId(), "the node is down, and its other data is elsewhere");
            }
        }
        Copy first = homes.getFirst();
        Copy apart =
                homes.stream().filter(home -> !home.nodeId().equals(first.nodeId())).findFirst().orElseThrow();
        return everywhere("its " + text(apart) + " is on " + DataNodes.name(view, apart.nodeId())
                + ", and its other data is on " + DataNodes.name(view, first.nodeId()) + "; "
                + joiningMove(first, apart.nodeId()).or(() -> joiningMove(apart, first.nodeId()))
                        .orElse("")
                + (use.isRecorded()
                        ? "'osmia volume release " + use.slotName() + " NODE' starts it on the files of one node"
                        : "the label osmia.volumes=disposable lets it start without them"));
    }

    /** The advice to move the source to the target. Empty if the move would be refused, because others use such a volume there. */
    private Optional<String> joiningMove(Copy source, String target) {
        for (Copy home : homes) {
            if (!home.nodeId().equals(target) && isOccupied(target, home.name())) {
                return Optional.empty();
            }
        }
        return movable(source).map(
                slot -> "'osmia volume move " + slot + " " + DataNodes.argument(view, target)
                        + "' brings them together; ");
    }

    private boolean isOccupied(String nodeId, String name) {
        return !new DataRecord(view, name).onOrNew(nodeId).allSlots().isEmpty()
                || DataNodes.tasksMounting(view, nodeId, List.of(name)).anyMatch(TaskFacts::isAlive);
    }

    Wait forRemovedNode(String nodeId) {
        return forNode(nodeId, use.isMember() ? "the other replicas may have its data"
                : "restore a backup, or name a node with its files in a release");
    }

    Wait forNode(String nodeId, String veto) {
        String move = DataNodes.isAway(view, nodeId) || !canMoveFrom(nodeId) ? ""
                : "; 'osmia volume move " + use.slotName() + "' moves the data to another node";
        String release =
                use.isRecorded() ? "'osmia volume release " + use.slotName() + "'"
                        : "the label osmia.volumes=disposable";
        return new Wait(
                "the task waits for its " + NamedVolumes.text(use.names()) + " on " + DataNodes.name(view, nodeId)
                        + ": "
                        + veto + move + "; " + release + " lets it start elsewhere without its data",
                List.of(nodeId));
    }

    /** Whether a move of the task's own slot takes a copy that it waits for off the node. */
    private boolean canMoveFrom(String nodeId) {
        return homes.stream().anyMatch(home -> home.nodeId().equals(nodeId) && canMove(use, home));
    }

    /** The slot that a command about the copy has to name. */
    private Optional<String> writer(Copy copy) {
        return use.isRecorded() && use.written().contains(copy.name()) ? Optional.of(use.slotName())
                : new CopySlots(view, copy).present().stream().filter(DataUse::isRecorded).map(DataUse::slotName)
                        .findFirst();
    }

    /** The slot that a move or a restore of the copy has to name. */
    private Optional<String> movable(Copy copy) {
        List<DataUse> writers = new ArrayList<>(new CopySlots(view, copy).present());
        writers.addFirst(use);
        for (DataUse writer : writers) {
            if (canMove(writer, copy)) {
                return Optional.of(writer.slotName());
            }
        }
        return Optional.empty();
    }

    /** Whether a move or a restore of the slot covers the copy: not for a job, nor for a volume that only a waiting update adds. */
    private boolean canMove(DataUse writer, Copy copy) {
        return writer.hasHome()
                && SlotDescriptions.describe(view, writer.task().getServiceId(), writer.number()).getVolumesList()
                        .contains(copy.name());
    }

    private static Wait everywhere(String reason) {
        return new Wait(reason, List.of());
    }

    private static String text(Copy copy) {
        return NamedVolumes.text(List.of(copy.name()));
    }
}
