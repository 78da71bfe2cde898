package io.osmia.localdata.internal;

import io.grpc.BindableService;
import io.grpc.Context;
import io.osmia.api.notification.Problem;
import io.osmia.api.notification.ProblemReports;
import io.osmia.control.Refusal;
import io.osmia.control.UnaryService;
import io.osmia.control.calls.StoreAccess;
import io.osmia.localdata.SlotBackups;
import io.osmia.roles.loops.Ticker;
import io.osmia.scheduler.TaskObjections;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.VolumePolicy;
import io.osmia.store.BackupOrigin;
import io.osmia.store.By;
import io.osmia.store.DataMigration;
import io.osmia.store.DataNodes;
import io.osmia.store.DataRecord;
import io.osmia.store.DataSlots;
import io.osmia.store.DataUse;
import io.osmia.store.ReportedVolumes;
import io.osmia.store.Table;
import io.osmia.store.TeamScope;
import io.osmia.store.View;
import io.osmia.store.loop.Reconciliation;
import io.osmia.store.loop.StoreLoop;
import io.osmia.transport.ResticRepository;
import io.osmia.wire.osmia.ListSlotVolumesRequest;
import io.osmia.wire.osmia.ListSlotVolumesResponse;
import io.osmia.wire.osmia.ListVolumeBackupsResponse;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.osmia.LocalVolumesGrpc;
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
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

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
                (slot, duringCommand) -> JointRun.of(orders, beginBackup(List.of(slot), "")).backUp(false,
                        duringCommand));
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
        DataTracker tracker = new DataTracker(leadership, (view, slots) -> {
            problems.review(view, slots);
            timer.review(view, slots);
            changed.set(true);
        }, orders::tell);
        loop = new StoreLoop("volume-homes", access.store(), access.clock(),
                new Reconciliation(access.store(), access.term(), tracker)).start();
    }

    @Override
    public List<SlotVolumes> slots(String serviceId) {
        return list(ListSlotVolumesRequest.newBuilder().setServiceId(serviceId).build()).getSlotsList();
    }

    @Override
    public void begin(SlotVolumes slot) {
        backUp(SlotVolumesRequest.newBuilder().setServiceId(slot.getServiceId()).setSlot(slot.getSlot()).build());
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
                .forEach(slot -> answer.addSlots(VolumeSlot.of(slot).read(view)));
        if (all && !scope.limited()) {
            view.find(Table.NODES, By.ALL).stream().map(Node::getId).filter(node -> holdsData(view, node))
                    .forEach(answer::addNodeIdsWithData);
            answer.addAllData(DataRecord.allCopies(view));
        }
        return answer.build();
    }

    /** Whether the node has a copy that is not stale, or a further volume that is not known to be disposable. */
    private static boolean holdsData(View view, String nodeId) {
        Set<String> others = new HashSet<>();
        ReportedVolumes.REPORTS.get(view, nodeId).getVolumesList().forEach(volume -> others.add(volume.getName()));
        for (LocalData copy : DataRecord.copiesOn(view, nodeId)) {
            if (DataRecord.hasSlots(copy)) {
                return true;
            }
            if (copy.getState() == State.STALE && copy.getGivenUpBy().isEmpty()) {
                others.remove(copy.getName());
            }
        }
        for (Task task : view.find(Table.TASKS, By.node(nodeId))) {
            if (DataUse.policy(view, task.getServiceId()) == VolumePolicy.DISPOSABLE) {
                NamedVolumes.mounts(task, false).stream().filter(mount -> !mount.getReadonly())
                        .forEach(mount -> others.remove(mount.getSource()));
            }
        }
        return !others.isEmpty() || DataMigration.isPending(view);
    }

    private SlotVolumes move(SlotVolumesRequest request) {
        View view = access.view();
        VolumeSlot slot = slot(request);
        String home = slot.require(view).getNodeId();
        slot.refuseIf(view, home.isEmpty(), "has no volumes on any node yet");
        orders.requireUp(home);
        String target = home.equals(request.getNodeId()) ? home
                : new Targets(view, slot, objections).choose(request.getNodeId(), node -> !node.equals(home));
        return start(begin(Map.of(slot, target), Kind.MOVE, ""), run -> run.move(request.getOverwrite()));
    }

    private List<VolumeSlot> slots(SlotVolumesRequest request) {
        return request.getStack().isEmpty() ? List.of(slot(request))
                : VolumeSlot.ofStack(access.store().view(), access.view(), request.getStack());
    }

    private SlotVolumes restore(SlotVolumesRequest request) {
        View view = access.view();
        List<VolumeSlot> slots = slots(request);
        Map<VolumeSlot, String> targets = new LinkedHashMap<>();
        Map<String, String> targetByHome = new HashMap<>(); // slots that share volumes have to stay together
        for (VolumeSlot slot : slots) {
            String home = slot.require(view).getNodeId();
            boolean atHome = request.getNodeId().isEmpty() && !DataNodes.isAway(view, home)
                    && view.get(Table.NODES, home) instanceof Node node
                    && node.getStatus().getState() == NodeStatus.State.READY;
            String target = new Targets(view, slot, objections)
                    .choose(atHome ? home : targetByHome.getOrDefault(home, request.getNodeId()), _ -> true);
            targetByHome.put(home, target);
            targets.put(slot, target);
        }
        BackupRepository repository = orders.repository();
        List<String> names = slots.stream().map(slot -> slot.name(view)).toList();
        List<VolumeBackup> backups = request.getStack().isEmpty()
                ? List.of(repository.history().toRestore(names.getFirst(), slots.getFirst().read(view).getVolumesList(),
                        request.getBackupId()))
                : repository.history().runToRestore(names, request.getBackupId());
        return start(begin(targets, Kind.RESTORE, request.getStack()),
                run -> run.restore(backups, repository, request.getOverwrite()));
    }

    private SlotVolumes backUp(SlotVolumesRequest request) {
        List<VolumeSlot> slots = slots(request);
        for (VolumeSlot slot : slots) {
            if (!access.scope().owns(access.store().view(), Table.SERVICES, slot.serviceId())) {
                throw Refusal.notFound("service", slot.serviceId()).exception();
            }
        }
        return asCluster(
                () -> start(beginBackup(slots, request.getStack()), run -> run.backUp(request.getAccept(), () -> {})));
    }

    /** A team gets the backups of its present services. */
    private ListVolumeBackupsResponse listBackups() {
        View visible = access.view();
        boolean all = !access.scope().limited();
        return ListVolumeBackupsResponse.newBuilder()
                .addAllBackups(asCluster(() -> orders.repository().history().complete()).stream()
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

    private List<SlotVolumes> beginBackup(List<VolumeSlot> slots, String stack) {
        View view = access.view();
        Map<VolumeSlot, String> homes = new LinkedHashMap<>();
        for (VolumeSlot slot : slots) {
            slot.refuseIf(view, BackupOrigin.isRehearsal(view), "is not saved: " + ResticRepository.REHEARSAL);
            homes.put(slot, slot.require(view).getNodeId());
        }
        return begin(homes, Kind.BACKUP, stack);
    }

    /** Begins all operations or none. The numbers of a run have one length, since a restore takes the start of an id. */
    private List<SlotVolumes> begin(Map<VolumeSlot, String> targets, Kind kind, String stack) {
        String id = access.ids().next();
        return access.write(tx -> {
            List<SlotVolumes> begun = new ArrayList<>();
            targets.forEach((slot, target) -> {
                VolumeOperation.Builder operation =
                        VolumeOperation.newBuilder().setId(id).setKind(kind).setNodeId(target)
                                .setLeadership(leadership);
                if (!stack.isEmpty()) {
                    operation.setRunId(id).setId(String.format(Locale.ROOT, "%s.%03d", id, begun.size() + 1));
                }
                begun.add(new SlotEdits(tx, slot).begin(operation));
            });
            return begun;
        });
    }

    private SlotVolumes start(List<SlotVolumes> begun, Consumer<JointRun> steps) {
        threads.execute(() -> steps.accept(JointRun.of(orders, begun)));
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
