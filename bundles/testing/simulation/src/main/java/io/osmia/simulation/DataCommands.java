package io.osmia.simulation;

import io.osmia.control.Refusal;
import io.osmia.control.calls.StoreAccess;
import io.osmia.localvolumes.internal.BackupGroup;
import io.osmia.localvolumes.internal.DataGroup;
import io.osmia.localvolumes.internal.OperationStops;
import io.osmia.localvolumes.internal.SlotControl;
import io.osmia.localvolumes.internal.SlotEdits;
import io.osmia.localvolumes.internal.SlotRelease;
import io.osmia.localvolumes.internal.StaleCopies;
import io.osmia.localvolumes.internal.VolumeSlot;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.settings.VolumeWriters;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.volumerecords.DataNodes;
import io.osmia.volumerecords.DataSlots;
import io.osmia.volumerecords.ReportedVolumes;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.osmia.VolumeOperation.Kind;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.osmia.VolumeOrder;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/** The commands of {@code osmia volume}, with the work of the nodes. Moves, backups and restores break off at any step. */
final class DataCommands {

    /** Stands for the time limit of a wait at the gate. */
    private static final int GATE_ATTEMPTS = 120;

    private final SimulatedCluster cluster;
    private final Users users;
    private final WriteOracle oracle;

    /** The files of the last backup, by slot and volume. */
    private final Map<List<String>, Set<String>> backups = new HashMap<>();

    private final Map<String, Instant> backupTimes = new HashMap<>();
    private Instant lastVeto = Instant.EPOCH;
    private String lastError = "";

    DataCommands(SimulatedCluster cluster, Users users) {
        this.cluster = cluster;
        this.users = users;
        this.oracle = cluster.rules().data.oracle;
    }

    /** Such as {@code move db.1 b}, or {@code restore shop} for a stack. The last words may be "unattended", "allow-unavailable"
     * or "no-room", with which a backup has to stop its writers. */
    void run(String line) {
        cluster.history().add("volume %s", line);
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        VolumeOperation.Builder operation = VolumeOperation.newBuilder().setUnattended(words.remove("unattended"))
                .setAllowUnavailable(words.remove("allow-unavailable"));
        operation.setUnpaused(words.remove("no-room") ? "its disk has no room" : "");
        String[] name = words.get(1).split("\\.", 2);
        if (name.length == 1) {
            beginStack(name[0], operation.setKind(Kind.valueOf(words.getFirst().toUpperCase(Locale.ROOT))));
            return;
        }
        VolumeSlot slot = new VolumeSlot(cluster.view().find(Table.SERVICES, By.name(name[0])).getFirst().getId(),
                Long.parseLong(name[1]));
        String node = words.size() > 2 ? words.get(2) : "";
        switch (words.getFirst()) {
            case "release" -> release(slot, node);
            case "return" -> goBack(slot);
            case "discard" -> discard(slot);
            case "restart" -> control(slot, one -> one.restart(operation.getAllowUnavailable()));
            case "stop" -> control(slot, one -> one.stop(operation.getAllowUnavailable()));
            case "start" -> control(slot, SlotControl::start);
            case "backup" -> begin(slot, operation.setKind(Kind.BACKUP), slot.read(cluster.view()).getNodeId());
            default -> begin(slot, operation.setKind(Kind.valueOf(words.getFirst().toUpperCase(Locale.ROOT))), node);
        }
    }

    /** Why the last operation has broken off. */
    String lastError() {
        return lastError;
    }

    Optional<Machine> machine(String id) {
        return cluster.machines().stream().filter(machine -> machine.id().equals(id)).findFirst();
    }

    private void control(VolumeSlot slot, Consumer<SlotControl> change) {
        writeAll(tx -> {
            change.accept(new SlotControl(tx, slot));
            return List.of();
        });
    }

    private void release(VolumeSlot slot, String node) {
        String before = slot.read(cluster.view()).getNodeId();
        SlotVolumes answer = write(
                tx -> node.isEmpty() ? new SlotRelease(tx, slot).release() : new SlotRelease(tx, slot).release(node));
        SortedSet<String> volumes = meantVolumes(answer);
        for (String volume : volumes) {
            boolean usedElsewhere = cluster.view().find(Table.TASKS, By.ALL).stream()
                    .anyMatch(task -> Rejections.isOnNode(task) && !task.getNodeId().equals(before)
                            && Disk.names(task).contains(volume));
            if (!answer.getNodeId().equals(before) || usedElsewhere || volumes.size() > 1) {
                oracle.part(volume);
            }
            machine(node.isEmpty() && !answer.getReleased() ? answer.getNodeId() : node).ifPresentOrElse(
                    chosen -> oracle.chose(cluster, name(answer), volume, disk(chosen.id())),
                    () -> oracle.released(cluster, name(answer), volume));
        }
    }

    /** The API describes the running task. The user also means the volumes for which its successor waits. */
    private SortedSet<String> meantVolumes(SlotVolumes slot) {
        SortedSet<String> volumes = new TreeSet<>(slot.getVolumesList());
        cluster.view().find(Table.TASKS, By.slot(slot.getServiceId(), slot.getSlot())).stream()
                .filter(task -> TaskFacts.isAlive(task) && !TaskFacts.isRunning(task))
                .forEach(task -> volumes.addAll(Disk.written(task)));
        return volumes;
    }

    /** The other users return with all their volumes. */
    private void goBack(VolumeSlot slot) {
        SlotVolumes present = slot.read(cluster.view());
        if (present.getOperation().getStep() != Step.ENDED) {
            write(tx -> new SlotEdits(tx, slot).end(present, "it was cancelled"));
        } else if (machine(SlotRelease.wayBack(cluster.view(), slot)).orElse(null) instanceof Machine former) {
            write(tx -> new SlotRelease(tx, slot).goBack());
            SortedSet<String> own = meantVolumes(present);
            SortedSet<String> volumes = new TreeSet<>(own);
            cluster.view().find(Table.SERVICES, By.ALL).stream()
                    .map(this::writtenBy)
                    .filter(names -> !Collections.disjoint(names, own)).forEach(volumes::addAll);
            volumes.forEach(volume -> oracle.chose(cluster, name(present), volume, disk(former.id())));
        }
    }

    /** By its spec, or by a task that an update has not replaced yet. */
    private Set<String> writtenBy(Service service) {
        Set<String> names = new TreeSet<>(VolumeWriters.written(service.getSpec().getTask().getContainer(), true));
        for (Task task : cluster.view().find(Table.TASKS, By.service(service.getId()))) {
            if (TaskFacts.isAlive(task)) {
                names.addAll(VolumeWriters.written(task.getSpec().getContainer(), true));
            }
        }
        return names;
    }

    /** The oracle does not hear of it, since it accepts the loss of no write. */
    private void discard(VolumeSlot slot) {
        long term = cluster.term();
        StoreAccess access = new StoreAccess(cluster.store(), term, cluster.clock(), cluster.ids());
        new StaleCopies(access, (node, order) -> {
            transmit(node, term);
            String output = carryOut(cluster.machine(node), order.build());
            transmit(node, term);
            return output;
        }, slot).discard();
    }

    /** The cluster goes on while an order or its answer is under way. */
    private void transmit(String node, long term) {
        cluster.run(cluster.latency());
        if (cluster.leader() == null || cluster.term() != term || !isReachable(node)
                || DataNodes.isDown(cluster.view(), node) || cluster.messageIsLost()) {
            throw Refusal.precondition("node " + node + " does not answer").exception();
        }
    }

    private String carryOut(Machine machine, VolumeOrder order) {
        Disk disk = machine.disk.in(order.getEngine());
        String volume = order.getVolume();
        if (order.getUnused() && machine.workloads().stream()
                .anyMatch(task -> machine.diskOf(task).equals(disk) && Disk.names(task).contains(volume))) {
            throw Refusal.precondition("a container uses volume " + volume).exception();
        }
        if (order.getAction() == VolumeOrder.Action.REMOVE) {
            cluster.history().add("  %s removes %s from %s", machine.id(), volume, disk.engine);
            disk.discard(volume);
            machine.reportVolumes();
        }
        return disk.has(volume) ? "folder" : "";
    }

    private void begin(VolumeSlot slot, VolumeOperation.Builder operation, String target) {
        begin(Map.of(slot, target), operation);
    }

    /** A restore takes the slots of nodes that are away to one other node. */
    private void beginStack(String stack, VolumeOperation.Builder operation) {
        String other = cluster.chance().of(List.copyOf(cluster.machines())).id();
        Map<VolumeSlot, String> targets = new LinkedHashMap<>();
        for (VolumeSlot slot : VolumeSlot.ofStack(cluster.view(), cluster.view(), stack)) {
            String home = slot.read(cluster.view()).getNodeId();
            targets.put(slot,
                    operation.getKind() == Kind.RESTORE && DataNodes.isAway(cluster.view(), home) ? other : home);
        }
        begin(targets, operation.setRunId(cluster.ids().next()));
    }

    private void begin(Map<VolumeSlot, String> targets, VolumeOperation.Builder operation) {
        List<SlotVolumes> run = writeAll(tx -> {
            List<SlotVolumes> begun = new ArrayList<>();
            targets.forEach((slot, target) -> begun.add(new SlotEdits(tx, slot).begin(operation.clone()
                    .setId(cluster.ids().next()).setNodeId(target).setLeadership(cluster.term())
                    .setBackupTime(Times.of(backupTimes.getOrDefault(name(slot.read(tx)), Instant.EPOCH))))));
            new OperationStops(tx).admit(begun);
            return begun;
        });
        List<List<BackupGroup>> turns = BackupGroup.turns(cluster.view(), run);
        later(run, operation.getKind() == Kind.BACKUP ? () -> capture(run, turns, GATE_ATTEMPTS)
                : () -> stop(run, GATE_ATTEMPTS));
    }

    /** Begins the scheduled backups of these slots in one run. */
    void backUp(List<VolumeSlot> slots) {
        Map<VolumeSlot, String> homes = new LinkedHashMap<>();
        slots.forEach(slot -> homes.put(slot, slot.read(cluster.view()).getNodeId()));
        homes.values().removeIf(node -> homes.size() > 1 && !isReachable(node)); // their failure would not end the others
        cluster.history().add("volume backup %s unattended",
                homes.keySet().stream().map(slot -> name(slot.read(cluster.view()))).toList());
        begin(homes,
                VolumeOperation.newBuilder().setKind(Kind.BACKUP).setUnattended(true).setRunId(cluster.ids().next()));
    }

    /** Lets time pass while an operation waits at the gate, which it may do until its time limit. */
    void awaitGate() {
        while (lastVeto.plusSeconds(3).isAfter(cluster.now())) {
            cluster.run(Duration.ofSeconds(30));
        }
    }

    private void stop(List<SlotVolumes> run, int attempts) {
        Optional<String> veto = cluster.store().update(cluster.term(), tx -> SlotEdits.stop(tx, run));
        if (veto.isPresent()) {
            retry(run, veto.get(), attempts, () -> stop(run, attempts - 1));
        } else {
            whenStopped(run, run, run.getFirst().getOperation().getKind() == Kind.MOVE ? () -> move(run.getFirst())
                    : () -> restore(run));
        }
    }

    private void retry(List<SlotVolumes> run, String veto, int attempts, Runnable again) {
        if (attempts == 0) {
            end(run, veto);
        } else if (run.getFirst().getOperation().getUnattended()) {
            cluster.store().update(cluster.term(), new BackupGroup(run)::putOff);
        } else {
            lastVeto = cluster.now();
            later(run, again);
        }
    }

    /** @param turns the parts of the run that have not been saved yet */
    private void capture(List<SlotVolumes> run, List<List<BackupGroup>> turns, int attempts) {
        List<BackupGroup> turn = turns.getFirst();
        String obstacle = run.getFirst().getOperation().getUnpaused();
        BackupGroup all = new BackupGroup(turn.stream().flatMap(group -> group.slots().stream()).toList());
        boolean passes = cluster.store().update(cluster.term(), tx -> obstacle.isEmpty() ? BackupGroup.pause(tx, turn)
                : turn.stream().allMatch(group -> group.veto(tx).isEmpty())
                        && turn.stream().allMatch(group -> group.stop(tx, obstacle).isEmpty()));
        if (!passes) {
            retry(run, "the gate is closed", attempts, () -> capture(run, turns, attempts - 1));
        } else if (obstacle.isEmpty()) {
            later(run, () -> save(run, all, turns));
        } else {
            whenStopped(run, all.slots(), () -> save(run, all, turns));
        }
    }

    /** The next step, unless the run has lost its leader or a node. */
    private void later(List<SlotVolumes> run, Runnable step) {
        cluster.after(cluster.chance().millis(0, 2_000), () -> {
            if (cluster.leader() != null && cluster.term() == run.getFirst().getOperation().getLeadership()) {
                users.attempt(() -> {
                    run.forEach(begun -> SlotEdits.requireUnderWay(cluster.view(), begun));
                    if (cluster.messageIsLost() || !run.stream().allMatch(this::canCopy)) {
                        end(run, "the copy has failed");
                    } else {
                        step.run();
                    }
                }).ifPresent(refusal -> end(run, refusal));
            }
        });
    }

    private void end(List<SlotVolumes> run, String error) {
        lastError = error;
        run.forEach(begun -> write(tx -> edits(tx, begun).end(begun, error)));
    }

    private void whenStopped(List<SlotVolumes> run, List<SlotVolumes> stopping, Runnable next) {
        stopping.forEach(begun -> noteWrite(VolumeSlot.of(begun).read(cluster.view())));
        awaitStop(run, stopping, next);
    }

    private void awaitStop(List<SlotVolumes> run, List<SlotVolumes> stopping, Runnable next) {
        Kind kind = run.getFirst().getOperation().getKind();
        later(run, () -> {
            if (stopping.stream().allMatch(begun -> DataGroup.of(cluster.view(), begun).tasksAgainst(kind).isEmpty())) {
                next.run();
            } else {
                awaitStop(run, stopping, next);
            }
        });
    }

    private void save(List<SlotVolumes> run, BackupGroup turn, List<List<BackupGroup>> turns) {
        for (SlotVolumes begun : turn.slots()) {
            sources(begun).forEach((volume, disk) -> backups.put(List.of(name(begun), volume), disk.files(volume)));
            backupTimes.put(name(begun), cluster.now());
        }
        if (turns.size() == 1) {
            end(run, "");
        } else {
            cluster.store().update(cluster.term(), turn::unpause);
            turn.slots().forEach(begun -> write(tx -> edits(tx, begun).resume(begun)));
            capture(run, turns.subList(1, turns.size()), GATE_ATTEMPTS);
        }
    }

    /** As the nodes check it, with --overwrite. */
    private boolean canCopy(SlotVolumes begun) {
        VolumeOperation operation = begun.getOperation();
        return isReachable(operation.getNodeId()) && (operation.getKind() == Kind.RESTORE
                || (isReachable(operation.getSourceNodeId())
                        && sources(begun).entrySet().stream()
                                .allMatch(source -> source.getValue().has(source.getKey()))));
    }

    private boolean isReachable(String node) {
        return machine(node).filter(Machine::isReachable).isPresent();
    }

    /** By the names of the operation's data, the engine that its orders name. */
    private Map<String, Disk> sources(SlotVolumes begun) {
        Disk disk = cluster.machine(begun.getOperation().getSourceNodeId()).disk;
        Map<String, Disk> sources = new TreeMap<>();
        begun.getOperation().getVolumesList().forEach(volume -> sources.put(volume, disk));
        DataGroup.of(cluster.view(), begun).copies()
                .forEach(copy -> sources.replace(copy.name(), disk.in(copy.engine())));
        return sources;
    }

    /** The engine that the leader knows as that of the node. */
    private Disk disk(String node) {
        return cluster.machine(node).disk.in(ReportedVolumes.engine(cluster.view(), node));
    }

    private void move(SlotVolumes begun) {
        Map<String, Disk> sources = sources(begun);
        arrive(List.of(begun));
        Disk target = disk(begun.getOperation().getNodeId());
        sources.forEach((volume, source) -> {
            target.replace(volume, source.files(volume));
            oracle.overwritten(target, volume);
            target.copy(source, volume);
        });
    }

    private void restore(List<SlotVolumes> run) {
        Map<SlotVolumes, Set<String>> incoming = new LinkedHashMap<>();
        run.forEach(begun -> incoming.put(begun, new TreeSet<>(begun.getVolumesList())));
        writeAll(tx -> {
            SlotEdits.beforeReplacing(tx, incoming);
            return List.of();
        });
        replaceFrom(0, run);
    }

    /** The slots of a stack get their files one after the other. The user has only accepted the result of the whole run. */
    private void replaceFrom(int index, List<SlotVolumes> run) {
        SlotVolumes next = run.get(index);
        cluster.history().add("  %s gets the files of its backup", name(next));
        next.getVolumesList().forEach(volume -> disk(next.getOperation().getNodeId()).replace(volume,
                backups.getOrDefault(List.of(name(next), volume), Set.of("an early backup"))));
        if (index + 1 < run.size()) {
            later(run, () -> replaceFrom(index + 1, run));
            return;
        }
        arrive(run);
        for (SlotVolumes begun : run) {
            begun.getVolumesList().forEach(
                    volume -> oracle.chose(cluster, name(begun), volume, disk(begun.getOperation().getNodeId())));
        }
    }

    private void arrive(List<SlotVolumes> run) {
        writeAll(tx -> {
            run.forEach(begun -> edits(tx, begun).requireStopped(begun));
            return run.stream().map(begun -> edits(tx, begun).arrive(begun, begun.getOperation().getVolumesList()))
                    .toList();
        });
    }

    private static SlotEdits edits(Tx tx, SlotVolumes begun) {
        return new SlotEdits(tx, VolumeSlot.of(begun));
    }

    private String name(SlotVolumes slot) {
        return DataSlots.name(cluster.view(), slot.getServiceId(), slot.getSlot());
    }

    private SlotVolumes write(Function<Tx, SlotVolumes> change) {
        return writeAll(tx -> List.of(change.apply(tx))).getFirst();
    }

    private List<SlotVolumes> writeAll(Function<Tx, List<SlotVolumes>> change) {
        List<SlotVolumes> slots = cluster.store().update(cluster.term(), change);
        slots.forEach(this::noteWrite);
        return slots;
    }

    private void noteWrite(SlotVolumes slot) {
        machine(slot.getNodeId()).ifPresent(machine -> machine.disk.reported.clear());
        cluster.history().add("  %s at %s: %s", name(slot), slot.getNodeId(), slot.getOperation().getStep());
    }
}
