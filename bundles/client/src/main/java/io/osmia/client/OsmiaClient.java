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
import io.osmia.wire.swarmkit.ConfigSpec;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.SecretSpec;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumeSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A client of a cluster. Thread-safe.
 *
 * {@snippet :
 * try (OsmiaClient client = OsmiaClient.connect(Path.of("certificate-folder"))) {
 *     client.services().create(spec).awaitConverged(Duration.ofSeconds(30));
 * }
 * }
 *
 * Methods block, and throw {@link StatusRuntimeException} when a call fails. While the cluster elects a leader or the manager is
 * unreachable, the catalogs repeat their calls: see {@link #retryingFor}. For calls that have no method here, use
 * {@link #control()} or make a stub on {@link #channel()}; those are not repeated.
 */
public final class OsmiaClient implements AutoCloseable {

    /** The deadline of a call that has one answer. */
    public static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);

    /** How long a client that has connected itself repeats calls; an election takes a few seconds. */
    public static final Duration RETRY_TIME = Duration.ofMinutes(1);

    private static final Metadata.Key<String> READ = Metadata.Key.of("osmia-read", Metadata.ASCII_STRING_MARSHALLER);

    private final Channel channel;
    private final InstantSource clock;
    private final Consumer<Duration> sleep;
    private final Duration retryTime;
    private final Runnable disconnect;

    private OsmiaClient(Channel channel, InstantSource clock, Consumer<Duration> sleep, Duration retryTime,
            Runnable disconnect) {
        this.channel = channel;
        this.clock = clock;
        this.sleep = sleep;
        this.retryTime = retryTime;
        this.disconnect = disconnect;
    }

    /**
     * Connects to the cluster that has issued a certificate. The client uses one of the managers in the folder's file
     * {@code managers}, and changes to the next one when that fails.
     *
     * @param certificates a folder that {@code osmia cluster certificate} has written
     * @throws NotReachableException if the folder is unusable, or none of its managers answers and admits the certificate
     */
    public static OsmiaClient connect(Path certificates) {
        return open(connections -> connections.connectToCluster(certificates));
    }

    /**
     * Opens a connection to one manager, which {@link #close()} closes.
     *
     * @throws NotReachableException if no manager answers at the address, or the manager does not admit this user
     */
    public static OsmiaClient connect(ManagerAddress address) {
        return open(connections -> connections.connect(address));
    }

    private static OsmiaClient open(Function<Connections, Channel> connect) {
        Connections connections = new Connections();
        ClosedCheck closed = new ClosedCheck();
        try {
            return new OsmiaClient(
                    ClientInterceptors.intercept(connect.apply(connections), closed), InstantSource.system(),
                    OsmiaClient::park, RETRY_TIME,
                    () -> {
                        closed.close();
                        connections.close();
                    });
        } catch (NotReachableException e) {
            connections.close();
            throw e;
        }
    }

    /** A client on a channel that the caller owns: {@link #close()} leaves the channel open. It repeats no calls. */
    public static OsmiaClient over(Channel channel) {
        return new OsmiaClient(channel, InstantSource.system(), OsmiaClient::park, Duration.ZERO, () -> {});
    }

    /**
     * A client on the same connection that repeats a call for the given time, counted from its first failure, while there is no
     * leader or no manager answers. A repeated write takes effect once. The last failure is thrown; a write may then still have
     * been committed.
     *
     * @param time zero for no repetition
     */
    public OsmiaClient retryingFor(Duration time) {
        return new OsmiaClient(channel, clock, sleep, time, disconnect);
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
                clock, sleep, retryTime, disconnect);
    }

    /** A client on the same connection that measures and spends its waiting time with the given clock, as tests need it. */
    public OsmiaClient withClock(InstantSource clock, Consumer<Duration> sleep) {
        return new OsmiaClient(channel, clock, sleep, retryTime, disconnect);
    }

    /** {@return the channel, for stubs of other gRPC services} */
    public Channel channel() {
        return channel;
    }

    /** A stub of SwarmKit's control API. Its deadline, {@link #CALL_TIMEOUT}, starts now: take a new stub for each call. */
    public ControlGrpc.ControlBlockingStub control() {
        return ControlGrpc.newBlockingStub(channel).withDeadlineAfter(CALL_TIMEOUT);
    }

    ControlGrpc.ControlFutureStub futureControl() {
        return ControlGrpc.newFutureStub(channel).withDeadlineAfter(CALL_TIMEOUT);
    }

    /** {@return the services} */
    public ServiceCatalog services() {
        return new ServiceCatalog(this);
    }

    /** The tasks. The name of a task is {@code service.slot} or {@code service.node}, and stands for the current task there. */
    public Catalog<Task> tasks() {
        return new Catalog<>(this, client -> new TaskCatalog(client).calls());
    }

    /**
     * Lists tasks with their conditions. For a SwarmKit manager, the client estimates the conditions from further reads.
     *
     * @param filters as for {@code ListTasks}
     */
    public List<TaskWithCondition> tasksWithConditions(ListTasksRequest.Filters filters) {
        return retry(() -> new TaskCatalog(this).withConditions(filters));
    }

    /** {@return the calls that plan and deploy stacks} */
    public StackCatalog stacks() {
        return new StackCatalog(this);
    }

    /** {@return the deployments of stacks} */
    public DeploymentCatalog deployments() {
        return new DeploymentCatalog(this);
    }

    /** {@return the nodes} */
    public NodeCatalog nodes() {
        return new NodeCatalog(this);
    }

    /** {@return the networks} */
    public NetworkCatalog networks() {
        return new NetworkCatalog(this);
    }

    /** {@return the volumes} */
    public WritableCatalog<Volume, VolumeSpec> volumes() {
        return WritableCatalogs.volumes(this);
    }

    /** {@return the secrets, without their data} */
    public WritableCatalog<Secret, SecretSpec> secrets() {
        return WritableCatalogs.secrets(this);
    }

    /** {@return the configs} */
    public WritableCatalog<Config, ConfigSpec> configs() {
        return WritableCatalogs.configs(this);
    }

    /** {@return the cluster, as a catalog with one object} */
    public Catalog<Cluster> clusters() {
        return new Catalog<>(this, Catalogs::clusters);
    }

    /**
     * The objects of a kind that a program defines.
     *
     * @param kind a name of the program's choice, such as {@code example.website}
     * @throws IllegalArgumentException if the name is empty or that of a built-in kind
     */
    public ResourceCatalog resources(String kind) {
        return new ResourceCatalog(this, kind);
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

    /** Repeats any call as the catalogs repeat theirs; see {@link #retryingFor}. A repeated write may take effect twice. */
    public <T> T retry(Supplier<T> call) {
        return new Retries(this).run(call);
    }

    Duration retryTime() {
        return retryTime;
    }

    Instant now() {
        return clock.instant();
    }

    /** Every loop that waits calls this, so an interrupt or a cancelled gRPC context ends the loop. */
    public void sleep(Duration time) {
        sleep.accept(time);
        if (Thread.currentThread().isInterrupted() || Context.current().isCancelled()) {
            throw Status.CANCELLED.withDescription("the wait was interrupted").asRuntimeException();
        }
    }

    private static void park(Duration time) {
        LockSupport.parkNanos(time.toNanos());
    }

    /** Closes the connection, also for the clients that share it. */
    @Override
    public void close() {
        disconnect.run();
    }
}
