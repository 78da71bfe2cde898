package io.osmia.localvolumes.internal;

import io.osmia.control.RefusedException;
import io.osmia.control.calls.StoreAccess;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.StoreException;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.volumerecords.Copy;
import io.osmia.volumerecords.DataNodes;
import io.osmia.volumerecords.DataRecord;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeBackup;
import io.osmia.wire.osmia.VolumeOperation.Kind;
import io.osmia.wire.osmia.VolumeOrder;
import io.osmia.wire.osmia.VolumeOrder.Action;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import static io.osmia.localvolumes.internal.VolumeNodes.order;

/** The work of the nodes for one slot's move, backup or restore. A {@link JointRun} calls the steps, on a thread of its own. */
final class OperationRun {

    private static final Logger LOG = LoggerFactory.getLogger(OperationRun.class);

    /** Passes of a copy while the task runs. The second takes the changes made during the long first one. */
    private static final int LIVE_PASSES = 2;

    private static final Duration POLL = Duration.ofMillis(20);

    private final VolumeNodes orders;
    private final StoreAccess access;
    private final SlotVolumes begun;
    private final VolumeSlot slot;
    private final String source;
    private final String target;
    private final List<Copy> copies;

    /** The volumes with incoming files on the target, and whether their present files may be replaced. */
    private final Map<String, Boolean> prepared = new TreeMap<>();

    private final List<String> unsaved = new ArrayList<>();
    private final Set<String> singleFiles = new HashSet<>();
    private final Set<String> arriving = new TreeSet<>();

    /** The volumes whose present files the target keeps. */
    private final Set<String> kept = new TreeSet<>();

    OperationRun(VolumeNodes orders, SlotVolumes begun) {
        this.orders = orders;
        this.access = orders.access();
        this.begun = begun;
        this.slot = VolumeSlot.of(begun);
        this.source = begun.getOperation().getSourceNodeId();
        this.target = begun.getOperation().getNodeId();
        this.copies = DataGroup.of(access.view(), begun).copies();
    }

    SlotVolumes begun() {
        return begun;
    }

    void clean() {
        prepared.keySet().forEach(volume -> attempt(incoming(Action.CLEAN, volume)));
    }

    /** Ends the operation with the error. The task may be stopped, so the write is repeated until it succeeds or the leadership ends. */
    void fail(String error) {
        if (Thread.currentThread().isInterrupted()) {
            return; // the next leader ends or continues it
        }
        LOG.warn("{} of the volumes of {} has failed: {}", begun.getOperation().getKind(), slot.name(access.view()),
                error);
        while (!Thread.currentThread().isInterrupted()) {
            try {
                edit(edits -> edits.end(begun, error));
                return;
            } catch (StoreException e) {
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            }
        }
    }

    /** @param resumed whether an earlier attempt may have left files on the target */
    void copyLive(boolean resumed, MoveProgress progress) {
        List<String> volumes = copyable();
        for (String name : begun.getOperation().getVolumesList()) {
            slot.refuseIf(access.view(),
                    NamedVolumes.isFolder(name) && !isInside(name, volumes)
                            && onTarget(order(Action.PROBE, name)).isEmpty()
                            && !volumes.contains(name),
                    "binds " + name + ", which is not copied; put it on the target first");
        }
        long total = size(volumes);
        long arrived = prepare(volumes, begun.getOperation().getOverwrite(), total, resumed);
        if (!source.equals(target)) {
            progress.measured(arrived, total);
        }
        for (int pass = 0; pass < LIVE_PASSES; pass++) {
            for (String volume : volumes) {
                copy(incoming(Action.RECEIVE, volume).addArguments(onSource(order(Action.FLUSH, volume))), false,
                        progress);
            }
        }
    }

    void copyRest(MoveProgress progress) {
        prepared.keySet().forEach(volume -> copy(incoming(Action.RECEIVE, volume), true, progress));
    }

    private void copy(VolumeOrder.Builder receive, boolean last, MoveProgress progress) {
        String volume = receive.getVolume();
        if (source.equals(target)) {
            onSource(order(Action.PROBE, volume).setUnused(last));
            onTarget(receive.setSourceEngine(engineOf(volume)));
        } else {
            orders.copy(source, order(Action.SEND, volume).setUnused(last).setEngine(engineOf(volume)), target,
                    receive.setFile(singleFiles.contains(volume)), this::check, progress);
        }
    }

    /** The operation's data without sockets, and without paths inside others. */
    List<String> copyable() {
        List<String> names = begun.getOperation().getVolumesList();
        if (DataGroup.of(access.view(), begun).tasks().noneMatch(TaskFacts::isRunning)) {
            requireIntactSource();
        }
        return names.stream().filter(
                name -> !NamedVolumes.isFolder(name) || (!isInside(name, names) && isCopyablePath(name)))
                .toList();
    }

    /** A move or a backup would pass lost or stale files off as the current ones. */
    void requireIntactSource() {
        copies.forEach(copy -> onSource(order(Action.PROBE, copy.name()).addCopies(copy.stored())));
    }

    private boolean isCopyablePath(String name) {
        String kind = onSource(order(Action.PROBE, name).setFile(true));
        if (kind.equals("regular")) {
            singleFiles.add(name);
        }
        if (begun.getOperation().getKind() == Kind.BACKUP
                && kind.equals("fixed")) {
            unsaved.add(name);
            return false;
        }
        // A link to a file stays where it is, like a socket. A link to a folder stops the operation later.
        boolean linkedFile = kind.equals("fixed") && onSource(order(Action.PROBE, name)).equals("file");
        return !kind.equals("file") && !linkedFile;
    }

    /** The paths that {@link #copyable} has left out of a backup, since a restore could not replace them. */
    List<String> unsaved() {
        return List.copyOf(unsaved);
    }

    private static boolean isInside(String path, List<String> folders) {
        return folders.stream().anyMatch(folder -> path.startsWith(folder + "/"));
    }

    /** The bytes of the volumes on the source. */
    private long size(List<String> volumes) {
        return volumes.stream().mapToLong(volume -> Long.parseLong(onSource(order(Action.MEASURE, volume)))).sum();
    }

    /**
     * Has the target fetch the backup. A volume that was added after the backup keeps the files that it has there.
     *
     * @param earlier the runs that may have fetched a shared volume already
     */
    void fetch(VolumeBackup backup, BackupRepository repository, boolean overwrite, List<OperationRun> earlier) {
        List<String> saved = begun.getVolumesList().stream().filter(backup::containsSnapshots).toList();
        begun.getOperation().getVolumesList().forEach(name -> slot.refuseIf(access.view(),
                !saved.contains(name) && !NamedVolumes.isFolder(name)
                        && new DataRecord(access.view(), name).staleNodes().contains(target),
                "would find a stale copy of volume " + name
                        + " there, which the backup lacks; remove it, or choose another node"));
        requireNothingLeftBehind(saved);
        arriving.addAll(saved);
        List<String> own = saved.stream()
                .filter(name -> earlier.stream()
                        .noneMatch(run -> run.target.equals(target) && run.arriving.contains(name)))
                .toList();
        prepare(own, overwrite, own.stream().mapToLong(repository.withSizes(backup)::getBytesOrThrow).sum(), false);
        own.forEach(
                volume -> onTarget(repository.restore(backup, volume).setOperationId(begun.getOperation().getId())));
    }

    /** Has the target prepare an empty folder in place of the volume's files. */
    void empty(String volume, boolean overwrite) {
        requireNothingLeftBehind(List.of(volume));
        arriving.add(volume);
        prepare(List.of(volume), overwrite, 0, false);
        onTarget(incoming(Action.EMPTY, volume));
    }

    private void requireNothingLeftBehind(List<String> saved) {
        if (target.equals(source) || DataNodes.isDown(access.view(), source)) {
            return;
        }
        for (String name : begun.getVolumesList()) {
            slot.refuseIf(access.view(), !saved.contains(name) && !isInside(name, saved)
                    && (!NamedVolumes.isFolder(name)
                            || onTarget(order(Action.PROBE, name)).isEmpty()),
                    "would leave " + NamedVolumes.text(List.of(name))
                            + " behind, which the backup lacks; restore it on its node, or move it first");
        }
    }

    /** Returns the bytes that the target has from earlier attempts. */
    private long prepare(List<String> names, boolean overwrite, long bytes, boolean resumed) {
        long arrived = 0;
        Task task = slot.sample(access.view());
        for (String volume : names) {
            boolean replace = overwrite || isExpendable(access.view(), target, volume);
            VolumeOrder.Builder order = incoming(Action.PREPARE, volume).setOverwrite(replace)
                    .setBytes(resumed ? size(List.of(volume)) : bytes); // the other volumes may have taken their room
            // Within one machine, rsync can outlive a killed node, and would still write to the incoming files.
            order.setResume(resumed && !source.equals(target));
            NamedVolumes.mounts(task, false).stream().filter(mount -> mount.getSource().equals(volume))
                    .forEach(mount -> order.putAllLabels(mount.getVolumeOptions().getLabelsMap()));
            String[] answer = onTarget(order).split(" ", 2);
            boolean empty = Boolean.parseBoolean(answer[0]);
            arrived += answer.length > 1 ? Long.parseLong(answer[1]) : 0;
            prepared.put(volume, replace);
            // Even a stale copy can be newer than a backup, or have been written during an outage.
            if ((overwrite || resumed || begun.getOperation().getKind() == Kind.RESTORE) && !empty) {
                kept.add(volume);
            }
            if (empty && !NamedVolumes.isFolder(volume)) {
                access.write(tx -> reserve(tx, volume));
            }
        }
        return arrived;
    }

    /** Whether the node has the source of an earlier move, or the target of a failed one. Other stale copies have writes of their own. */
    static boolean isExpendable(View view, String nodeId, String name) {
        return !NamedVolumes.isFolder(name) && new DataRecord(view, name).on(nodeId)
                .filter(copy -> copy.state() == State.STALE && copy.stored().getGivenUpBy().isEmpty()).isPresent();
    }

    /** Records the new volume as stale, so that no task takes it for data if the operation fails. */
    private boolean reserve(Tx tx, String volume) {
        DataRecord.change(tx, volume, record -> {
            if (record.on(target).isEmpty()) {
                String id = record.homeOf(slot.name(tx)).map(Copy::id).orElse("");
                record.put(record.onOrNew(target).historyContinued(id).replaced(record.nextGeneration(tx.now())));
            }
        });
        return true;
    }

    private VolumeOrder.Builder incoming(Action action, String volume) {
        return order(action, volume).setOperationId(begun.getOperation().getId());
    }

    /** Waits for the end of the tasks that mount the copies: for their grace period at most, or until their node is down. */
    void awaitStop() {
        while (!mountingTasks().isEmpty()) {
            check();
            mountingTasks().stream().filter(task -> !DataScheduling.isGivenUp(access.view(), task))
                    .forEach(task -> orders.requireUp(task.getNodeId()));
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    private List<Task> mountingTasks() {
        return DataGroup.of(access.view(), begun).tasksAgainst(begun.getOperation().getKind());
    }

    /** Refuses if a container uses a volume on the target. A commit checks that too, but only after earlier volumes are replaced. */
    void requireUnused() {
        prepared.keySet().forEach(volume -> onTarget(order(Action.PROBE, volume).setUnused(true)));
    }

    /** The data that {@link #commit} replaces. */
    Set<String> incomingNames() {
        return new TreeSet<>(prepared.keySet());
    }

    void commit() {
        prepared.forEach((volume, replace) -> onTarget(
                incoming(Action.COMMIT, volume).setOverwrite(replace).setUnused(true).setKeep(kept.contains(volume))));
    }

    void arrive(Tx tx) {
        new SlotEdits(tx, slot).arrive(begun, arriving);
        for (String name : kept) {
            DataRecord.change(tx, name,
                    record -> record.put(record.onOrNew(target).replacedFilesKept(true)));
        }
    }

    String engineOf(String volume) {
        return copies.stream().filter(copy -> copy.name().equals(volume)).map(Copy::engine).findFirst()
                .orElse("");
    }

    String onSource(VolumeOrder.Builder order) {
        check();
        return orders.run(source, order.setEngine(engineOf(order.getVolume())), this::check);
    }

    private String onTarget(VolumeOrder.Builder order) {
        check();
        return orders.run(target, order, this::check);
    }

    /** Runs an order on the target, and only logs its failure. */
    void attempt(VolumeOrder.Builder order) {
        try {
            orders.run(target, order, () -> {});
        } catch (RefusedException e) {
            LOG.info("step {} for the volumes of {} has failed, and is skipped: {}", order.getAction(),
                    slot.name(access.view()),
                    e.getMessage());
        }
    }

    void check() {
        slot.refuseIf(access.view(), Thread.currentThread().isInterrupted(),
                "was interrupted by a change of the leader");
        SlotEdits.requireUnderWay(access.view(), begun);
    }

    void note(Consumer<SlotVolumes.Builder> change) {
        access.write(tx -> slot.change(tx, change));
    }

    void edit(Function<SlotEdits, SlotVolumes> change) {
        access.write(tx -> change.apply(new SlotEdits(tx, slot)));
    }
}
