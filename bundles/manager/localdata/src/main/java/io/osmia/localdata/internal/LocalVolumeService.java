package io.osmia.localdata.internal;

import static io.osmia.localdata.internal.VolumeNodes.order;
import io.grpc.BindableService;
import io.grpc.Context;
import io.osmia.api.notification.Problem;
import io.osmia.api.notification.ProblemReports;
import io.osmia.backups.ClusterRepository;
import io.osmia.control.Refusal;
import io.osmia.control.UnaryService;
import io.osmia.control.calls.StoreAccess;
import io.osmia.model.TaskFacts;
import io.osmia.roles.loops.Ticker;
import io.osmia.scheduler.TaskObjections;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.BackupOrigin;
import io.osmia.store.By;
import io.osmia.store.DataRecords;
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
import io.osmia.wire.osmia.LocalData;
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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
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
    private final Ticker survey;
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
                request -> release(slot(request), request.getNodeId()));
        serve(LocalVolumesGrpc.getReturnToVolumesMethod(), request -> goBack(slot(request)));
        serve(LocalVolumesGrpc.getDiscardVolumesMethod(), request -> discard(slot(request)));
        serve(LocalVolumesGrpc.getBackUpVolumesMethod(), this::backUp);
        serve(LocalVolumesGrpc.getRestoreVolumesMethod(), this::restore);
        serve(LocalVolumesGrpc.getListVolumeBackupsMethod(), _ -> listBackups());
        VolumeProblems problems = new VolumeProblems();
        BackupTimer timer = new BackupTimer(access.clock(), threads, access.store()::view,
                (slot, duringCommand) -> {
                    SlotVolumes begun = beginBackup(slot);
                    new OperationRun(orders, begun).run(new BackupRun(orders, begun, false, duringCommand)::run);
                });
        overdue = new Ticker("overdue-backups", Duration.ofMinutes(1),
                () -> reports.report("overdue-backups",
                        SlotBackupProblems.overdue(access.store().view(), timer.overdue())));
        // A report before the first review would end the stored problems of backups.
        AtomicBoolean changed = new AtomicBoolean();
        survey = new Ticker("data-problems", Duration.ofSeconds(2), () -> {
            if (changed.getAndSet(false)) {
                List<Problem> all = new ArrayList<>(new DataProblems(access.store().view()).all());
                all.addAll(problems.all());
                reports.report("local-volumes", all);
            }
        });
        HomeTracker tracker = new HomeTracker(leadership, (view, slots) -> {
            problems.review(view, slots);
            timer.review(view, slots);
            changed.set(true);
        }, orders::tell);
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
                .forEach(slot -> answer.addSlots(slot.toBuilder().addAllFormerNodeIds(
                        formerCopies(view, slot).stream().map(LocalData::getNodeId).distinct().toList())));
        if (all && !scope.limited()) {
            view.find(Table.NODES, By.ALL).stream().map(Node::getId).filter(node -> HeldVolumes.holdsData(view, node))
                    .forEach(answer::addNodeIdsWithData);
            answer.addAllData(DataRecords.all(view));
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
        BackupRepository repository = BackupRepository.of(access);
        VolumeBackup backup =
                repository.history().toRestore(slot.name(view), record.getVolumesList(), request.getBackupId());
        return start(begin(slot, Kind.RESTORE, target),
                run -> run.restore(backup, repository, request.getOverwrite()));
    }

    private SlotVolumes backUp(SlotVolumesRequest request) {
        if (!access.scope().owns(access.store().view(), Table.SERVICES, request.getServiceId())) {
            throw Refusal.notFound("service", request.getServiceId()).exception();
        }
        return asCluster(() -> {
            SlotVolumes begun = beginBackup(slot(request));
            return start(begun, new BackupRun(orders, begun, request.getAccept(), () -> {})::run);
        });
    }

    /** A team gets the backups of its present services. */
    private ListVolumeBackupsResponse listBackups() {
        View visible = access.view();
        boolean all = !access.scope().limited();
        return ListVolumeBackupsResponse.newBuilder()
                .addAllBackups(asCluster(() -> BackupRepository.of(access).history().complete()).stream()
                        .filter(backup -> all || (!backup.getForeign()
                                && !visible.find(Table.SERVICES, By.name(backup.getSlot().split("\\.", 2)[0]))
                                        .isEmpty()))
                        .toList())
                .build();
    }

    /** The view of a deployer lacks the secret of the repository, and other users of a volume. */
    private static <T> T asCluster(Supplier<T> work) {
        Context ofCaller = Context.ROOT.attach();
        try {
            return work.get();
        } finally {
            Context.ROOT.detach(ofCaller);
        }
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
        return access.write(tx -> new SlotRelease(tx, slot).goBack(node));
    }

    private SlotVolumes release(VolumeSlot slot, String nodeId) {
        String node = nodeId.isEmpty() ? "" : new Targets(access.view(), slot, objections).choose(nodeId, _ -> true);
        return access.write(tx -> new SlotRelease(tx, slot).release(node));
    }

    /** Replicas with one name for their volumes have different data, and each its own former copies. */
    private static List<LocalData> formerCopies(View view, SlotVolumes slot) {
        String slotName = SlotHomes.name(view, slot);
        return Stream.concat(slot.getVolumesList().stream(), slot.getOperation().getVolumesList().stream()).distinct()
                .flatMap(name -> DataRecords.named(view, name).stream()).filter(LocalData::getFormer)
                .filter(former -> former.getGivenUpBy().equals(slotName)
                        || DataRecords.current(view, slot.getNodeId(), former.getName())
                                .filter(data -> data.getId().equals(former.getId())).isPresent())
                .toList();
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
        List<LocalData> copies = new ArrayList<>(formerCopies(view, record));
        for (String name : record.getVolumesList()) { // and the copies without a record, such as the target of a failed move
            DataRecords.outdatedNodes(view, name).stream()
                    .filter(node -> DataRecords.named(view, name).stream()
                            .noneMatch(data -> data.getNodeId().equals(node)))
                    .forEach(node -> copies.add(LocalData.newBuilder().setName(name).setNodeId(node).build()));
        }
        copies.stream().filter(copy -> HeldVolumes.of(view, record.getNodeId()).containsKey(copy.getName()))
                .forEach(this::delete);
        return changed.toBuilder()
                .addAllFormerNodeIds(
                        formerCopies(access.view(), record).stream().map(LocalData::getNodeId).distinct().toList())
                .build();
    }

    /** A folder may be shared storage, so its user has to delete it; the record goes once that is done. */
    private void delete(LocalData copy) {
        String node = copy.getNodeId();
        Predicate<View> unused = view -> DataRecords.current(view, node, copy.getName()).isEmpty()
                && SlotHomes.operations(view, node, List.of(copy.getName())).findAny().isEmpty();
        if (unused.test(access.view())
                && orders.run(node, NamedVolumes.isFolder(copy.getName()) ? order(Action.PROBE, copy.getName())
                        : order(Action.REMOVE, copy.getName()).setUnused(true), () -> {}).isEmpty()) {
            access.write(tx -> {
                if (unused.test(tx)) {
                    DataRecords.remove(tx, copy);
                }
                return true;
            });
        }
    }

    private SlotVolumes edit(VolumeSlot slot, Function<SlotEdits, SlotVolumes> change) {
        return access.write(tx -> change.apply(new SlotEdits(tx, slot)));
    }

    @Deactivate
    void stop() {
        loop.close();
        survey.close();
        overdue.close();
        threads.shutdownNow();
    }
}
