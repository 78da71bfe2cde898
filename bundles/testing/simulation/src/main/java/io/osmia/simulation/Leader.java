package io.osmia.simulation;

import io.osmia.allocator.internal.Allocator;
import io.osmia.autoscaler.internal.Autoscaler;
import io.osmia.autoscaler.internal.Measurer;
import io.osmia.autoscaler.internal.MetricSources;
import io.osmia.containers.internal.tasks.ContainerSupervisor;
import io.osmia.csivolumes.internal.VolumePublisher;
import io.osmia.deployments.internal.DeploymentDriver;
import io.osmia.dispatcher.internal.Dispatching;
import io.osmia.dispatcher.internal.Pace;
import io.osmia.dispatcher.internal.SessionMessages;
import io.osmia.dispatcher.internal.StatusWriter;
import io.osmia.dispatcher.internal.Timing;
import io.osmia.localvolumes.internal.DataTracker;
import io.osmia.metric.load.ProcessorMetric;
import io.osmia.orchestrator.internal.enforcer.ConstraintEnforcer;
import io.osmia.orchestrator.internal.reaper.TaskReaper;
import io.osmia.orchestrator.internal.service.GlobalOrchestrator;
import io.osmia.orchestrator.internal.service.JobOrchestrator;
import io.osmia.orchestrator.internal.service.JobTimer;
import io.osmia.orchestrator.internal.service.ReplicatedOrchestrator;
import io.osmia.orchestrator.internal.task.PlacementCheck;
import io.osmia.pluginhost.Attempts;
import io.osmia.roles.Ids;
import io.osmia.roles.Membership;
import io.osmia.roles.Membership.Member;
import io.osmia.roles.Registration;
import io.osmia.scheduler.internal.LoadCache;
import io.osmia.scheduler.internal.Scheduler;
import io.osmia.secrets.SecretValues;
import io.osmia.store.Store;
import io.osmia.store.loop.LoopRunner;
import io.osmia.store.loop.Reactor;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Reconciliation;
import io.osmia.store.loop.SteppedLoop;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The control loops of one leadership. A loop sees new commits only when the simulation runs it. */
final class Leader implements AutoCloseable {

    private final SimulatedCluster cluster;
    private final long term;
    private final Store mortal;
    private final LoopRunner loops;
    private final Scheduler scheduler;
    private final Dispatching dispatching;
    private final SteppedLoop scheduling;
    private final SteppedLoop dispatcher;
    private @Nullable SteppedLoop autoscaler;
    private @Nullable DeploymentDriver driver;
    private @Nullable SteppedLoop deploying;
    private boolean alive = true;

    Leader(SimulatedCluster cluster, long term) {
        this.cluster = cluster;
        this.term = term;
        this.loops = new LoopRunner(cluster.store(), cluster.clock());
        Store store = new CrashingStore(cluster.store(), () -> alive && cluster.leaderDies());
        this.mortal = store;
        Placement placement = cluster.placement();
        add("allocator", store, new Allocator());
        addOrchestrator("replicated", ids -> new ReplicatedOrchestrator(ids, PlacementCheck.of(placement)));
        addOrchestrator("global", ids -> new GlobalOrchestrator(ids, placement::check));
        add("enforcer", store, new ConstraintEnforcer(placement::check));
        add("reaper", store, new TaskReaper());
        LoadCache loads = new LoadCache(cluster.load()::machines, cluster::now,
                work -> cluster.after(cluster.chance().millis(1000, 3000), work));
        scheduler = new Scheduler(placement::plugins, Attempts.DIRECT, cluster::now, loads.notifying(this::measured));
        scheduling = loops.addUnstarted("scheduler", new Reconciliation(store, term, scheduler));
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
        dispatcher = loops.addUnstarted("dispatcher", dispatching);
        if (cluster.hasJobs()) {
            runJobs();
        }
        if (cluster.hasSchedules()) {
            runSchedules();
        }
        if (cluster.hasAutoscaling()) {
            runAutoscaler();
        }
        if (cluster.hasVolumes()) {
            runVolumes();
        }
        if (cluster.hasLocalVolumes()) {
            runDataTracker();
        }
        if (cluster.hasContainers()) {
            runContainers();
        }
        if (cluster.deployments().isEnabled()) {
            runDeployments();
        }
    }

    void runDeployments() {
        driver = cluster.deployments().driver(mortal, term);
        deploying = loops.addUnstarted("deployments", driver);
    }

    /** Runs a call on the loop for deployments. The leader may die in it. */
    void call(Consumer<DeploymentDriver> call) {
        guard(() -> {
            Objects.requireNonNull(deploying).step();
            call.accept(Objects.requireNonNull(driver));
        });
    }

    /** Adds a loop that only one kind of run needs. */
    SteppedLoop run(String name, Reactor reactor) {
        return loops.addUnstarted(name, reactor);
    }

    void runDataTracker() {
        add("volume-homes", mortal, new DataTracker(term, (_, _) -> {},
                node -> cluster.machines().stream().filter(machine -> machine.id().equals(node))
                        .forEach(Machine::reportVolumes)));
    }

    private void measured() {
        scheduler.inputsChanged();
        scheduling.wake();
    }

    void runContainers() {
        add("containers", mortal, new ContainerSupervisor(cluster.ids()));
    }

    void runVolumes() {
        add("volume-plan", mortal, new VolumePublisher());
        add("volume-work", mortal, cluster.storage().calls());
    }

    void runJobs() {
        addOrchestrator("jobs", ids -> new JobOrchestrator(ids, cluster.placement()::check));
    }

    void runSchedules() {
        add("job-timer", mortal, new JobTimer(cluster.clock()));
    }

    void runAutoscaler() {
        MetricSources sources = new MetricSources(Attempts.DIRECT);
        sources.add(new ProcessorMetric(), org.osgi.framework.Version.emptyVersion, 1);
        Measurer measurer =
                new Measurer(cluster.load(), sources, work -> cluster.after(cluster.chance().millis(100, 700), () -> {
                    work.run();
                    Objects.requireNonNull(autoscaler).wake();
                }));
        autoscaler =
                loops.addUnstarted("autoscaler", new Reconciliation(mortal, term, new Autoscaler(measurer::measure)));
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

    private void addOrchestrator(String name, Function<Ids, Reconciler> orchestrator) {
        Reconciler running = orchestrator.apply(cluster.ids());
        AtomicLong count = new AtomicLong();
        Ids later = () -> "z%024d".formatted(count.incrementAndGet());
        add(name, mortal,
                cluster.rebuildsOrchestrators()
                        ? new RebuiltOrchestrator(running, () -> orchestrator.apply(later), cluster.clock())
                        : running);
    }

    private void add(String name, Store store, Reconciler reconciler) {
        loops.addUnstarted(name, new Reconciliation(store, term, reconciler));
    }

    long term() {
        return term;
    }

    /** Runs a message on the dispatcher's loop. */
    void tell(Consumer<Dispatching> message) {
        if (alive) {
            guard(() -> message.accept(dispatching));
            dispatcher.wake();
        }
    }

    /** Runs code of this leader, and handles a simulated crash in it. */
    private void guard(Runnable part) {
        try {
            part.run();
        } catch (LeaderCrash e) {
            if (alive) {
                cluster.leaderDied(this, String.valueOf(e.getMessage()));
            }
        }
    }

    /** Runs one of the loops that have something to do; false when none has. */
    boolean step() {
        List<SteppedLoop> due = loops.due();
        if (due.isEmpty()) {
            return false;
        }
        SteppedLoop next = cluster.chance().of(due);
        try {
            guard(next::step);
        } catch (RuntimeException e) {
            throw new BrokenRule("a loop never fails: " + next.name() + ": " + e.getMessage(), e);
        }
        return true;
    }

    /** The earliest timer of the loops; null if they have none. */
    @Nullable
    Instant deadline() {
        return loops.deadline().orElse(null);
    }

    /** Stops the leader without notifying the nodes. */
    @Override
    public void close() {
        alive = false;
        loops.stop();
    }
}
