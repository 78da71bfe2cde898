package io.osmia.client;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import io.osmia.client.connect.Connections;
import io.osmia.client.connect.ManagerAddress;
import io.osmia.client.connect.NotReachableException;
import io.osmia.wire.osmia.ReadLogsRequest;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.Volume;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * A client of one manager of a cluster. Thread-safe.
 *
 * {@snippet :
 * try (OsmiaClient client = OsmiaClient.connect(new ManagerAddress.Socket(socket, false))) {
 *     Service web = client.services().get("web");
 *     ConvergenceWait.Result result = client.waitFor(web).timeout(Duration.ofSeconds(30)).await();
 * }
 * }
 *
 * Methods block, and throw {@link StatusRuntimeException} when a call fails. For calls that have no method here, use
 * {@link #control()} or make a stub on {@link #channel()}.
 */
public final class OsmiaClient implements AutoCloseable {

    /** The deadline of a call that has one answer. */
    public static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);

    private static final Metadata.Key<String> READ = Metadata.Key.of("osmia-read", Metadata.ASCII_STRING_MARSHALLER);

    private final Channel channel;
    private final InstantSource clock;
    private final Consumer<Duration> sleep;
    private final Runnable disconnect;

    private OsmiaClient(Channel channel, InstantSource clock, Consumer<Duration> sleep, Runnable disconnect) {
        this.channel = channel;
        this.clock = clock;
        this.sleep = sleep;
        this.disconnect = disconnect;
    }

    /**
     * Opens a connection, which {@link #close()} closes.
     *
     * @throws NotReachableException if no manager answers at the address, or the manager does not admit this user
     */
    public static OsmiaClient connect(ManagerAddress address) {
        Connections connections = new Connections();
        try {
            return new OsmiaClient(
                    connections.connect(address), InstantSource.system(), OsmiaClient::park, connections::close);
        } catch (NotReachableException e) {
            connections.close();
            throw e;
        }
    }

    /** A client on a channel that the caller owns: {@link #close()} leaves the channel open. */
    public static OsmiaClient over(Channel channel) {
        return new OsmiaClient(channel, InstantSource.system(), OsmiaClient::park, () -> {});
    }

    /**
     * A client on the same connection whose reads see every write that any manager has acknowledged. Without this, a follower
     * answers from its own copy of the state, which may lag.
     */
    public OsmiaClient linearizable() {
        Metadata headers = new Metadata();
        headers.put(READ, "linearizable");
        return new OsmiaClient(
                ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers)),
                clock, sleep, disconnect);
    }

    /** A client on the same connection that measures and spends its waiting time with the given clock, as tests need it. */
    public OsmiaClient withClock(InstantSource clock, Consumer<Duration> sleep) {
        return new OsmiaClient(channel, clock, sleep, disconnect);
    }

    public Channel channel() {
        return channel;
    }

    /** A stub of SwarmKit's control API. Its deadline, {@link #CALL_TIMEOUT}, starts now: take a new stub for each call. */
    public ControlGrpc.ControlBlockingStub control() {
        return ControlGrpc.newBlockingStub(channel).withDeadlineAfter(CALL_TIMEOUT);
    }

    public Catalog<Service> services() {
        return Catalogs.services(this);
    }

    /** The name of a task is {@code service.slot} or {@code service.node}, and stands for the current task there. */
    public Catalog<Task> tasks() {
        return new TaskCatalog(this).catalog();
    }

    public Catalog<Node> nodes() {
        return Catalogs.nodes(this);
    }

    public Catalog<Network> networks() {
        return Catalogs.networks(this);
    }

    public Catalog<Volume> volumes() {
        return Catalogs.volumes(this);
    }

    public Catalog<Secret> secrets() {
        return Catalogs.secrets(this);
    }

    public Catalog<Config> configs() {
        return Catalogs.configs(this);
    }

    public Catalog<Cluster> clusters() {
        return Catalogs.clusters(this);
    }

    /** Prepares to wait until the service has converged, or the job has completed. */
    public ConvergenceWait waitFor(Service service) {
        return new ConvergenceWait(this, service);
    }

    /** Opens a watch, and reads the present state of the service into it. */
    public ConvergenceWatch watchConvergence(String serviceId) {
        return new ConvergenceWatch(this, serviceId);
    }

    /**
     * Passes the output of tasks to the listener, on the calling thread. Returns at the end of the output. When the request
     * follows the output, it goes on over restarts of tasks and changes of the leader, and returns once no task is left or the
     * listener wants no more lines.
     *
     * @param since earlier lines are left out; {@link Instant#EPOCH} for all lines
     */
    public void readLogs(ReadLogsRequest request, Instant since, LogListener listener) {
        LogQuery query = new LogQuery(this, request, since, listener);
        ClusterLogs cluster = new ClusterLogs(this, query);
        if (cluster.isAvailable()) {
            cluster.read();
        } else {
            new LocalLogs(this, query).read();
        }
    }

    Instant now() {
        return clock.instant();
    }

    /** Every loop that waits calls this, so an interrupt or a cancelled gRPC context ends the loop. */
    public void sleep(Duration time) {
        sleep.accept(time);
        if (Thread.currentThread().isInterrupted() || Context.current().isCancelled()) {
            throw Status.CANCELLED.withDescription("the waiting was interrupted").asRuntimeException();
        }
    }

    private static void park(Duration time) {
        LockSupport.parkNanos(time.toNanos());
    }

    @Override
    public void close() {
        disconnect.run();
    }
}
