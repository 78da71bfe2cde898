package io.osmia.localvolumes.internal;

import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.control.Refusal;
import io.osmia.control.RefusedException;
import io.osmia.control.calls.StoreAccess;
import io.osmia.model.NodeSoftware;
import io.osmia.restic.ResticRepository;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.settings.node.OptionalBundle;
import io.osmia.store.Store;
import io.osmia.store.StoreException;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.transport.NodeCall;
import io.osmia.transport.NodeCallRegistry;
import io.osmia.volumerecords.DataNodes;
import io.osmia.volumerecords.DataRecord;
import io.osmia.volumerecords.ReportedVolumes;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.NodeVolumeList;
import io.osmia.wire.osmia.VolumeBytes;
import io.osmia.wire.osmia.VolumeOrder;
import io.osmia.wire.osmia.VolumeOrder.Action;
import io.osmia.wire.osmia.VolumeOrdersGrpc;
import io.osmia.wire.osmia.VolumeReport;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code osmia.v1.VolumeOrders}, on the leader: stores the nodes' lists of volumes, and has nodes work on their files. */
@Component(service = {BindableService.class, VolumeNodes.class})
public final class VolumeNodes extends VolumeOrdersGrpc.VolumeOrdersImplBase {

    private static final Logger LOG = LoggerFactory.getLogger(VolumeNodes.class);

    /** How long an order waits for its node, which needs a moment to call a new leader. */
    private static final Duration CONNECTING = Duration.ofSeconds(20);

    /** For a copy it counts from the last byte. */
    private static final Duration LONGEST_ORDER = Duration.ofHours(12);
    private static final Duration CHECK = Duration.ofMillis(200);

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile ResticRepository.@Nullable Factory repositories;

    private final StoreAccess access;
    private final NodeCallRegistry<ConnectedNode> nodes = new NodeCallRegistry<>();
    private final Map<String, Pipe> pipes = new ConcurrentHashMap<>();

    @Activate
    public VolumeNodes(@Reference Leadership leadership, @Reference Store store, @Reference Clock clock,
            @Reference Ids ids) {
        access = new StoreAccess(store, leadership.term(), clock, ids);
    }

    StoreAccess access() {
        return access;
    }

    /** Runs the work with the cluster's rights. A deployer sees neither the repository's secret nor other teams' slots on a volume. */
    static <T> T asCluster(Supplier<T> work) {
        Context ofCaller = Context.ROOT.attach();
        try {
            return work.get();
        } finally {
            Context.ROOT.detach(ofCaller);
        }
    }

    BackupRepository repository() {
        if (repositories instanceof ResticRepository.Factory present) {
            return BackupRepository.of(access, present);
        }
        OptionalBundle backups = OptionalBundle.BACKUPS;
        throw new Refusal(Status.Code.FAILED_PRECONDITION, backups.refusal("a backup of volumes", "the leader"),
                RefusalCode.BUNDLE_MISSING.about(backups.toString())).exception();
    }

    @Override
    public StreamObserver<VolumeReport> attend(StreamObserver<VolumeOrder> orders) {
        ConnectedNode node = nodes.add(new ConnectedNode(orders));
        node.send(VolumeOrder.getDefaultInstance());
        return node;
    }

    @Override
    public StreamObserver<VolumeBytes> pipe(StreamObserver<VolumeBytes> call) {
        return Pipe.serve((ServerCallStreamObserver<VolumeBytes>) call, pipes);
    }

    static VolumeOrder.Builder order(Action action, String volume, String... arguments) {
        return VolumeOrder.newBuilder().setAction(action).setVolume(volume).addAllArguments(List.of(arguments));
    }

    /**
     * Waits for the output of an order. A failure is thrown as a refusal.
     *
     * @param check called often; cancels the order by throwing
     */
    String run(String nodeId, VolumeOrder.Builder order, Runnable check) {
        return run(connected(nodeId), order, check, new AtomicBoolean());
    }

    /** @param advanced setting it restarts the time limit */
    private String run(ConnectedNode node, VolumeOrder.Builder order, Runnable check, AtomicBoolean advanced) {
        String id = order.getId().isEmpty() ? access.ids().next() : order.getId();
        try {
            return await(node.nodeId(), node.begin(order.setId(id).build()), check, advanced);
        } finally {
            node.cancel(id);
        }
    }

    /** Sends the node its records and its idle volumes, without waiting. Each of its reports repeats that. */
    void tell(String nodeId) {
        nodes.await(nodeId, Duration.ZERO).ifPresent(ConnectedNode::tell);
    }

    /** One pass of a copy. Only the receiver knows whether it has all files. */
    void copy(String source, VolumeOrder.Builder send, String target, VolumeOrder.Builder receive, Runnable check,
            MoveProgress progress) {
        ConnectedNode sender = connected(source);
        String id = access.ids().next();
        AtomicBoolean advanced = new AtomicBoolean();
        Pipe pipe = new Pipe(source, target, bytes -> {
            advanced.set(true);
            progress.add(bytes);
        });
        pipes.put(id, pipe);
        try {
            CompletableFuture<VolumeReport> sent = sender.begin(send.setId(id).build());
            run(connected(target), receive.setId(id), () -> {
                check.run();
                requireUp(source);
                if (sent.isDone()) {
                    output(source, sent);
                }
            }, advanced);
        } catch (RefusedException e) {
            if (!isOutage(e)) {
                // The receiver can report the end of its input before the sender's call has ended here.
                run(sender, order(Action.PROBE, send.getVolume()).setEngine(send.getEngine()), check, advanced);
            }
            throw e;
        } finally {
            pipes.remove(id);
            pipe.close();
            sender.cancel(id);
        }
    }

    private ConnectedNode connected(String nodeId) {
        requireUp(nodeId);
        return nodes.await(nodeId, CONNECTING).orElseThrow(() -> outage(nodeId, "it does not answer"));
    }

    /** Whether the node is up and takes orders. After a reboot it can connect before its engine answers. */
    boolean isReady(String nodeId) {
        return !DataNodes.isDown(access.view(), nodeId)
                && nodes.of(nodeId).filter(node -> node.hasReported).isPresent();
    }

    void requireUp(String nodeId) {
        Node node = access.view().get(Table.NODES, nodeId);
        if (node == null || node.getStatus().getState() == NodeStatus.State.DOWN) {
            throw outage(nodeId, "it is down");
        }
        if (NodeSoftware.isStock(node)) {
            throw failure(nodeId, NodeSoftware.needsOsmia("copying a volume", node));
        }
    }

    private String await(String nodeId, CompletableFuture<VolumeReport> outcome, Runnable check,
            AtomicBoolean advanced) {
        long idleChecks = 0;
        while (idleChecks < LONGEST_ORDER.dividedBy(CHECK)) {
            try {
                outcome.get(CHECK.toMillis(), TimeUnit.MILLISECONDS);
                return output(nodeId, outcome);
            } catch (CancellationException | ExecutionException ended) {
                return output(nodeId, outcome);
            } catch (TimeoutException notYet) {
                requireUp(nodeId);
                check.run();
                idleChecks = advanced.getAndSet(false) ? 0 : idleChecks + 1;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw failure(nodeId, "the cluster's leader has changed");
            }
        }
        throw failure(nodeId, "a step has not ended within " + LONGEST_ORDER.toHours() + " hours");
    }

    private String output(String nodeId, CompletableFuture<VolumeReport> done) {
        if (done.isCancelled()) {
            throw outage(nodeId, "its connection has ended");
        }
        VolumeReport report = done.join();
        if (!report.getError().isEmpty()) {
            throw failure(nodeId, report.getError());
        }
        return report.getOutput();
    }

    private RefusedException failure(String nodeId, String why) {
        return Refusal.precondition(DataNodes.name(access.view(), nodeId) + ": " + why).exception();
    }

    private RefusedException outage(String nodeId, String why) {
        return failure(nodeId, why).refusal().because(RefusalCode.NO_SESSION, nodeId).exception();
    }

    /** Whether an order has failed because its node is down or has lost its connection. */
    static boolean isOutage(RefusedException failure) {
        return failure.refusal().reason().code() == RefusalCode.NO_SESSION;
    }

    @Deactivate
    void stop() {
        nodes.close(NodeCallRegistry.NOT_LEADING);
    }

    private final class ConnectedNode extends NodeCall<VolumeReport, VolumeOrder> {

        private final Map<String, CompletableFuture<VolumeReport>> open = new ConcurrentHashMap<>();
        private volatile boolean hasReported;
        /** Keeps the orders with records in the order of their views. */
        private final Object telling = new Object();

        ConnectedNode(StreamObserver<VolumeOrder> orders) {
            super(orders);
        }

        CompletableFuture<VolumeReport> begin(VolumeOrder order) {
            CompletableFuture<VolumeReport> outcome = new CompletableFuture<>();
            open.put(order.getId(), outcome);
            if (!send(order)) {
                ended(Status.CANCELLED);
            }
            return outcome;
        }

        void tell() {
            synchronized (telling) {
                View view = access.store().view();
                Collection<LocalData> records = ReportSync.toTell(view, nodeId());
                if (!records.isEmpty() || !ReportedVolumes.isBlank(ReportedVolumes.REPORTS.get(view, nodeId()))) {
                    send(order(Action.MARK, "").setId(access.ids().next()).addAllCopies(records)
                            .addAllHeldVolumes(new VolumeOwners(view).filledOn(nodeId())).build());
                }
            }
        }

        void cancel(String id) {
            if (open.remove(id) != null) {
                send(order(Action.CANCEL, "").setId(id).build());
            }
        }

        @Override
        public void onNext(VolumeReport report) {
            if (report.hasList()) {
                store(report.getList());
                hasReported = true;
                tell();
            } else if (open.remove(report.getOrderId()) instanceof CompletableFuture<VolumeReport> outcome) {
                outcome.complete(report);
            }
        }

        private void store(NodeVolumeList list) {
            try {
                View view = access.store().view();
                if (!ReportedVolumes.isBlank(list) || !DataRecord.copiesOn(view, nodeId()).isEmpty()
                        || !ReportedVolumes.isBlank(ReportedVolumes.REPORTS.get(view, nodeId()))) {
                    access.store().update(access.term(), tx -> {
                        new ReportSync(tx).report(nodeId(), list);
                        return true;
                    });
                }
            } catch (StoreException e) {
                LOG.info("the volumes of node {} could not be recorded; retrying at its next report: {}", nodeId(),
                        e.getMessage());
            }
        }

        @Override
        protected void ended(Status why) {
            open.values().forEach(outcome -> outcome.cancel(false));
        }
    }
}
