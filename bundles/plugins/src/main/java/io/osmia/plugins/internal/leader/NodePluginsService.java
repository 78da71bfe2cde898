package io.osmia.plugins.internal.leader;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.transport.Caller;
import io.osmia.wire.osmia.NodePluginsGrpc;
import io.osmia.wire.osmia.PluginOrder;
import io.osmia.wire.osmia.PluginReport;
import io.osmia.wire.osmia.PluginRules;
import io.osmia.wire.osmia.ReadPluginRequest;
import io.osmia.wire.osmia.ReadPluginResponse;
import io.osmia.wire.osmia.RollOutProgress;
import io.osmia.wire.osmia.RollOutRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes orders on to the nodes that attend. Of a jar no more is held here than the piece that is on its way. */
final class NodePluginsService extends NodePluginsGrpc.NodePluginsImplBase implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NodePluginsService.class);

    private final Supplier<PluginRules> rules;
    private final Duration coming;
    private final long gathered;
    private final JarFinder jars = new JarFinder(this::attending);
    private final Rollouts rollouts;
    // guarded by this
    private final Map<String, ConnectedNode> nodes = new HashMap<>();
    private boolean closed;

    /**
     * @param rules what the cluster demands
     * @param wishes where changes of all nodes are stored
     * @param gathering how long nodes may take to come to a new leader
     * @param coming how long one that has just registered may take
     */
    NodePluginsService(Supplier<PluginRules> rules, DesiredPluginWriter wishes, Duration gathering, Duration coming) {
        this.rules = rules;
        this.rollouts = new Rollouts(this::find, wishes, jars);
        this.coming = coming;
        this.gathered = System.nanoTime() + gathering.toNanos();
    }

    /** Tells the nodes what the cluster demands, if they have heard otherwise. */
    void tellRules() {
        PluginRules now = rules.get();
        attending().forEach(node -> node.rules(now));
    }

    private synchronized List<ConnectedNode> attending() {
        return List.copyOf(nodes.values());
    }

    @Override
    public StreamObserver<PluginReport> attend(StreamObserver<PluginOrder> orders) {
        ConnectedNode node = new ConnectedNode(
                Caller.current().nodeId(), (ServerCallStreamObserver<PluginOrder>) orders);
        node.whenGone(() -> left(node));
        come(node);
        return new StreamObserver<>() {
            @Override
            public void onNext(PluginReport report) {
                node.reported(report);
            }

            @Override
            public void onError(Throwable gone) {
                left(node);
            }

            @Override
            public void onCompleted() {
                left(node);
                orders.onCompleted();
            }
        };
    }

    private void come(ConnectedNode node) {
        Optional<ConnectedNode> former;
        synchronized (this) {
            if (closed) {
                node.close(ConnectedNodes.leadershipLost());
                return;
            }
            former = Optional.ofNullable(nodes.put(node.id(), node));
            notifyAll();
        }
        LOG.debug("node {} takes orders about its plugins", node.id());
        former.ifPresent(before -> before.close(Status.ABORTED.withDescription("the node has called again")));
        node.rules(rules.get());
    }

    private void left(ConnectedNode node) {
        synchronized (this) {
            nodes.remove(node.id(), node);
        }
        node.gone();
    }

    @Override
    public StreamObserver<PluginOrder> order(StreamObserver<PluginReport> observer) {
        ServerCallStreamObserver<PluginReport> giver = (ServerCallStreamObserver<PluginReport>) observer;
        giver.disableAutoRequest();
        ForwardedOrder order = new ForwardedOrder(giver, this::find);
        giver.setOnCancelHandler(order::drop);
        giver.request(1);
        return order;
    }

    @Override
    public StreamObserver<RollOutRequest> rollOut(StreamObserver<RollOutProgress> observer) {
        return rollouts.begin(observer);
    }

    @Override
    public void readPlugin(ReadPluginRequest request, StreamObserver<ReadPluginResponse> response) {
        Thread.ofVirtual().name("plugin-jar").start(() -> {
            try {
                jars.read(request).ifPresentOrElse(piece -> {
                    response.onNext(piece);
                    response.onCompleted();
                }, () -> response.onError(Status.NOT_FOUND
                        .withDescription("no node has it any more; install it with --all once more")
                        .asException()));
            } catch (InterruptedException e) {
                response.onError(ConnectedNodes.leadershipLost().asException());
            }
        });
    }

    /** The node, if it attends, or does so in a moment; it knows then what the cluster demands. */
    private ConnectedNode find(String nodeId) throws StatusException {
        ConnectedNode found = await(nodeId);
        found.rules(rules.get());
        return found;
    }

    private synchronized ConnectedNode await(String nodeId) throws StatusException {
        long now = System.nanoTime();
        long end = Math.max(gathered - now, coming.toNanos()) + now;
        try {
            while (!closed && !nodes.containsKey(nodeId) && end - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (closed) {
            throw ConnectedNodes.leadershipLost().asException();
        }
        return Optional.ofNullable(nodes.get(nodeId))
                .orElseThrow(() -> ConnectedNode.away(nodeId).asException());
    }

    /** Nodes look for the next leader; orders that were not answered fail. */
    @Override
    public void close() {
        rollouts.close();
        List<ConnectedNode> last;
        synchronized (this) {
            closed = true;
            last = List.copyOf(nodes.values());
            nodes.clear();
            notifyAll();
        }
        last.forEach(node -> node.close(ConnectedNodes.leadershipLost()));
    }
}
