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
import io.osmia.roles.Leadership;
import io.osmia.roles.Membership;
import io.osmia.roles.NodeOwner;
import io.osmia.roles.ReadBarrier;
import io.osmia.roles.WorkerRole;
import io.osmia.transport.Endpoints;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.util.tracker.ServiceTracker;

/** Derives the state of a node from its role services, and passes calls to the API that it has at the moment. */
final class NodeServices extends Channel implements NodeOwner {

    private static final Executor SOON =
            CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS, Thread::startVirtualThread);

    private final StateFeed feed;
    private volatile @Nullable Membership membership;
    // the following are guarded by this
    private String id = "";
    private boolean leads;
    private boolean registered;
    private boolean hasPlugins;
    /** Present while the node has a store. */
    private @Nullable ReadBarrier barrier;
    /** Whether that store has reached the leader's once, as a member of the raft group. */
    private boolean caughtUp;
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
        track(context, Membership.class, now -> membership = now.orElse(null));
        track(context, ReadBarrier.class, now -> {
            barrier = now.orElse(null);
            caughtUp = false;
            now.ifPresent(this::catchUpSoon);
        });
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

    private void catchUpSoon(ReadBarrier asked) {
        SOON.execute(() -> asked.linearizable().whenCompleteAsync((passed, failure) -> {
            boolean member = failure == null && isMember();
            update(() -> {
                if (barrier == asked) {
                    caughtUp = member;
                    if (!member) {
                        catchUpSoon(asked);
                    }
                }
            });
        }, Thread::startVirtualThread));
    }

    private boolean isMember() {
        Membership group = membership;
        String own = feed.state().id();
        return group != null && group.members().stream().anyMatch(member -> member.nodeId().equals(own));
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
        if (registered && hasPlugins && (barrier == null || caughtUp)) {
            feed.enter(Phase.READY, "");
        }
    }

    private Role role() {
        if (endpoints != null && caughtUp) {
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
        if (open != null) {
            return open.newCall(method, options);
        }
        // Clients repeat a call after UNAVAILABLE, which helps only during the start.
        Status status = feed.state().phase() == Phase.STARTING ? Status.UNAVAILABLE : Status.FAILED_PRECONDITION;
        return new RefusedCall<>(status.withDescription(whyNoApi()));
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
