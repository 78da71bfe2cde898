package io.osmia.listener.forwarding;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.osmia.listener.services.KnownService;
import io.osmia.listener.services.ListenerKind;
import io.osmia.listener.services.MissingBundles;
import io.osmia.listener.services.Services;
import io.osmia.roles.Channels;
import io.osmia.roles.Membership;
import io.osmia.roles.Membership.Member;
import io.osmia.settings.node.NodeSettings;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.swarmkit.DispatcherGrpc;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Finds the manager that answers calls for the leader, and waits while there is none (rule 8.8.5). */
public final class LeaderFinder implements AutoCloseable {

    static final String NO_LEADER = "The swarm does not have a leader. It's possible that too few managers are online."
            + " Make sure more than half of the managers are online.";

    /**
     * Start of the error that a manager returns when a call was forwarded to it although it does not lead. The call had
     * no effect.
     */
    static final String ONE_REDIRECT = "more than one redirect to leader from: ";

    private static final long LOOK_EVERY_MILLIS = 20;

    /** Limit for all waiting calls together: during an election each worker has one. */
    private static final int LOOKS_PER_MILLISECOND = 5;

    private final Services services;
    private final NodeSettings settings;
    private final String self;
    private final long longestNanos;
    private final LongSupplier nanoTime;
    private final LeaderChannel channel = new LeaderChannel();
    private final AtomicInteger waiting = new AtomicInteger();
    private volatile boolean closed;
    private final Object leaderlessLock = new Object();
    private @Nullable Long leaderlessSince; // guarded by leaderlessLock
    private @Nullable Runnable unsubscribe; // guarded by this
    private @Nullable Membership subscribed; // guarded by this

    /**
     * @param self this manager's node id
     * @param longest how long a call without a deadline waits. When the cluster has had no leader for longer than this,
     *     calls are refused at once
     */
    public LeaderFinder(Services services, NodeSettings settings, String self, Duration longest,
            LongSupplier nanoTime) {
        this.services = services;
        this.settings = settings;
        this.self = self;
        this.longestNanos = longest.toNanos();
        this.nanoTime = nanoTime;
    }

    /** The manager that answers a call. */
    public sealed interface Target {}

    /** This manager. */
    record Here(ServerMethodDefinition<?, ?> method) implements Target {}

    /** Another manager. */
    record There(Member leader, ManagedChannel channel) implements Target {

        <Q, A> ClientCall<Q, A> call(MethodDescriptor<Q, A> method, CallOptions options) {
            return channel.newCall(method, options);
        }
    }

    /** No manager; the call fails with this status. */
    public record Nobody(Status status) implements Target {}

    /** Whether this manager can reach others at all. */
    public boolean canForward() {
        return !closed && services.membership().isPresent() && services.channels().isPresent();
    }

    /** The remaining time that a call may wait; one object per call. */
    final class Patience {

        private final long end;
        private final @Nullable Deadline deadline = Context.current().getDeadline();

        private Patience() {
            end = nanoTime.getAsLong() + longestNanos;
        }

        private boolean ends() {
            boolean late = deadline == null ? nanoTime.getAsLong() - end > 0 : deadline.isExpired();
            return closed || late || Context.current().isCancelled();
        }
    }

    public Patience patience() {
        return new Patience();
    }

    /**
     * Waits for a manager that can answer. Blocks until the deadline of the current call, or for the longest time.
     *
     * @param redirects the managers that have forwarded the call already; if there are any, it is not forwarded again
     *     (rule 8.8.4)
     * @param unreachable a leader that could not be reached; it is tried again only after a pause
     */
    public Target await(
            ListenerKind reach,
            MethodDescriptor<?, ?> method,
            Optional<String> redirects,
            Optional<Unreachable> unreachable,
            Patience patience) {
        while (true) {
            Optional<Target> found = look(reach, method, redirects, unreachable);
            if (found.isPresent()) {
                return found.get();
            }
            if (patience.ends()) {
                return new Nobody(closed ? stopping() : exhausted(method, unreachable));
            }
            try {
                TimeUnit.MILLISECONDS
                        .sleep(Math.max(LOOK_EVERY_MILLIS, waiting.incrementAndGet() / LOOKS_PER_MILLISECOND));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return new Nobody(stopping());
            } finally {
                waiting.decrementAndGet();
            }
        }
    }

    /**
     * A leader that could not be reached.
     *
     * @param again nano time of the next attempt
     */
    record Unreachable(Member leader, String reason, long again) {}

    /** Rule 8.8.6: the same leader is tried again after half a second; a new leader at once. */
    Unreachable unreachable(Member leader, Status status) {
        return new Unreachable(
                leader,
                String.valueOf(status.getDescription()),
                nanoTime.getAsLong() + TimeUnit.MILLISECONDS.toNanos(500));
    }

    private Optional<Target> look(
            ListenerKind reach,
            MethodDescriptor<?, ?> method,
            Optional<String> redirects,
            Optional<Unreachable> unreachable) {
        Optional<ServerMethodDefinition<?, ?>> own = services.method(
                reach, String.valueOf(method.getServiceName()), method.getFullMethodName());
        if (own.isPresent()) {
            return Optional.of(new Here(own.get()));
        }
        Optional<Member> leader = leader();
        if (leader.isEmpty()) {
            return longLeaderless() ? nobody(Status.UNKNOWN.withDescription(NO_LEADER)) : Optional.empty();
        }
        if (leader.get().nodeId().equals(self)) {
            return absentForGood(method);
        }
        if (redirects.isPresent()) {
            return nobody(RefusalCode.SECOND_REDIRECT
                    .on(Status.RESOURCE_EXHAUSTED.withDescription(ONE_REDIRECT + redirects.get())));
        }
        boolean tooEarly = unreachable
                .filter(tried -> tried.leader().nodeId().equals(leader.get().nodeId()))
                .filter(tried -> nanoTime.getAsLong() - tried.again() < 0)
                .isPresent();
        return tooEarly ? Optional.empty() : there(leader.get(), method);
    }

    /**
     * When this manager leads: a method that this version does not implement, or whose bundle is missing, fails at once,
     * instead of waiting for a service.
     */
    private Optional<Target> absentForGood(MethodDescriptor<?, ?> method) {
        return KnownService.named(String.valueOf(method.getServiceName()))
                .map(known -> known.absent().apply(method))
                .filter(status -> status.getCode() == Status.Code.UNIMPLEMENTED)
                .or(() -> MissingBundles.refusal(method, settings))
                .flatMap(LeaderFinder::nobody);
    }

    private static Optional<Target> nobody(Status status) {
        return Optional.of(new Nobody(status));
    }

    private Optional<Target> there(Member leader, MethodDescriptor<?, ?> method) {
        Optional<Channels> channels = services.channels();
        if (channels.isEmpty() || leader.address().isEmpty()) {
            return Optional.empty();
        }
        ManagedChannel open = channel.to(leader.address(), channels.get());
        if (open == null) {
            return Optional.empty();
        }
        if (open.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            channel.shortenBackoff();
        }
        // A refusal would cost the agent its connection, just before the next leader is elected.
        boolean waits = method.getFullMethodName().equals(DispatcherGrpc.getSessionMethod().getFullMethodName())
                && open.getState(true) != ConnectivityState.READY;
        return waits ? Optional.empty() : Optional.of(new There(leader, open));
    }

    /** The leader as raft knows it at this moment. */
    private Optional<Member> leader() {
        subscribe();
        Optional<Member> leader = services.membership().flatMap(Membership::leader);
        note(leader.isPresent());
        return leader;
    }

    private void note(boolean led) {
        synchronized (leaderlessLock) {
            if (led) {
                leaderlessSince = null;
            } else if (leaderlessSince == null) {
                leaderlessSince = nanoTime.getAsLong();
            }
        }
    }

    private boolean longLeaderless() {
        synchronized (leaderlessLock) {
            Long since = leaderlessSince;
            return since != null && nanoTime.getAsLong() - since > longestNanos;
        }
    }

    /**
     * Subscribes to changes of the leader. Thus the time without a leader is measured even when there are no calls, and
     * connections to former leaders are closed.
     */
    private synchronized void subscribe() {
        Membership present = closed ? null : services.membership().orElse(null);
        if (present != subscribed) {
            unsubscribe();
            subscribed = present;
            if (present != null) {
                unsubscribe = present.onChange(this::changed)::close;
            }
        }
    }

    private void changed() {
        Optional<Member> leader = services.membership().flatMap(Membership::leader);
        note(leader.isPresent());
        leader.ifPresent(member -> channel.leads(member.nodeId().equals(self) ? "" : member.address()));
    }

    /** Called when this manager's certificate has changed. */
    public void renew() {
        channel.renew();
    }

    /** Ends the calls in progress too: otherwise a stream would hang on a dead connection while heartbeats pass on the new one. */
    public void reconnect() {
        channel.leads("");
    }

    private synchronized void unsubscribe() {
        Runnable former = unsubscribe;
        unsubscribe = null;
        subscribed = null;
        if (former != null) {
            former.run();
        }
    }

    private static Status stopping() {
        return Status.UNAVAILABLE.withDescription("this manager is stopping; nothing was done, ask another one");
    }

    private Status exhausted(MethodDescriptor<?, ?> method, Optional<Unreachable> unreachable) {
        String name = KnownService.shortName(method);
        if (unreachable.isPresent()) {
            Member leader = unreachable.get().leader();
            return Status.UNAVAILABLE.withDescription("failed to get connection to leader: node " + leader.nodeId()
                    + " at " + leader.address() + ": " + unreachable.get().reason() + "; " + name
                    + " was not carried out, try again");
        }
        return leader().isEmpty()
                ? Status.UNKNOWN.withDescription(NO_LEADER)
                : KnownService.named(String.valueOf(method.getServiceName()))
                        .map(known -> known.absent().apply(method))
                        .orElseGet(() -> Status.UNAVAILABLE.withDescription(name + " found no leader, try again"));
    }

    @Override
    public void close() {
        closed = true;
        unsubscribe();
        channel.close();
    }
}
