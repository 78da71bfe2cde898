package io.osmia.simulation;

import io.osmia.allocator.internal.Allocator;
import io.osmia.dispatcher.internal.Dispatching;
import io.osmia.dispatcher.internal.Pace;
import io.osmia.dispatcher.internal.SecretValues;
import io.osmia.dispatcher.internal.SessionMessages;
import io.osmia.dispatcher.internal.StatusWriter;
import io.osmia.dispatcher.internal.Timing;
import io.osmia.orchestrator.internal.ConstraintEnforcer;
import io.osmia.orchestrator.internal.GlobalOrchestrator;
import io.osmia.orchestrator.internal.JobOrchestrator;
import io.osmia.orchestrator.internal.ReplicatedOrchestrator;
import io.osmia.orchestrator.internal.RestartSupervisor;
import io.osmia.orchestrator.internal.TaskReaper;
import io.osmia.roles.Membership;
import io.osmia.roles.Registration;
import io.osmia.scheduler.internal.Scheduler;
import io.osmia.scheduler.internal.plugin.Attempts;
import io.osmia.store.Store;
import io.osmia.store.StoreException;
import io.osmia.store.Subscription;
import io.osmia.store.loop.Reactor;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Reconciliation;
import io.osmia.volumes.internal.VolumePlan;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The control loops of one leadership. Each sees the commits when it is its turn, and not before. */
final class Leader implements AutoCloseable {

    /** After so long a loop that failed begins anew. */
    private static final Duration BREATH = Duration.ofSeconds(1);

    private static final int CAPACITY = 1 << 16;

    private final SimulatedCluster cluster;
    private final long term;
    private final Store mortal;
    private final List<Loop> loops = new ArrayList<>();
    private final Dispatching dispatching;
    private final Loop dispatcher;
    private boolean alive = true;

    Leader(SimulatedCluster cluster, long term) {
        this.cluster = cluster;
        this.term = term;
        Store store = new MortalStore(cluster.store(), () -> alive && cluster.leaderDies());
        this.mortal = store;
        Placement placement = cluster.placement();
        add("allocator", store, new Allocator());
        add("replicated", store, new ReplicatedOrchestrator(
                cluster.ids(), placement::check, RestartSupervisor.OLD_TASK_TIMEOUT));
        add("global", store, new GlobalOrchestrator(
                cluster.ids(), placement::check, RestartSupervisor.OLD_TASK_TIMEOUT));
        add("enforcer", store, new ConstraintEnforcer(placement::check));
        add("reaper", store, new TaskReaper());
        add("scheduler", store, new Scheduler(placement::plugins, Attempts.DIRECT, cluster::now));
        Timing timing = Timing.DEFAULT;
        StatusWriter writer = new StatusWriter(
                store,
                term,
                "manager-" + term,
                write -> cluster.after(cluster.chance().millis(1, 5), () -> guard(write)),
                message -> tell(any -> message.run()),
                new Pace(timing.quiet(), timing.writesAtOnce()));
        dispatching = new Dispatching(
                store,
                cluster.ids(),
                cluster.chance().split(),
                timing,
                SimulatedCluster.ID,
                new SessionMessages(SimulatedCluster.ID, alone()),
                SecretValues.NONE,
                writer,
                cluster.clock());
        dispatcher = add("dispatcher", dispatching);
        if (cluster.hasJobs()) {
            runJobs();
        }
        if (cluster.hasVolumes()) {
            runVolumes();
        }
    }

    void runVolumes() {
        add("volume-plan", mortal, new VolumePlan());
        add("volume-work", mortal, cluster.storage().calls());
    }

    void runJobs() {
        add("jobs", mortal, new JobOrchestrator(
                cluster.ids(), cluster.placement()::check, RestartSupervisor.OLD_TASK_TIMEOUT));
    }

    private Membership alone() {
        Membership.Member self = new Membership.Member(term, "manager-" + term, "10.0.0.1:4242", "", true, true);
        return new Membership() {
            @Override
            public List<Member> members() {
                return List.of(self);
            }

            @Override
            public Registration onChange(Runnable listener) {
                return () -> {};
            }
        };
    }

    private void add(String name, Store store, Reconciler reconciler) {
        add(name, new Reconciliation(store, term, reconciler));
    }

    private Loop add(String name, Reactor reactor) {
        Loop loop = new Loop(name, reactor, cluster.store().subscribe(name, CAPACITY));
        loops.add(loop);
        return loop;
    }

    long term() {
        return term;
    }

    /** Has the dispatcher's loop do something. */
    void tell(Consumer<Dispatching> message) {
        if (alive) {
            guard(() -> message.accept(dispatching));
            dispatcher.touched = true;
        }
    }

    /** Whatever happens in it happens to this leader. */
    private void guard(Runnable part) {
        try {
            part.run();
        } catch (LeaderDies e) {
            if (alive) {
                cluster.leaderDied(this, String.valueOf(e.getMessage()));
            }
        }
    }

    /** Runs one of the loops that have something to do; false when none has. */
    boolean step() {
        List<Loop> due = new ArrayList<>();
        for (Loop loop : loops) {
            if (loop.due()) {
                due.add(loop);
            }
        }
        if (due.isEmpty()) {
            return false;
        }
        Loop next = cluster.chance().of(due);
        guard(next::run);
        return true;
    }

    /** When one of the loops wants to act without being told; null for never. */
    @Nullable
    Instant deadline() {
        Instant first = null;
        for (Loop loop : loops) {
            Instant next = loop.deadline();
            first = first == null || (next != null && next.isBefore(first)) ? next : first;
        }
        return first;
    }

    /** Ends it without a word to anybody. */
    @Override
    public void close() {
        alive = false;
        loops.forEach(loop -> loop.subscription.close());
    }

    private final class Loop {

        private final String name;
        private final Reactor reactor;
        private final Subscription subscription;
        private long seen;
        private boolean touched = true;
        private boolean begun;
        private @Nullable Instant again;

        /** What the reactor said when it had done its work; nothing else changes it. */
        private @Nullable Instant deadline;

        Loop(String name, Reactor reactor, Subscription subscription) {
            this.name = name;
            this.reactor = reactor;
            this.subscription = subscription;
            this.seen = subscription.start().version();
        }

        @Nullable
        Instant deadline() {
            return again != null ? again : deadline;
        }

        boolean due() {
            if (again == null && (touched || seen != cluster.view().version())) {
                return true;
            }
            Instant next = deadline();
            return next != null && !next.isAfter(cluster.now());
        }

        void run() {
            touched = false;
            try {
                if (again != null || !begun) {
                    reactor.start(begun ? cluster.store().view() : subscription.start(), cluster.now());
                    begun = true;
                    again = null;
                }
                deliver();
                reactor.tick(cluster.now());
                deadline = reactor.deadline();
            } catch (StoreException e) {
                again = cluster.now().plus(BREATH);
            } catch (RuntimeException e) {
                throw new BrokenRule("a loop never fails: " + name, e);
            }
        }

        private void deliver() {
            for (Subscription.Delivery next = poll(); next != null; next = poll()) {
                switch (next) {
                    case Subscription.Committed(var commit) -> {
                        seen = commit.version();
                        reactor.commit(commit, cluster.now());
                    }
                    case Subscription.Resync(var view) -> {
                        seen = view.version();
                        reactor.start(view, cluster.now());
                    }
                    case Subscription.Closed() -> {
                        return;
                    }
                }
            }
        }

        private Subscription.@Nullable Delivery poll() {
            try {
                return subscription.poll(Duration.ZERO);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
        }
    }
}
