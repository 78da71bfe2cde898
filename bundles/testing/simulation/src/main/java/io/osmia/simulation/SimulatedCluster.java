package io.osmia.simulation;

import io.osmia.migrations.Migrations;
import io.osmia.roles.Ids;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.CountingIds;
import io.osmia.store.loop.VirtualClock;
import io.osmia.store.machine.ForkedStore;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A simulated cluster with one leader and its nodes. It runs on the caller's thread; the same seed and the same calls
 * give the same history. Not thread-safe.
 */
final class SimulatedCluster {

    static final String ID = "cluster";

    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");

    /** More steps than this at one instant count as an endless loop. */
    private static final int PATIENCE = 100_000;

    private final VirtualClock clock = new VirtualClock(START);
    private final Timeline timeline = new Timeline(clock);
    private final Chance chance;
    private final boolean rebuildsOrchestrators;
    private final ForkedStore store;
    private final Ids ids = new CountingIds();
    private final Placement placement = new Placement();
    private final SortedMap<String, Machine> machines = new TreeMap<>();
    private final History history = new History(timeline::now);
    private final Storage storage = new Storage(this);
    private final ImagePulls images = new ImagePulls();
    private final Load load = new Load(this);
    private final Deployments deployments = new Deployments(this);
    private final Rules rules;

    private @Nullable Leader leader;
    private long term;
    private Runnable onNewLeader = () -> {};
    private WorkloadListener workloadListener = WorkloadListener.NONE;
    private Faults faults = Faults.NONE;
    private boolean jobs;
    private boolean schedules;
    private boolean autoscaling;
    private boolean volumes;
    private boolean containers;
    private boolean localVolumes;

    SimulatedCluster(long seed) {
        this.rebuildsOrchestrators = seed % Long.getLong("osmia.rebuild.every", 8) == 0;
        this.chance = new Chance(seed);
        this.store = new ForkedStore(clock());
        store.update(0, tx -> tx.create(Table.CLUSTERS, cluster()));
        this.rules = new Rules(this);
        lead();
    }

    private static Cluster cluster() {
        Cluster.Builder cluster = Cluster.newBuilder().setId(ID);
        cluster.getSpecBuilder().getAnnotationsBuilder().setName("default");
        cluster.getSpecBuilder().getOrchestrationBuilder().setTaskHistoryRetentionLimit(Rules.HISTORY);
        return cluster.build();
    }

    Chance chance() {
        return chance;
    }

    ForkedStore store() {
        return store;
    }

    View view() {
        return store.view();
    }

    Ids ids() {
        return ids;
    }

    Placement placement() {
        return placement;
    }

    Rules rules() {
        return rules;
    }

    History history() {
        return history;
    }

    /** The monotonic time of the control loops. */
    Instant now() {
        return timeline.now();
    }

    /** The wall clock, which tests may set. */
    VirtualClock clock() {
        return clock;
    }

    /** Sets the managers' and nodes' time of day. */
    void setClock(Duration forward) {
        history.add("the clock is set by %s", forward);
        clock.shiftWallClock(forward);
    }

    void faults(Faults now) {
        faults = now;
    }

    void after(Duration time, Runnable what) {
        timeline.after(time, what);
    }

    void at(Instant time, Runnable what) {
        timeline.at(time, what);
    }

    Duration latency() {
        return chance.millis(0, faults.latencyMillis());
    }

    boolean messageIsLost() {
        return faults.lostOneIn() > 0 && chance.in(faults.lostOneIn());
    }

    boolean leaderDies() {
        return faults.deathOneIn() > 0 && chance.in(faults.deathOneIn());
    }

    // managers

    /** Null while there is no leader. */
    @Nullable
    Leader leader() {
        return leader;
    }

    long term() {
        return term;
    }

    private void lead() {
        term++;
        store.requireTerm(term);
        Migrations.apply(store, term);
        leader = new Leader(this, term);
        history.add("manager %d leads", term);
        onNewLeader.run();
    }

    void onNewLeader(Runnable action) {
        onNewLeader = action;
    }

    void leaderDied(Leader died, String when) {
        if (died != leader) {
            return;
        }
        history.add("manager %d dies %s", died.term(), when);
        died.close();
        leader = null;
        after(chance.millis(200, 8_000), this::lead);
    }

    void leaderFails() {
        if (leader != null) {
            leaderDied(leader, "as it was told to");
        }
    }

    /** Another manager takes over at once. */
    void changeLeader() {
        if (leader != null) {
            leader.close();
            lead();
        }
    }

    /**
     * Enables the loop for jobs. It is off by default: the next loop to run is chosen at random, so an additional loop
     * would change the histories of all seeds.
     */
    void haveJobs() {
        if (!jobs && leader != null) {
            leader.runJobs();
        }
        jobs = true;
    }

    /** See {@link RebuiltOrchestrator}. It is slow, so by default only each eighth seed does it. */
    boolean rebuildsOrchestrators() {
        return rebuildsOrchestrators;
    }

    boolean hasJobs() {
        return jobs;
    }

    /** Enables the loop for periodic jobs; see {@link #haveJobs}. */
    void haveSchedules() {
        if (!schedules && leader != null) {
            leader.runSchedules();
        }
        schedules = true;
    }

    boolean hasSchedules() {
        return schedules;
    }

    /** Enables the autoscaler; see {@link #haveJobs}. */
    void haveAutoscaling() {
        if (!autoscaling && leader != null) {
            leader.runAutoscaler();
        }
        autoscaling = true;
    }

    boolean hasAutoscaling() {
        return autoscaling;
    }

    Load load() {
        return load;
    }

    /** Enables the loops for volumes; see {@link #haveJobs}. */
    void haveVolumes() {
        if (!volumes && leader != null) {
            leader.runVolumes();
        }
        volumes = true;
    }

    boolean hasVolumes() {
        return volumes;
    }

    /** Enables the loop for containers; see {@link #haveJobs}. */
    void haveContainers() {
        if (!containers && leader != null) {
            leader.runContainers();
        }
        containers = true;
    }

    boolean hasContainers() {
        return containers;
    }

    void haveLocalVolumes() {
        if (!localVolumes && leader != null) {
            leader.runDataTracker();
        }
        localVolumes = true;
    }

    boolean hasLocalVolumes() {
        return localVolumes;
    }

    Deployments deployments() {
        return deployments;
    }

    Storage storage() {
        return storage;
    }

    // nodes

    ImagePulls images() {
        return images;
    }

    WorkloadListener workloadListener() {
        return workloadListener;
    }

    void setWorkloadListener(WorkloadListener listener) {
        workloadListener = listener;
    }

    /** The node with this name, created on first use. */
    Machine machine(String id) {
        return machines.computeIfAbsent(id, name -> new Machine(this, name));
    }

    void removeMachine(String id) {
        machine(id).killMachine();
        machines.remove(id);
    }

    /** The workloads that run on the machine; none for an unknown machine. */
    List<Task> workloads(String id) {
        Machine machine = machines.get(id);
        return machine == null ? List.of() : machine.workloads();
    }

    Collection<Machine> machines() {
        return machines.values();
    }

    // time

    /** Advances the time, and runs all events that become due. */
    void run(Duration time) {
        Instant until = now().plus(time);
        settle();
        for (Instant next = next(); next != null && !next.isAfter(until); next = next()) {
            boolean late = !next.isAfter(now());
            clock.advanceTo(next);
            if (!settle() && late) {
                throw new BrokenRule("a loop acts when its time has come: none does at " + next);
            }
        }
        clock.advanceTo(until);
    }

    private @Nullable Instant next() {
        Instant told = timeline.next();
        Instant due = leader == null ? null : leader.deadline();
        return told == null || (due != null && due.isBefore(told)) ? due : told;
    }

    /** Delivers the due messages and runs the due loops, in random order. Returns false when nothing was due. */
    private boolean settle() {
        int steps = 0;
        boolean more = true;
        while (more) {
            if (steps++ > PATIENCE) {
                throw new BrokenRule("everything comes to rest; the loops turn in circles at " + now());
            }
            boolean loopFirst = chance.in(2);
            more = loopFirst ? loop() || timeline.doNext() : timeline.doNext() || loop();
            rules.look();
        }
        return steps > 1;
    }

    private boolean loop() {
        return leader != null && leader.step();
    }

    /** The history of the run and the state of the nodes. */
    @Override
    public String toString() {
        return history + machines.values().stream().map(Machine::toString).collect(Collectors.joining("\n", "\n", ""));
    }
}
