package io.osmia.listener;

import io.grpc.ServerInterceptor;
import io.grpc.inprocess.InProcessServerBuilder;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.osmia.listener.access.Authorization;
import io.osmia.listener.access.CallLimits;
import io.osmia.listener.access.Callers;
import io.osmia.listener.access.InProcessCallers;
import io.osmia.listener.access.OpenCalls;
import io.osmia.listener.access.Quotas;
import io.osmia.listener.access.SshCallers;
import io.osmia.listener.access.TaskViewers;
import io.osmia.listener.audit.AuditLog;
import io.osmia.listener.audit.AuditService;
import io.osmia.listener.audit.Auditing;
import io.osmia.listener.calls.AnswerFilter;
import io.osmia.listener.calls.UnaryCalls;
import io.osmia.listener.forwarding.Forwarding;
import io.osmia.listener.forwarding.LeaderFinder;
import io.osmia.listener.server.Addresses;
import io.osmia.listener.server.AddressesFile;
import io.osmia.listener.server.BindFailure;
import io.osmia.listener.server.EventLoops;
import io.osmia.listener.server.GrpcListener;
import io.osmia.listener.server.LocalSocket;
import io.osmia.listener.server.Negotiation;
import io.osmia.listener.server.Tls;
import io.osmia.listener.services.BuiltInServices;
import io.osmia.listener.services.HealthServices;
import io.osmia.listener.services.ListenerKind;
import io.osmia.listener.services.Services;
import io.osmia.roles.Clock;
import io.osmia.roles.Credentials;
import io.osmia.roles.Registration;
import io.osmia.roles.loops.RunningTime;
import io.osmia.settings.node.NodeSettings;
import io.osmia.store.Table;
import io.osmia.text.HostPort;
import io.osmia.transport.Handshakes;
import io.osmia.wire.NonNullable;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import static io.osmia.settings.node.NodeSetting.ADVERTISE_REMOTE_API;
import static io.osmia.settings.node.NodeSetting.LISTEN_CONTROL_API;
import static io.osmia.settings.node.NodeSetting.LISTEN_REMOTE_API;

/**
 * The listeners of a manager, from bind to close. Not thread-safe: one thread starts them, later one thread stops them.
 */
final class Listeners {

    private static final Logger LOG = LoggerFactory.getLogger(Listeners.class);
    private static final Duration GRACE = Duration.ofSeconds(2);

    /** Rule 8.8.5. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(10);

    private final NodeSettings settings;
    private final Credentials credentials;
    private final Services services;
    private final Callers callers;
    private final Authorization authorization;
    private final List<ServerInterceptor> interceptors;
    private final UnaryCalls unaryCalls = new UnaryCalls();
    private final OpenCalls openCalls = new OpenCalls();
    private final NodeArrivals arrivals;
    private final AuditLog audit;
    private final HealthServices.Standard health;
    private final LocalSocket socket;
    private final AddressesFile addresses;
    private final EventLoops loops = new EventLoops();
    private final LeaderFinder leaders;
    private final Handshakes handshakes = new Handshakes(LOG::warn);
    private final Duration grace;
    private @Nullable Registration renewals;
    private @Nullable GrpcListener remote;
    private @Nullable GrpcListener local;
    private final List<GrpcListener> inProcess = new ArrayList<>();
    private volatile String advertised = "";

    Listeners(NodeSettings settings, Credentials credentials, Services services, Clock clock) {
        this(settings, credentials, services, clock, GRACE);
    }

    /**
     * @param grace time for unary calls to finish when the listeners stop
     */
    Listeners(NodeSettings settings, Credentials credentials, Services services, Clock clock, Duration grace) {
        this.settings = settings;
        this.credentials = credentials;
        this.services = services;
        this.callers = new Callers(credentials, clock, () -> advertised);
        this.audit = new AuditLog(settings.stateDir(), credentials.nodeId(), clock);
        this.authorization = new Authorization(services, credentials.clusterId(), clock, openCalls);
        this.arrivals = new NodeArrivals(credentials.nodeId());
        this.interceptors = List.of(
                unaryCalls,
                new TaskViewers(),
                new Auditing(audit, services, authorization),
                new AnswerFilter(NonNullable::fill),
                authorization,
                new CallLimits(authorization::rank,
                        new Quotas(() -> services.store().map(store -> store.view().count(Table.NODES)).orElse(0))),
                arrivals);
        this.leaders = new LeaderFinder(services, settings, credentials.nodeId(), LONGEST_WAIT, RunningTime::nanos);
        this.health = new HealthServices.Standard(services);
        this.socket = new LocalSocket(settings.path(LISTEN_CONTROL_API));
        this.addresses = new AddressesFile(settings.stateDir());
        this.grace = grace;
    }

    /** Binds all listeners, or none. */
    BoundEndpoints start() throws IOException {
        try {
            InetSocketAddress address = bindRemote();
            advertised = Addresses.advertised(settings.get(ADVERTISE_REMOTE_API), address);
            BoundEndpoints bound = new BoundEndpoints(
                    advertised,
                    Addresses.self(address),
                    InProcessServerBuilder.generateName(),
                    callers, authorization,
                    loops.calls(),
                    audit, arrivals, leaders);
            renewals = credentials.onChange(leaders::renew);
            bindLocal();
            bindInProcess(bound);
            note(Addresses.format(address));
            LOG.info("remote API on {}, control API on {}", Addresses.format(address), socket);
            return bound;
        } catch (IOException e) {
            stop();
            throw e;
        }
    }

    /**
     * Writes the addresses file. A failure is only an error when port 0 was requested: otherwise nobody needs the file,
     * and a full disk must not keep the node from starting.
     */
    private void note(String remote) throws IOException {
        try {
            addresses.write(remote, socket.toString());
        } catch (IOException e) {
            LOG.warn("cannot write the file 'addresses' in the state directory; the node runs without that file: {}",
                    e.toString());
            addresses.remove();
        }
    }

    private InetSocketAddress bindRemote() throws IOException {
        InetSocketAddress wanted = Addresses.parse(settings.get(LISTEN_REMOTE_API));
        try {
            GrpcListener started = GrpcListener.start(
                    wanted,
                    NioServerSocketChannel.class,
                    Negotiation.remote(new Tls(credentials, ListenerKind.REMOTE)::context, handshakes),
                    loops,
                    handlers(ListenerKind.REMOTE),
                    callers.byCertificate(handshakes),
                    interceptors);
            remote = started;
            return (InetSocketAddress) started.addresses().getFirst();
        } catch (IOException e) {
            throw new BindFailure(
                    "the remote API cannot listen on " + settings.get(LISTEN_REMOTE_API) + ": " + reason(e)
                            + "; " + HostPort.remedy(reason(e)) + " with --listen-remote-api HOST:PORT",
                    e);
        }
    }

    private Handlers handlers(ListenerKind reach) {
        return new Handlers(
                reach,
                settings,
                services,
                new BuiltInServices(reach, services, health,
                        () -> new AuditService(audit, services, credentials.nodeId())),
                new Forwarding(reach, services, leaders));
    }

    private void bindInProcess(BoundEndpoints bound) throws IOException {
        List<ServerInterceptor> all = Stream.concat(Stream.of(new InProcessCallers()), interceptors.stream()).toList();
        for (ListenerKind reach : ListenerKind.values()) {
            inProcess.add(GrpcListener.start(bound.inProcess(reach), loops, handlers(reach), all));
        }
    }

    private void bindLocal() throws IOException {
        socket.prepare();
        try {
            local = GrpcListener.start(
                    socket.address(),
                    NioServerDomainSocketChannel.class,
                    Negotiation.local(new Tls(credentials, ListenerKind.LOCAL)::context),
                    loops,
                    handlers(ListenerKind.LOCAL),
                    callers.administrators(),
                    Stream.concat(Stream.of(new SshCallers(callers)), interceptors.stream()).toList());
            socket.restrict();
        } catch (IOException e) {
            throw new BindFailure("the control API cannot listen on " + socket + ": " + reason(e)
                    + "; give another path with --listen-control-api PATH", e);
        }
    }

    /** The message of the innermost cause, which is the operating system's; gRPC's own says little. */
    private static String reason(Throwable failure) {
        Throwable deepest = failure;
        while (!(deepest instanceof BindException) && deepest.getCause() != null) {
            deepest = deepest.getCause();
        }
        return String.valueOf(deepest.getMessage());
    }

    /** Stops everything: unary calls get their grace period, and no thread remains. */
    void stop() {
        try {
            long deadline = System.nanoTime() + grace.toNanos();
            health.close();
            if (renewals != null) {
                renewals.close();
            }
            leaders.close();
            for (GrpcListener listener : started()) {
                listener.beginStop();
            }
            unaryCalls.awaitNone(deadline);
            for (GrpcListener listener : started()) {
                listener.finishStop();
            }
            loops.stop();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            openCalls.close();
            audit.close();
            removeFiles();
        }
    }

    /** Number of connections whose handshake is not finished. */
    int unfinishedHandshakes() {
        return handshakes.count();
    }

    private List<GrpcListener> started() {
        return Stream.concat(Stream.of(remote, local), inProcess.stream())
                .filter(Objects::nonNull)
                .map(Objects::requireNonNull)
                .toList();
    }

    private void removeFiles() {
        try {
            socket.remove();
            addresses.remove();
        } catch (IOException e) {
            LOG.warn("cannot remove the control socket {} or the file 'addresses' in the state directory: {}",
                    socket, e.getMessage());
        }
    }
}
