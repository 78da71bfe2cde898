package io.osmia.localvolumes.internal;

import io.grpc.BindableService;
import io.osmia.api.notification.Problem;
import io.osmia.api.notification.ProblemReports;
import io.osmia.control.Refusal;
import io.osmia.control.RefusedException;
import io.osmia.control.UnaryService;
import io.osmia.control.calls.StoreAccess;
import io.osmia.localvolumes.SlotBackups;
import io.osmia.restic.ResticRepository;
import io.osmia.roles.loops.Ticker;
import io.osmia.scheduler.TaskObjections;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.VolumePolicy;
import io.osmia.store.BackupOrigin;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Reconciliation;
import io.osmia.store.loop.StoreLoop;
import io.osmia.store.teams.TeamScope;
import io.osmia.volumerecords.Copy;
import io.osmia.volumerecords.DataNodes;
import io.osmia.volumerecords.DataRecord;
import io.osmia.volumerecords.DataSlots;
import io.osmia.volumerecords.DataUse;
import io.osmia.volumerecords.ImageVolumes;
import io.osmia.volumerecords.ReportedVolumes;
import io.osmia.wire.PolicyWarnings;
import io.osmia.wire.osmia.ListSlotVolumesRequest;
import io.osmia.wire.osmia.ListSlotVolumesResponse;
import io.osmia.wire.osmia.ListVolumeBackupsResponse;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.osmia.LocalVolumesGrpc;
import io.osmia.wire.osmia.SlotRequest;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.SlotVolumesRequest;
import io.osmia.wire.osmia.VolumeBackup;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.osmia.VolumeOperation.Kind;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import static io.osmia.localvolumes.internal.VolumeNodes.asCluster;

/** {@code osmia.v1.LocalVolumes} and the {@link DataTracker}, on the leader. */
@Component(service = {BindableService.class, SlotBackups.class}, immediate = true)
public final class LocalVolumeService extends UnaryService implements SlotBackups {

    private final VolumeNodes orders;
    private final StoreAccess access;
    private final TaskObjections objections;
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("local-volumes").factory());
    private final StoreLoop loop;
    private final Ticker survey;
    private final Ticker overdue;
    private final BackupQueue scheduled;
    /** The waits of the operations that have begun; the timer has those of backups that are only due. */
    private final GateWaits waits;
    /** By the id of the operation. */
    private final Map<String, MoveProgress> moves = new ConcurrentHashMap<>();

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
        serve(LocalVolumesGrpc.getRestartSlotMethod(),
                request -> control(request, slot -> slot.restart(request.getAllowUnavailable())));
        serve(LocalVolumesGrpc.getStopSlotMethod(),
                request -> control(request, slot -> slot.stop(request.getAllowUnavailable())));
        serve(LocalVolumesGrpc.getStartSlotMethod(), request -> control(request, SlotControl::start));
        SlotBackupProblems problems = new SlotBackupProblems();
        waits = new GateWaits(access.clock());
        scheduled = new BackupQueue(access.clock());
        BackupTimer timer = new BackupTimer(scheduled, threads, access.store()::view,
                (slots, duringCommand) -> new BackupSteps(JointRun.of(orders, waits, beginUnattendedBackup(slots)))
                        .carryOut(false,
                                duringCommand));
        overdue =
                new Ticker("overdue-backups", Duration.ofMinutes(1), () -> reports.report("overdue-backups", delays()));
        // A report before the first review would end the stored problems of backups.
        AtomicBoolean changed = new AtomicBoolean();
        survey = new Ticker("data-problems", Duration.ofSeconds(2), () -> {
            if (changed.getAndSet(false)) {
                List<Problem> all = new ArrayList<>(new DataProblems(access.store().view()).all());
                all.addAll(new KilledWriters(access.store().view()).all());
                all.addAll(problems.all());
                all.addAll(new SlotGaps(access.store().view()).all());
                reports.report("local-volumes", all);
            }
        });
        DataTracker tracker = new DataTracker(leadership, (view, slots) -> {
            problems.review(view, slots);
            timer.review(view, slots);
            changed.set(true);
        }, orders::tell);
        loop = new StoreLoop("volume-homes", access.store(), access.clock(),
                new Reconciliation(access.store(), access.term(), tracker)).start();
        resumeMoves(access.store().view());
    }

    private void resumeMoves(View view) {
        for (SlotVolumes busy : DataSlots.busy(view)) {
            if (MoveRun.isResumable(view, busy.getOperation())) {
                startMove(busy.toBuilder().setOperation(busy.getOperation().toBuilder().setLeadership(leadership))
                        .build(), true);
            }
        }
    }

    @Override
    public List<SlotVolumes> slots(String serviceId) {
        return list(ListSlotVolumesRequest.newBuilder().setServiceId(serviceId).build()).getSlotsList();
    }

    @Override
    public void begin(SlotVolumes slot) {
        start(beginUnattendedBackup(List.of(VolumeSlot.of(slot))),
                run -> new BackupSteps(run).carryOut(false, () -> {}));
    }

    @Override
    public Optional<String> veto(SlotVolumes slot) {
        return new OperationStops(access.store().view()).vetoOfUnattendedBackup(VolumeSlot.of(slot));
    }

    private List<Problem> delays() {
        View view = access.store().view();
        return Stream
                .of(SlotBackupProblems.overdue(view, scheduled.overdue()), scheduled.waits().problems(view),
                        waits.problems(view))
                .flatMap(List::stream).toList();
    }

    private SlotVolumes control(SlotRequest request, Consumer<SlotControl> change) {
        VolumeSlot slot = new VolumeSlot(request.getServiceId(), request.getSlot());
        if (access.view().get(Table.SERVICES, slot.serviceId()) == null) {
            throw Refusal.notFound("service", slot.serviceId()).exception();
        }
        requireOwn(slot);
        asCluster(() -> access.write(tx -> {
            change.accept(new SlotControl(tx, slot));
            return slot;
        }));
        return slot.read(access.store().view());
    }

    private void requireOwn(VolumeSlot slot) {
        if (!access.scope().owns(access.store().view(), Table.SERVICES, slot.serviceId())) {
            throw Refusal.notFound("service", slot.serviceId()).exception();
        }
    }

    private static VolumeSlot slot(SlotVolumesRequest request) {
        return new VolumeSlot(request.getServiceId(), request.getSlot());
    }

    private ListSlotVolumesResponse list(ListSlotVolumesRequest request) {
        View view = access.store().view();
        TeamScope scope = access.scope();
        boolean all = request.getServiceId().isEmpty();
        ListSlotVolumesResponse.Builder answer = ListSlotVolumesResponse.newBuilder();
        (all ? DataSlots.all(view) : DataSlots.ofService(view, request.getServiceId())).stream()
                .filter(slot -> slot.getSlot() != 0 && view.get(Table.SERVICES, slot.getServiceId()) != null)
                .filter(slot -> !scope.limited() || scope.owns(view, Table.SERVICES, slot.getServiceId()))
                .map(VolumeSlot::of)
                .forEach(slot -> answer.addSlots(describe(view, slot)));
        if (all && !scope.limited()) {
            view.find(Table.NODES, By.ALL).stream().map(Node::getId).filter(node -> holdsData(view, node))
                    .forEach(answer::addNodeIdsWithData);
            DataRecord.allCopies(view).forEach(copy -> answer.addData(copy.stored()));
            VolumeOwners owners = new VolumeOwners(view);
            view.find(Table.NODES, By.ALL).forEach(node -> answer.addAllVolumes(owners.on(node.getId())));
        }
        return answer.build();
    }

    private SlotVolumes.Builder describe(View view, VolumeSlot slot) {
        SlotVolumes.Builder described = slot.read(view).toBuilder()
                .setWaiting(waits.veto(slot).or(() -> scheduled.waits().veto(slot)).orElse(""));
        if (moves.get(described.getOperation().getId()) instanceof MoveProgress progress) {
            progress.describe(described);
        }
        return described;
    }

    /** Whether the node has a copy that is not stale, or a further volume that is not known to be disposable. */
    private static boolean holdsData(View view, String nodeId) {
        Set<String> others = new HashSet<>();
        ReportedVolumes.REPORTS.get(view, nodeId).getVolumesList().forEach(volume -> others.add(volume.getName()));
        ImageVolumes.on(view, nodeId).stream().filter(found -> !found.hasFiles())
                .forEach(found -> others.remove(found.volume().name()));
        for (Copy copy : DataRecord.copiesOn(view, nodeId)) {
            if (!copy.allSlots().isEmpty()) {
                return true;
            }
            if (copy.state() == State.STALE && copy.stored().getGivenUpBy().isEmpty()) {
                others.remove(copy.name());
            }
        }
        for (Task task : view.find(Table.TASKS, By.node(nodeId))) {
            if (DataUse.policy(view, task.getServiceId()) == VolumePolicy.DISPOSABLE) {
                NamedVolumes.mounts(task, false).stream().filter(mount -> !mount.getReadonly())
                        .forEach(mount -> others.remove(mount.getSource()));
            }
        }
        return !others.isEmpty();
    }

    private SlotVolumes move(SlotVolumesRequest request) {
        View view = access.view();
        VolumeSlot slot = slot(request);
        String home = slot.require(view).getNodeId();
        slot.refuseIf(view, home.isEmpty(), "has no volumes on any node yet");
        orders.requireUp(home);
        String target = home.equals(request.getNodeId()) ? home
                : new Targets(view, slot, objections).choose(request.getNodeId(), node -> !node.equals(home));
        VolumeOperation.Builder move = operation(Kind.MOVE, request).setNodeId(target)
                .setOverwrite(request.getOverwrite()).setResumableIn(BackupOrigin.of(view).name());
        SlotVolumes begun = begin(Map.of(slot, move), false).getFirst();
        startMove(begun, false);
        return begun;
    }

    private void startMove(SlotVolumes begun, boolean inherited) {
        MoveProgress progress = new MoveProgress(access.clock());
        moves.put(begun.getOperation().getId(), progress);
        threads.execute(() -> {
            try {
                new MoveRun(orders, waits, begun, progress).carryOut(inherited);
            } finally {
                moves.remove(begun.getOperation().getId());
            }
        });
    }

    private List<VolumeSlot> slots(SlotVolumesRequest request) {
        return request.getStack().isEmpty() ? List.of(slot(request))
                : VolumeSlot.ofStack(access.store().view(), access.view(), request.getStack());
    }

    private SlotVolumes restore(SlotVolumesRequest request) {
        if (Stream.of(request.getStack(), request.getSourceSlot(), request.getEmptyVolume())
                .filter(one -> !one.isEmpty()).count() > 1
                || !(request.getEmptyVolume().isEmpty() || request.getBackupId().isEmpty())) {
            throw Refusal
                    .precondition("--into and --empty each take one slot, such as db.1, and --empty takes no backup")
                    .exception();
        }
        View view = access.view();
        List<VolumeSlot> slots = slots(request);
        Map<VolumeSlot, VolumeOperation.Builder> restores = new LinkedHashMap<>();
        Map<String, String> targetByHome = new HashMap<>(); // slots that share volumes have to stay together
        for (VolumeSlot slot : slots) {
            String home = slot.require(view).getNodeId();
            boolean atHome = request.getNodeId().isEmpty() && !DataNodes.isAway(view, home)
                    && view.get(Table.NODES, home) instanceof Node node
                    && node.getStatus().getState() == NodeStatus.State.READY;
            String target = new Targets(view, slot, objections)
                    .choose(atHome ? home : targetByHome.getOrDefault(home, request.getNodeId()), _ -> true);
            targetByHome.put(home, target);
            restores.put(slot, operation(Kind.RESTORE, request).setNodeId(target));
        }
        if (!request.getEmptyVolume().isEmpty()) {
            return empty(restores, request);
        }
        BackupRepository repository = orders.repository();
        List<VolumeBackup> backups = new RestoreSources(view, repository.history()).of(slots, request);
        restores.forEach((slot, restore) -> {
            VolumeBackup backup = backups.get(slots.indexOf(slot));
            restore.setBackupTime(backup.getBegan()).setBackupId(backup.getId()).addAllInconsistentVolumes(
                    slot.read(view).getVolumesList().stream()
                            .filter(volume -> !backup.getConsistentOrDefault(volume, true)).toList());
        });
        return start(begin(restores, !request.getStack().isEmpty()),
                run -> run.restore(backups, repository, request.getOverwrite()));
    }

    private SlotVolumes empty(Map<VolumeSlot, VolumeOperation.Builder> restore, SlotVolumesRequest request) {
        List<String> volumes = slot(request).read(access.view()).getVolumesList();
        slot(request).refuseIf(access.view(), !volumes.contains(request.getEmptyVolume()),
                "does not write " + request.getEmptyVolume() + "; it has " + NamedVolumes.text(volumes));
        return start(begin(restore, false), run -> run.empty(request.getEmptyVolume(), request.getOverwrite()));
    }

    private SlotVolumes backUp(SlotVolumesRequest request) {
        List<VolumeSlot> slots = new ArrayList<>(slots(request));
        slots.forEach(this::requireOwn);
        View view = access.store().view();
        List<String> warnings = new ArrayList<>();
        for (VolumeSlot absent : VolumeSlot.absentMembers(view, slots)) {
            slots.remove(absent);
            warnings.add(absent.name(view) + " is not backed up, since it is stopped or its node is down");
        }
        SlotVolumes first = asCluster(() -> start(
                begin(backups(slots, operation(Kind.BACKUP, request)), !request.getStack().isEmpty()),
                run -> new BackupSteps(run).carryOut(request.getAccept(), () -> {})));
        warnings.forEach(PolicyWarnings::add);
        return first;
    }

    /** Lists the complete backups. A team only gets those of its present services. */
    private ListVolumeBackupsResponse listBackups() {
        View visible = access.view();
        boolean all = !access.scope().limited();
        return ListVolumeBackupsResponse.newBuilder()
                .addAllBackups(asCluster(() -> orders.repository().history().complete()).stream()
                        .filter(backup -> all || (!backup.getForeign()
                                && backup.getSlotsList().stream()
                                        .anyMatch(slot -> VolumeSlot.named(visible, slot).isPresent())))
                        .toList())
                .build();
    }

    private static VolumeOperation.Builder operation(Kind kind, SlotVolumesRequest request) {
        return VolumeOperation.newBuilder().setKind(kind).setAllowUnavailable(request.getAllowUnavailable());
    }

    private List<SlotVolumes> beginUnattendedBackup(List<VolumeSlot> slots) {
        VolumeOperation.Builder backup = VolumeOperation.newBuilder().setKind(Kind.BACKUP).setUnattended(true);
        return asCluster(() -> begin(backups(slots, backup), slots.size() > 1));
    }

    private Map<VolumeSlot, VolumeOperation.Builder> backups(List<VolumeSlot> slots, VolumeOperation.Builder backup) {
        View view = access.view();
        Map<VolumeSlot, VolumeOperation.Builder> backups = new LinkedHashMap<>();
        for (VolumeSlot slot : slots) {
            slot.refuseIf(view, BackupOrigin.isRehearsal(view), "is not backed up: " + ResticRepository.REHEARSAL);
            backups.put(slot, backup.clone().setNodeId(slot.require(view).getNodeId()));
        }
        return backups;
    }

    /** Begins all operations or none; an unattended one is left out if it is refused. The numbers of a run have one length, since a restore takes the start of an id. */
    private List<SlotVolumes> begin(Map<VolumeSlot, VolumeOperation.Builder> operations, boolean isRun) {
        String id = access.ids().next();
        return access.write(tx -> {
            List<SlotVolumes> begun = new ArrayList<>();
            AtomicInteger refused = new AtomicInteger();
            operations.forEach((slot, operation) -> {
                operation.setId(id).setLeadership(leadership);
                if (isRun) {
                    operation.setRunId(id).setId(String.format(Locale.ROOT, "%s.%03d", id, begun.size() + 1));
                }
                try {
                    begun.add(new SlotEdits(tx, slot).begin(operation));
                } catch (RefusedException e) {
                    if (!operation.getUnattended() || refused.incrementAndGet() == operations.size()) {
                        throw e;
                    }
                }
            });
            new OperationStops(tx).admit(begun);
            return begun;
        });
    }

    private SlotVolumes start(List<SlotVolumes> begun, Consumer<JointRun> steps) {
        threads.execute(() -> steps.accept(JointRun.of(orders, waits, begun)));
        return begun.getFirst();
    }

    private SlotVolumes goBack(VolumeSlot slot) {
        View view = access.view();
        SlotVolumes record = slot.require(view);
        if (record.getOperation().getStep() != Step.ENDED) {
            return access.write(tx -> new SlotEdits(tx, slot).end(record, "it was cancelled"));
        }
        new Targets(view, slot, objections).choose(SlotRelease.wayBack(view, slot), _ -> true);
        return access.write(tx -> new SlotRelease(tx, slot).goBack());
    }

    private SlotVolumes release(VolumeSlot slot, String nodeId) {
        if (nodeId.isEmpty()) {
            return access.write(tx -> new SlotRelease(tx, slot).release());
        }
        new Targets(access.view(), slot, objections).requireFit(nodeId);
        return access.write(tx -> new SlotRelease(tx, slot).release(nodeId));
    }

    private SlotVolumes discard(VolumeSlot slot) {
        return new StaleCopies(access, (node, order) -> orders.run(node, order, () -> {}), slot).discard();
    }

    @Deactivate
    void stop() {
        loop.close();
        survey.close();
        overdue.close();
        threads.shutdownNow();
    }
}
