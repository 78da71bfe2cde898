package io.osmia.data;

import io.osmia.data.DataPlacement.Wait;
import io.osmia.model.TaskFacts;
import io.osmia.settings.DataSharing;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.VolumeWriters;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.SlotVolumes;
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
record DataWaits(View view, DataUse use, List<LocalData> homes) {

    /** Rules 4.9.5 and 4.9.14. While the successor starts, the slot gets no second task. */
    Optional<Wait> forOperation(List<String> nodeIds) {
        SlotVolumes own = use.slot(view);
        if (own.getStopped()) {
            return Optional.of(everywhere("%s is stopped; 'osmia service start %1$s' starts it".formatted(use.user())));
        }
        boolean second = own.getOperation().getStep() == Step.STARTING
                && !List.of("", use.task().getId()).contains(own.getOperation().getTaskId());
        for (SlotVolumes slot : Stream.concat(Stream.of(own), DataSlots.operations(view, nodeIds, use.names()).stream())
                .toList()) {
            if (second || slot.getOperation().getStep() == Step.STOPPED) {
                return Optional
                        .of(everywhere("it is stopped for a %s of its volumes; 'osmia volume return %s' cancels that"
                                .formatted(slot.getOperation().getKind().name().toLowerCase(Locale.ROOT),
                                        DataSlots.name(view, slot.getServiceId(), slot.getSlot()))));
            }
        }
        return Optional.empty();
    }

    /** Rule 4.9.11. */
    Optional<Wait> forRestore() {
        for (LocalData home : homes) {
            if (!home.getUnfinishedRestore().isEmpty()) {
                String node =
                        DataNodes.isDown(view, home.getNodeId()) ? "NODE" : DataNodes.argument(view, home.getNodeId());
                // A restore only covers the volumes that a replicated service still writes.
                String repeat = movable(home).isEmpty() ? ""
                        : "repeat it with 'osmia volume restore --overwrite " + home.getUnfinishedRestore()
                                + "' and the same --from, or ";
                String accept = writer(home).map(slot -> "'osmia volume release " + slot + " " + node + "'")
                        .orElse("the label osmia.volumes=disposable");
                return Optional.of(everywhere("a restore has broken off, so its " + text(home)
                        + " may not match the other volumes; " + repeat + "accept the present files with " + accept));
            }
        }
        return Optional.empty();
    }

    /** Under any policy, since the files are at hand. */
    Optional<Wait> forEngine() {
        for (LocalData home : homes) {
            String node = home.getNodeId();
            if (!DataNodes.isInEngine(view, home) && !DataNodes.isAway(view, node)) {
                return Optional.of(everywhere("its " + text(home) + " is in " + home.getEngine() + " on "
                        + DataNodes.name(view, node) + ", which now uses " + DataNodes.engine(view, node)
                        + "; start that node with --executor " + home.getEngine()
                        + movable(home).map(slot -> ", or copy the files with 'osmia volume move " + slot + " "
                                + DataNodes.argument(view, node) + "'").orElse("")
                        + withoutFiles(home)));
            }
        }
        return Optional.empty();
    }

    /** A release may have chosen a place that never got files, and no move can start from there. */
    private String withoutFiles(LocalData home) {
        return writer(home).filter(_ -> home.getEvidence() != LocalData.Evidence.MARKED)
                .map(slot -> "; if there are none, 'osmia volume release " + slot + "' lets it start").orElse("");
    }

    /** Rule 4.9.8. */
    Optional<Wait> forUnknownWriter(String nodeId) {
        if (!ServiceSettings.COMPOSE.isSet(use.service()) || !use.isExclusive()) {
            return Optional.empty();
        }
        DataSharing sharing = use.sharing(view);
        for (String name : use.written()) {
            for (DataUse other : sharesAlready(name, nodeId) ? List.<DataUse>of() : activeWriters(name, nodeId)) {
                if (!sharing.allows(other.sharing(view), name)) {
                    return Optional.of(everywhere(("service %s, which is not in its Compose file, writes %s;"
                            + " 'osmia service rm %1$s' lets it start; %s")
                            .formatted(other.service().getAnnotations().getName(),
                                    NamedVolumes.text(List.of(name)), VolumeWriters.REMEDY)));
                }
            }
        }
        return Optional.empty();
    }

    /** Also for a new replica, and for a job whose last run was under release 1.0.0, which kept no records of jobs. */
    private boolean sharesAlready(String name, String nodeId) {
        return use.hasUsed(view, name) || DataUse.tasks(view, nodeId, List.of(name))
                .filter(task -> task.getServiceId().equals(use.task().getServiceId()))
                .anyMatch(task -> TaskFacts.isRunning(task) || task.getStatus().getState() == TaskState.COMPLETE);
    }

    /** Also those that are between two tasks. */
    private List<DataUse> activeWriters(String name, String nodeId) {
        List<DataUse> writers =
                new ArrayList<>(new DataUsers(view, new DataRecord(view, name).onOrNew(nodeId)).present());
        writers.removeIf(other -> !other.hasUsed(view, name)
                || view.find(Table.TASKS, By.service(other.task().getServiceId())).stream()
                        .noneMatch(TaskFacts::isAlive));
        for (Task task : DataUse.tasks(view, nodeId, List.of(name)).toList()) {
            if (TaskFacts.isAlive(task) && view.get(Table.SERVICES, task.getServiceId()) != null
                    && VolumeWriters.written(task.getSpec().getContainer(), true).contains(name)) {
                writers.add(DataUse.of(view, task));
            }
        }
        return writers;
    }

    Wait forChoice(List<LocalData> missed) {
        String name = missed.getFirst().getName();
        List<LocalData> copies = DataAssignment.named(Stream.concat(homes.stream(), missed.stream()).toList(), name);
        String places =
                copies.stream().map(copy -> DataNodes.describe(view, copy)).collect(Collectors.joining(" and "));
        return everywhere("its " + text(copies.getFirst()) + " has different copies on " + places + "; "
                + writer(copies.getFirst()).map(slot -> "choose one with 'osmia volume release " + slot + " NODE'")
                        .orElse("the label osmia.volumes=disposable lets it start on any"));
    }

    Wait forScatteredData() {
        for (LocalData home : homes) {
            if (DataNodes.isDown(view, home.getNodeId())) {
                return forNode(home.getNodeId(), "the node is down, and its other data are elsewhere");
            }
        }
        LocalData first = homes.getFirst();
        LocalData apart =
                homes.stream().filter(home -> !home.getNodeId().equals(first.getNodeId())).findFirst().orElseThrow();
        return everywhere("its " + text(apart) + " is on " + DataNodes.name(view, apart.getNodeId())
                + ", and its other data are on " + DataNodes.name(view, first.getNodeId()) + "; "
                + joiningMove(first, apart.getNodeId()).or(() -> joiningMove(apart, first.getNodeId()))
                        .orElse("")
                + (use.isUser()
                        ? "'osmia volume release " + use.user() + " NODE' starts it on the files of one node"
                        : "the label osmia.volumes=disposable lets it start without them"));
    }

    /** Empty if the move would be refused, because others use a volume of the same name on the target. */
    private Optional<String> joiningMove(LocalData source, String target) {
        for (LocalData home : homes) {
            if (!home.getNodeId().equals(target) && isOccupied(target, home.getName())) {
                return Optional.empty();
            }
        }
        return movable(source).map(
                slot -> "'osmia volume move " + slot + " " + DataNodes.argument(view, target)
                        + "' brings them together; ");
    }

    private boolean isOccupied(String nodeId, String name) {
        return DataRecord.hasSlots(new DataRecord(view, name).onOrNew(nodeId))
                || DataUse.tasks(view, nodeId, List.of(name)).anyMatch(TaskFacts::isAlive);
    }

    Wait forNode(String nodeId, String obstacle) {
        String move = DataNodes.isAway(view, nodeId) || !canMoveFrom(nodeId) ? ""
                : "; 'osmia volume move " + use.user() + "' takes the data elsewhere";
        String release =
                use.isUser() ? "'osmia volume release " + use.user() + "'" : "the label osmia.volumes=disposable";
        return new Wait(
                "it waits for its " + NamedVolumes.text(use.names()) + " on " + DataNodes.name(view, nodeId) + ": "
                        + obstacle + move + "; " + release + " lets it start elsewhere without its data",
                List.of(nodeId));
    }

    /** Whether a move of the task's own slot takes a copy that it waits for off the node. */
    private boolean canMoveFrom(String nodeId) {
        return homes.stream().anyMatch(home -> home.getNodeId().equals(nodeId) && canMove(use, home));
    }

    /** The slot that a command about the copy has to name. */
    private Optional<String> writer(LocalData copy) {
        return use.isUser() && use.written().contains(copy.getName()) ? Optional.of(use.user())
                : new DataUsers(view, copy).present().stream().filter(DataUse::isUser).map(DataUse::user).findFirst();
    }

    /** As {@link #writer}, for a move or a restore. */
    private Optional<String> movable(LocalData copy) {
        List<DataUse> users = new ArrayList<>(new DataUsers(view, copy).present());
        users.addFirst(use);
        for (DataUse user : users) {
            if (canMove(user, copy)) {
                return Optional.of(user.user());
            }
        }
        return Optional.empty();
    }

    /** A move or a restore takes no job, and no volume that only a waiting update adds. */
    private boolean canMove(DataUse user, LocalData copy) {
        return user.hasHome() && DataSlots.describe(view, user.task().getServiceId(), user.number()).getVolumesList()
                .contains(copy.getName());
    }

    private static Wait everywhere(String reason) {
        return new Wait(reason, List.of());
    }

    private static String text(LocalData copy) {
        return NamedVolumes.text(List.of(copy.getName()));
    }
}
