package io.osmia.localdata.internal;

import static io.osmia.localdata.internal.VolumeNodes.order;
import io.grpc.BindableService;
import io.osmia.api.notification.ProblemReports;
import io.osmia.backups.ClusterRepository;
import io.osmia.control.UnaryService;
import io.osmia.control.calls.StoreAccess;
import io.osmia.model.TaskFacts;
import io.osmia.roles.loops.Ticker;
import io.osmia.scheduler.TaskObjections;
import io.osmia.store.BackupOrigin;
import io.osmia.store.By;
import io.osmia.store.HeldVolumes;
import io.osmia.store.SlotHomes;
import io.osmia.store.Table;
import io.osmia.store.TeamScope;
import io.osmia.store.View;
import io.osmia.store.loop.Reconciliation;
import io.osmia.store.loop.StoreLoop;
import io.osmia.wire.osmia.ListSlotVolumesRequest;
import io.osmia.wire.osmia.ListSlotVolumesResponse;
import io.osmia.wire.osmia.ListVolumeBackupsResponse;
import io.osmia.wire.osmia.LocalVolumesGrpc;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.SlotVolumesRequest;
import io.osmia.wire.osmia.VolumeBackup;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.osmia.VolumeOperation.Kind;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.osmia.VolumeOrder.Action;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** {@code osmia.v1.LocalVolumes} and the {@link HomeTracker}, on the leader. */
@Component(service = BindableService.class, immediate = true)
public final class LocalVolumeService extends UnaryService {

    private final VolumeNodes orders;
    private final StoreAccess access;
    private final TaskObjections objections;
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("local-volumes").factory());
    private final StoreLoop loop;
    private final Ticker overdue;

    /** The store's version at the start. The term would not do: a restored cluster counts its terms anew. */
    private final long leadership;

    @Activate
    public LocalVolumeService(@Reference VolumeNodes orders, @Reference TaskObjections objections,
            @Reference ProblemReports reports) {
        super(LocalVolumesGrpc.getServiceDescriptor());
        this.orders = orders;
        this.access = orders.access();
        this.objections = objections;
        this.leadership = access.store().view().version();
        serve(LocalVolumesGrpc.getListSlotVolumesMethod(), this::list);
        serve(LocalVolumesGrpc.getMoveVolumesMethod(), this::move);
        serve(LocalVolumesGrpc.getReleaseVolumesMethod(),
                request -> edit(slot(request), edits -> edits.release(access.ids())));
        serve(LocalVolumesGrpc.getReturnToVolumesMethod(), request -> goBack(slot(request)));
        serve(LocalVolumesGrpc.getDiscardVolumesMethod(), request -> discard(slot(request)));
        serve(LocalVolumesGrpc.getBackUpVolumesMethod(), request -> {
            SlotVolumes begun = beginBackup(slot(request));
            return start(begun, new BackupRun(orders, begun, request.getAccept(), () -> {})::run);
        });
        serve(LocalVolumesGrpc.getRestoreVolumesMethod(), this::restore);
        serve(LocalVolumesGrpc.getListVolumeBackupsMethod(), _ -> ListVolumeBackupsResponse.newBuilder()
                .addAllBackups(BackupRepository.of(access).history().complete()).build());
        VolumeProblems problems = new VolumeProblems(reports);
        BackupTimer timer = new BackupTimer(access.clock(), threads, access.store()::view,
                (slot, duringCommand) -> {
                    SlotVolumes begun = beginBackup(slot);
                    new OperationRun(orders, begun).run(new BackupRun(orders, begun, false, duringCommand)::run);
                });
        overdue = new Ticker("overdue-backups", Duration.ofMinutes(1),
                () -> reports.report("overdue-backups",
                        SlotBackupProblems.overdue(access.store().view(), timer.overdue())));
        HomeTracker tracker = new HomeTracker(leadership, (view, slots) -> {
            problems.review(view, slots);
            timer.review(view, slots);
        });
        loop = new StoreLoop("volume-homes", access.store(), access.clock(),
                new Reconciliation(access.store(), access.term(), tracker)).start();
    }

    private static VolumeSlot slot(SlotVolumesRequest request) {
        return new VolumeSlot(request.getServiceId(), request.getSlot());
    }

    private ListSlotVolumesResponse list(ListSlotVolumesRequest request) {
        View view = access.store().view();
        TeamScope scope = access.scope();
        boolean all = request.getServiceId().isEmpty();
        ListSlotVolumesResponse.Builder answer = ListSlotVolumesResponse.newBuilder();
        (all ? SlotHomes.all(view) : SlotHomes.ofService(view, request.getServiceId())).stream()
                .filter(slot -> !scope.limited() || scope.owns(view, Table.SERVICES, slot.getServiceId()))
                .forEach(answer::addSlots);
        if (all && !scope.limited()) {
            view.find(Table.NODES, By.ALL).stream().map(Node::getId).filter(node -> HeldVolumes.holdsData(view, node))
                    .forEach(answer::addNodeIdsWithData);
        }
        return answer.build();
    }

    private SlotVolumes move(SlotVolumesRequest request) {
        View view = access.view();
        VolumeSlot slot = slot(request);
        SlotVolumes record = slot.require(view);
        String home = record.getNodeId();
        slot.refuseIf(view, home.isEmpty(), "has no volumes on any node yet");
        slot.refuseIf(view, home.equals(request.getNodeId()), "is on that node already");
        orders.requireUp(home);
        String target = new Targets(view, slot, objections).choose(request.getNodeId(), node -> !node.equals(home));
        Stream.of(home, target).forEach(node -> slot.requireSoleUser(view, node, record.getVolumesList()));
        return start(begin(slot, Kind.MOVE, target), run -> run.move(request.getOverwrite()));
    }

    private SlotVolumes restore(SlotVolumesRequest request) {
        View view = access.view();
        VolumeSlot slot = slot(request);
        SlotVolumes record = slot.require(view);
        boolean atHome = request.getNodeId().isEmpty() && view.get(Table.NODES, record.getNodeId()) instanceof Node home
                && !SlotHomes.isAway(home) && home.getStatus().getState() == NodeStatus.State.READY;
        String target = new Targets(view, slot, objections).choose(atHome ? record.getNodeId() : request.getNodeId(),
                _ -> true);
        slot.requireSoleUser(view, target, record.getVolumesList());
        BackupRepository repository = BackupRepository.of(access);
        VolumeBackup backup =
                repository.history().toRestore(slot.name(view), record.getVolumesList(), request.getBackupId());
        return start(begin(slot, Kind.RESTORE, target),
                run -> run.restore(backup, repository, request.getOverwrite()));
    }

    private SlotVolumes beginBackup(VolumeSlot slot) {
        slot.refuseIf(access.view(), BackupOrigin.isRehearsal(access.view()),
                "is not saved: " + ClusterRepository.REHEARSAL);
        String home = slot.require(access.view()).getNodeId();
        slot.refuseIf(access.view(), home.isEmpty(), "has no volumes on any node yet");
        return begin(slot, Kind.BACKUP, home);
    }

    private SlotVolumes begin(VolumeSlot slot, Kind kind, String nodeId) {
        return edit(slot, edits -> edits.begin(
                VolumeOperation.newBuilder().setId(access.ids().next()).setKind(kind).setNodeId(nodeId)
                        .setLeadership(leadership)));
    }

    private SlotVolumes start(SlotVolumes begun, Consumer<OperationRun> steps) {
        threads.execute(() -> new OperationRun(orders, begun).run(steps));
        return begun;
    }

    private SlotVolumes goBack(VolumeSlot slot) {
        View view = access.view();
        SlotVolumes record = slot.require(view);
        if (record.getOperation().getStep() != Step.ENDED) {
            return edit(slot, edits -> edits.end(record, "it was cancelled"));
        }
        // A cancellation that comes too late must not drop what the task has written since its move.
        String former = record.getLeftOnNodeId().isEmpty() && record.getOperation().getKind() == Kind.MOVE
                && !record.getOperation().getTaskId().isEmpty() && !record.getOperation().getError().isEmpty()
                && slot.tasks(view, TaskFacts::isRunning).isEmpty() ? record.getSourceNodeId()
                        : record.getLeftOnNodeId();
        slot.refuseIf(view, former.isEmpty(), "is with its data already");
        String node = new Targets(view, slot, objections).choose(former, _ -> true);
        return edit(slot, edits -> edits.goBack(node, access.ids()));
    }

    /** The source is forgotten first, so that no task falls back on a volume that is being deleted. */
    private SlotVolumes discard(VolumeSlot slot) {
        View view = access.view();
        SlotVolumes record = slot.require(view);
        slot.refuseIf(view,
                slot.tasks(view, TaskFacts::isRunning).isEmpty() || record.getOperation().getStep() != Step.ENDED
                        || SlotHomes.isAway(view.get(Table.NODES, record.getNodeId())),
                "has to run on an active node before its former copies are deleted");
        record.getReplacedOnNodeIdsList().stream().filter(node -> view.get(Table.NODES, node) != null).forEach(
                node -> record.getVolumesList()
                        .forEach(volume -> orders.run(node, order(Action.PURGE, volume), () -> {})));
        SlotVolumes changed =
                access.write(tx -> SlotHomes.put(tx,
                        slot.require(tx).toBuilder().clearSourceNodeId().clearReplacedOnNodeIds().build()));
        for (String node : HeldVolumes.RECORDS.keys(view)) {
            record.getVolumesList().stream().filter(volume -> HeldVolumes.isOutdated(access.view(), node, volume))
                    .filter(volume -> SlotHomes.withVolume(access.view(), volume).stream()
                            .noneMatch(other -> other.getSourceNodeId().equals(node)
                                    || (other.getOperation().getStep() != Step.ENDED
                                            && other.getOperation().getNodeId().equals(node))))
                    .forEach(volume -> orders.run(node, order(Action.REMOVE, volume).setUnused(true), () -> {}));
        }
        return changed;
    }

    private SlotVolumes edit(VolumeSlot slot, Function<SlotEdits, SlotVolumes> change) {
        return access.write(tx -> change.apply(new SlotEdits(tx, slot)));
    }

    @Deactivate
    void stop() {
        loop.close();
        overdue.close();
        threads.shutdownNow();
    }
}
