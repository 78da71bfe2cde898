package io.osmia.simulation;

import static io.osmia.simulation.Rules.require;
import io.osmia.localdata.internal.DataGroup;
import io.osmia.localdata.internal.SlotEdits;
import io.osmia.localdata.internal.SlotRelease;
import io.osmia.localdata.internal.VolumeSlot;
import io.osmia.model.DataClaims;
import io.osmia.model.TaskFacts;
import io.osmia.store.By;
import io.osmia.store.DataRecords;
import io.osmia.store.DataUse;
import io.osmia.store.HeldVolumes;
import io.osmia.store.SlotHomes;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.wire.osmia.LocalData.Evidence;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.osmia.VolumeOperation.Kind;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** A user who moves, restores, releases and loses local volumes. Moves and restores break off at any step. */
final class DataOperator {

    private static final String SHARED = "uploads";

    private final SimulatedCluster cluster;
    private final Users users;
    private final Chance chance;
    private List<String> sharing = List.of();
    private String policy = "";
    private int serial;

    DataOperator(SimulatedCluster cluster, Users users) {
        this.cluster = cluster;
        this.users = users;
        this.chance = cluster.chance();
    }

    /** Creates two writers and a reader of one volume, in any order, in place of the former ones. */
    void deploySharing() {
        sharing.forEach(users::removeService);
        if (sharing.isEmpty()) {
            policy = chance.in(4) ? "label=loose" : "volume-policy=stay";
        }
        serial++;
        sharing = new ArrayList<>(List.of("app-" + serial, "cron-" + serial, "reader-" + serial));
        Collections.rotate(sharing, chance.below(3));
        for (String service : sharing) {
            users.create(service, policy, "order=start-first",
                    "local-volume=" + SHARED + (service.startsWith("reader") ? ":ro" : ""));
            cluster.run(chance.millis(0, 20));
        }
    }

    void step() {
        List<SlotVolumes> slots = SlotHomes.all(cluster.view());
        if (slots.isEmpty()) {
            return;
        }
        SlotVolumes record = chance.of(slots);
        VolumeSlot slot = VolumeSlot.of(record);
        String node = chance.of(List.copyOf(cluster.agents())).id();
        users.attempt(() -> {
            switch (chance.below(12)) {
                case 0, 1, 2 -> begin(slot, Kind.MOVE, node);
                case 3, 4 -> begin(slot, Kind.RESTORE, node);
                case 5 -> release(slot);
                case 6 -> goBack(slot);
                case 7 -> tidyUp(record);
                case 8, 9 -> machine(record.getNodeId()).ifPresent(this::replaceMachine);
                default -> changeSharing(record);
            }
        });
    }

    /** To remove the services of data that are lost or left behind gives those data up, so that is left out. */
    private void changeSharing(SlotVolumes record) {
        if (record.getVolumesList().contains(SHARED) && chance.in(2)
                && SlotHomes.withVolume(cluster.view(), SHARED).stream().allMatch(
                        slot -> machine(slot.getNodeId())
                                .filter(home -> cluster.rules().data.isWhole(home.disk, SHARED)).isPresent())) {
            deploySharing();
        } else if (!sharing.isEmpty()) {
            users.set(chance.of(sharing), "image=steady-" + ++serial);
        }
    }

    private Optional<Agent> machine(String id) {
        return cluster.agents().stream().filter(agent -> agent.id().equals(id)).findFirst();
    }

    /** A loss before the leader has heard of the volume, or before the first start of a new service, cannot be told from a new beginning. */
    private void tidyUp(SlotVolumes slot) {
        if (DataUse.tasks(cluster.view(), slot.getNodeId(), slot.getVolumesList())
                .filter(task -> TaskFacts.isAlive(task) && !TaskFacts.isRunning(task))
                .flatMap(task -> DataClaims.of(task).getCopiesList().stream())
                .anyMatch(copy -> copy.getEvidence() == Evidence.NOTHING)) {
            return;
        }
        for (String name : slot.getVolumesList()) {
            if (machine(slot.getNodeId()).orElse(null) instanceof Agent home
                    && DataRecords.current(cluster.view(), home.id(), name)
                            .filter(data -> data.getEvidence() == Evidence.MARKED).isPresent()) {
                cluster.history().add("%s starts anew without its volume %s", home.id(), name);
                home.killMachine();
                home.disk.delete(name);
                home.start();
            }
        }
    }

    /** The new node is the old machine, or has an empty disk. */
    private void replaceMachine(Agent old) {
        Agent next = cluster.agent("n" + ++serial);
        if (chance.in(2)) {
            old.disk.files.keySet().forEach(name -> next.disk.copy(old.disk, name));
        }
        cluster.history().add("node %s is removed, and %s joins with %s", old.id(), next.id(),
                next.disk.files.toString());
        users.removeNode(old.id());
        next.describe(machine -> machine.setResources(old.resources()));
        users.join(next.id());
    }

    void release(VolumeSlot slot) {
        cluster.history().add("release %s", slot);
        SlotVolumes released = write(tx -> new SlotRelease(tx, slot).release(""));
        for (String name : released.getVolumesList()) {
            cluster.rules().data.replaced(Stream.concat(Stream.of(released), writers(released.getNodeId(), name)), name,
                    Set.of());
            cluster.rules().data.released(name);
        }
    }

    /** Without the slots that only run there for lack of their own data. */
    private Stream<SlotVolumes> writers(String node, String name) {
        return SlotHomes.onNode(cluster.view(), node).stream().filter(
                slot -> slot.getVolumesList().contains(name) && List.of("", node).contains(slot.getLeftOnNodeId()));
    }

    private void goBack(VolumeSlot slot) {
        machine(slot.read(cluster.view()).getLeftOnNodeId()).ifPresent(left -> {
            cluster.history().add("return %s", slot);
            SlotVolumes back = write(tx -> new SlotRelease(tx, slot).goBack(left.id()));
            back.getVolumesList()
                    .forEach(name -> cluster.rules().data.replaced(writers(left.id(), name), name, Set.of()));
        });
    }

    void begin(VolumeSlot slot, Kind kind, String target) {
        if (kind == Kind.RESTORE || !List.of("", target).contains(slot.read(cluster.view()).getNodeId())) {
            cluster.history().add("%s %s to %s", kind, slot, target);
            later(slot, edit(slot, edits -> edits.begin(VolumeOperation.newBuilder().setId(cluster.ids().next())
                    .setKind(kind).setNodeId(target).setLeadership(cluster.term()))));
        }
    }

    /** The next step, unless the operation has lost its leader. */
    private void later(VolumeSlot slot, SlotVolumes begun) {
        cluster.after(chance.millis(0, 2_000), () -> {
            if (cluster.leader() != null && cluster.term() == begun.getOperation().getLeadership()) {
                users.attempt(() -> advance(slot, begun))
                        .ifPresent(refusal -> edit(slot, edits -> edits.end(begun, refusal)));
            }
        });
    }

    private void advance(VolumeSlot slot, SlotVolumes begun) {
        VolumeOperation operation = begun.getOperation();
        SlotEdits.during(cluster.view(), begun);
        if (cluster.messageIsLost() || !canCopy(begun)) {
            edit(slot, edits -> edits.end(begun, "the copy has failed"));
        } else if (operation.getStep() == Step.COPYING) {
            later(slot, edit(slot, edits -> edits.stop(begun)));
        } else if (DataGroup.of(cluster.view(), begun).tasksAgainst(operation.getKind()).isEmpty()) {
            // A move onto the data that slots have left is the user's choice of their present files.
            List<SlotVolumes> returning = SlotHomes.onNode(cluster.view(), begun.getNodeId()).stream()
                    .filter(user -> user.getLeftOnNodeId().equals(operation.getNodeId())).toList();
            edit(slot, edits -> edits.arrive(begun, copied(begun)));
            returning.forEach(user -> copied(begun)
                    .forEach(name -> cluster.rules().data.replaced(Stream.of(user), name, Set.of())));
            copied(begun).forEach(name -> copy(begun, name));
        } else {
            later(slot, begun);
        }
    }

    /** A backup has only the volumes of its slot. */
    private static List<String> copied(SlotVolumes begun) {
        return begun.getOperation().getKind() == Kind.RESTORE ? begun.getVolumesList()
                : begun.getOperation().getVolumesList();
    }

    /** As the nodes check it; a restore in place has --overwrite. */
    private boolean canCopy(SlotVolumes begun) {
        VolumeOperation operation = begun.getOperation();
        return copied(begun).stream()
                .allMatch(name -> machine(operation.getNodeId()).filter(Agent::isReachable)
                        .filter(target -> target.id().equals(begun.getNodeId())
                                || HeldVolumes.isOutdated(cluster.view(), target.id(), name)
                                || !target.disk.files.containsKey(name))
                        .isPresent()
                        && (operation.getKind() == Kind.RESTORE || machine(begun.getNodeId()).filter(Agent::isReachable)
                                .filter(source -> source.disk.files.containsKey(name)).isPresent()));
    }

    private void copy(SlotVolumes begun, String name) {
        Agent target = cluster.agent(begun.getOperation().getNodeId());
        if (begun.getOperation().getKind() == Kind.MOVE) {
            target.disk.copy(cluster.agent(begun.getNodeId()).disk, name);
        } else {
            target.disk.delete(name);
            target.disk.volume(name).add("backup " + ++serial);
            cluster.rules().data.replaced(writers(target.id(), name), name, target.disk.volume(name));
        }
    }

    /** After the faults, follows the advice of the tasks that wait for lost data, or for a home that their spec rules out. */
    void resolve() {
        for (int quiet = 0, rounds = 0; cluster.hasLocalVolumes() && quiet < 2 && rounds < 40; rounds++) {
            sharing.stream().filter(this::isPaused)
                    .forEach(service -> users.set(service, "image=steady-last", "on-failure=continue"));
            cluster.run(Duration.ofSeconds(30));
            List<Task> waiting = cluster.view().find(Table.TASKS, By.ALL).stream()
                    .filter(task -> TaskFacts.isAlive(task) && !TaskFacts.isRunning(task)).toList();
            waiting.forEach(this::followAdvice);
            quiet = waiting.isEmpty() ? quiet + 1 : 0;
        }
        require(SlotHomes.all(cluster.view()).stream().allMatch(slot -> slot.getOperation().getStep() == Step.ENDED),
                "each move ends", "");
    }

    /** A workload that dies during an update pauses it until the user acts. */
    private boolean isPaused(String service) {
        return cluster.view().get(Table.SERVICES, service) instanceof Service found
                && found.getUpdateStatus().getState() == UpdateState.PAUSED;
    }

    private void followAdvice(Task task) {
        String reason = task.getStatus().getErr();
        if (reason.contains("osmia volume release") && DataUse.of(cluster.view(), task).stays()) {
            users.attempt(() -> release(new VolumeSlot(task.getServiceId(), task.getSlot())));
        } else if (reason.contains("osmia volume discard")) {
            for (String name : Disk.names(task)) {
                DataRecords.outdatedNodes(cluster.view(), name).forEach(node -> cluster.agent(node).disk.delete(name));
            }
            cluster.agents().forEach(Agent::reportVolumes);
        }
    }

    private SlotVolumes edit(VolumeSlot slot, Function<SlotEdits, SlotVolumes> change) {
        return write(tx -> change.apply(new SlotEdits(tx, slot)));
    }

    private SlotVolumes write(Function<Tx, SlotVolumes> change) {
        SlotVolumes slot = cluster.store().update(cluster.term(), change::apply);
        cluster.history().add("  %s.%d at %s: %s", slot.getServiceId(), slot.getSlot(), slot.getNodeId(),
                slot.getOperation().getStep());
        return slot;
    }
}
