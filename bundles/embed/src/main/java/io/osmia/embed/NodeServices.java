package io.osmia.embed;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.osmia.embed.NodeState.Phase;
import io.osmia.embed.NodeState.Role;
import io.osmia.embed.internal.RefusedCall;
import io.osmia.roles.Endpoints;
import io.osmia.roles.Leadership;
import io.osmia.roles.NodeOwner;
import io.osmia.roles.WorkerRole;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.util.tracker.ServiceTracker;

/** Derives the state of a node from its role services, and passes calls to the API that it has at the moment. */
final class NodeServices extends Channel implements NodeOwner {

    private final StateFeed feed;
    // the following are guarded by this
    private String id = "";
    private boolean leads;
    private boolean registered;
    private boolean hasPlugins;
    private @Nullable Endpoints endpoints;
    private @Nullable ManagedChannel channel;

    NodeServices(StateFeed feed) {
        this.feed = feed;
    }

    /** Call it before the bundles start. The framework's stop ends the tracking. */
    void attach(BundleContext context) {
        context.registerService(NodeOwner.class, this, null);
        track(context, WorkerRole.class, worker -> id = worker.map(WorkerRole::nodeId).orElse(""));
        track(context, Leadership.class, leadership -> leads = leadership.isPresent());
        track(context, Endpoints.class, this::serve);
    }

    /** A node has at most one service of each of these types at a time. */
    private <S> void track(BundleContext context, Class<S> type, Consumer<Optional<S>> change) {
        new ServiceTracker<S, S>(context, type, null) {
            @Override
            public S addingService(ServiceReference<S> reference) {
                S service = super.addingService(reference);
                update(() -> change.accept(Optional.ofNullable(service)));
                return service;
            }

            @Override
            public void removedService(ServiceReference<S> reference, S service) {
                update(() -> change.accept(Optional.empty()));
                super.removedService(reference, service);
            }
        }.open();
    }

    private void serve(Optional<Endpoints> now) {
        if (channel != null) {
            channel.shutdown();
        }
        channel = null;
        endpoints = now.orElse(null);
    }

    private synchronized void update(Runnable change) {
        change.run();
        feed.role(role(), id);
        if (registered && hasPlugins) {
            feed.enter(Phase.READY, "");
        }
    }

    private Role role() {
        if (endpoints != null) {
            return leads ? Role.LEADER : Role.MANAGER;
        }
        return id.isEmpty() ? Role.NONE : Role.WORKER;
    }

    @Override
    public void ready() {
        update(() -> registered = true);
    }

    @Override
    public void pluginsLoaded() {
        update(() -> hasPlugins = true);
    }

    @Override
    public void failed(String reason) {
        feed.enter(Phase.STOPPING, reason);
    }

    @Override
    public boolean isStopping() {
        return feed.state().phase() == Phase.STOPPING;
    }

    synchronized Optional<String> address() {
        return Optional.ofNullable(endpoints).map(Endpoints::remoteAddress);
    }

    private synchronized @Nullable ManagedChannel channel() {
        if (channel == null && endpoints != null) {
            channel = endpoints.openHere();
        }
        return channel;
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        ManagedChannel open = channel();
        return open == null
                ? new RefusedCall<>(Status.UNAVAILABLE.withDescription(whyNoApi()))
                : open.newCall(method, options);
    }

    /** Why the node accepts no calls at the moment. */
    String whyNoApi() {
        return switch (feed.state().phase()) {
            case STARTING -> "this node is still starting";
            case READY -> "this node is a worker, which accepts no commands; ask a manager";
            case STOPPING, ENDED -> "this node has stopped";
        };
    }

    @Override
    public String authority() {
        return "localhost";
    }
}
