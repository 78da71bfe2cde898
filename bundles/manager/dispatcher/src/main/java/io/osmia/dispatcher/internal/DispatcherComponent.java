package io.osmia.dispatcher.internal;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.osmia.model.Subnet;
import io.osmia.roles.Clock;
import io.osmia.roles.Credentials;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.roles.Membership;
import io.osmia.roles.NodeInstance;
import io.osmia.roles.Registration;
import io.osmia.secrets.SecretValues;
import io.osmia.settings.node.NodeSettings;
import io.osmia.store.Store;
import io.osmia.store.loop.StoreLoop;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The dispatcher on the leader: sessions of agents, their assignments and their reports. */
@Component(service = {BindableService.class, DispatcherComponent.class}, immediate = true)
public final class DispatcherComponent implements BindableService {

    private static final Logger LOG = LoggerFactory.getLogger(DispatcherComponent.class);

    private final Dispatching dispatching;
    private final DispatcherService service;
    private final StoreLoop loop;
    private final Registration members;
    private final CompletableFuture<Boolean> reset = new CompletableFuture<>();

    @Activate
    public DispatcherComponent(
            @Reference Leadership leadership,
            @Reference Store store,
            @Reference Clock clock,
            @Reference Ids ids,
            @Reference Membership membership,
            @Reference Credentials credentials,
            @Reference NodeSettings settings,
            @Reference SecretValues secrets) {
        Timing timing = Timing.DEFAULT;
        Executor writing = task -> Thread.ofVirtual().name("dispatcher-write").start(task);
        // Breaks the circular dependency between the writer and the loop.
        CompletableFuture<StoreLoop> made = new CompletableFuture<>();
        StatusWriter writer = new StatusWriter(
                store,
                leadership.term(),
                credentials.nodeId(),
                writing,
                message -> made.join().post(message),
                new Pace(timing.quiet(), timing.writesAtOnce()));
        dispatching = new Dispatching(
                store,
                ids,
                new SplittableRandom(),
                timing,
                credentials.clusterId(),
                new SessionMessages(credentials.clusterId(), membership),
                (secret, task, listener) -> secrets.watch(secret, task,
                        value -> made.join().post(() -> listener.accept(value))),
                writer,
                clock);
        // Service and loop need the same monotonic clock, because times from both are compared.
        Clock running = clock.running();
        loop = new StoreLoop("dispatcher", store, running, dispatching);
        made.complete(loop);
        service = new DispatcherService(dispatching, loop::post, running);
        members = membership.onChange(() -> {
            loop.post(dispatching::managersChanged);
            resolveHosts(membership);
        });
        dispatching.ownInstance(NodeInstance.of(settings.stateDir()).id());
        writer.afterwards(() -> reset.complete(true));
        loop.start();
        resolveHosts(membership);
    }

    /** Uses a thread of its own, because the loop must not wait for a name server. */
    private void resolveHosts(Membership membership) {
        Thread.ofVirtual().name("dispatcher-resolve").start(() -> membership.members().stream()
                .map(member -> NodeAddresses.host(member.address()))
                .filter(host -> Subnet.address(host).isEmpty())
                .forEach(this::resolve));
    }

    private void resolve(String host) {
        try {
            String address = InetAddress.getByName(host).getHostAddress();
            loop.post(() -> dispatching.resolved(host, address));
        } catch (UnknownHostException e) {
            LOG.warn("dispatcher: a manager advertises the unknown host {}; its node keeps its former address", host);
        }
    }

    @Override
    public ServerServiceDefinition bindService() {
        return service.bindService();
    }

    /** Runs the action on a thread of its own after the first write, which has made the nodes UNKNOWN. */
    void afterReset(Runnable action) {
        reset.thenRunAsync(action, task -> Thread.ofVirtual().name("dispatcher-reset").start(task));
    }

    /** The service for this leader's observations of the nodes; for the other components of this bundle. */
    BindableService evidence() {
        return new EvidenceService(dispatching, service);
    }

    @Deactivate
    public void stop() {
        members.close();
        service.stop();
        loop.close();
    }
}
