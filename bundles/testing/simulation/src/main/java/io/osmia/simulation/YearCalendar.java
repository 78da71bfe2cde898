package io.osmia.simulation;

import io.osmia.simulation.OutageOracle.Cause;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;

/** The events of the simulated year. Each tells the oracle for how long the manual lets it fail requests, and of which services. */
final class YearCalendar {
    /** A node is DOWN after about 15 s, or 30 s under a new leader. Then tasks restart after 5 s, and pass their probes, in start order. */
    static final Duration FAILOVER = Duration.ofSeconds(75);

    /** A new primary has to pass its probe, and a leader has to tell the nodes. */
    static final Duration SWITCHOVER = Duration.ofSeconds(30);
    /** Autoscaling has to notice the load, and its new tasks have to get ready. */
    private static final Duration SCALING = Duration.ofSeconds(90);
    private static final Duration PROBE = Duration.ofSeconds(15);

    /** A loop ends after twice the time between two crashes, which is at most 5 minutes. Its alert follows within a minute. */
    private static final Duration CRASH_LOOP = Duration.ofMinutes(11);

    private final SimulatedCluster cluster;
    private final Users users;
    private final Chance chance;
    private final ShopWorkloads workloads;
    private final ShopClients clients;
    private final ShopReleases releases;
    private final OutageOracle outages;
    private final VersionOracle versions;
    private final BrokenMachines broken;
    private Instant lastCrash = Instant.EPOCH;

    YearCalendar(SimulatedCluster cluster, ShopWorkloads workloads, ShopClients clients, ShopReleases releases,
            OutageOracle outages,
            VersionOracle versions) {
        this.cluster = cluster;
        this.users = new Users(cluster);
        this.chance = cluster.chance();
        this.workloads = workloads;
        this.clients = clients;
        this.releases = releases;
        this.outages = outages;
        this.versions = versions;
        this.broken = new BrokenMachines(cluster, workloads, outages, versions);
    }

    void next() {
        switch (chance.below(27)) {
            case 0 -> wedgeServers();
            case 1 -> cluster.deployments().killLeaderAt(1 + chance.below(16));
            case 2, 3, 4 -> switchOff(chance.millis(10_000, 180_000));
            case 5 -> loseMachine();
            case 6, 7 -> cluster.leaderFails();
            case 8 -> crashMail();
            case 9 -> changeLoad();
            case 10 -> loseCache();
            case 11 -> scaleBesideWedgedWorker();
            case 12, 13 -> restartSlot();
            case 14 -> breakMachine(broken::turnReadOnly);
            case 15 -> breakMachine(broken::cutOffFromTasks);
            default -> releases.pushCommit();
        }
    }

    /** Whether all machines run, and the last crash is so long ago that a crash loop has to count as over. */
    boolean isCalm() {
        return allMachinesRun() && cluster.now().isAfter(lastCrash.plus(CRASH_LOOP));
    }

    private void crashMail() {
        lastCrash = cluster.now();
        workloads.of("mail").forEach(mail -> workloads.exit(mail, 1));
    }

    private boolean allMachinesRun() {
        return cluster.machines().stream().allMatch(Machine::running) && !broken.any();
    }

    /** A commit follows once the leader can know of the fault. */
    private void breakMachine(BiConsumer<Machine, Duration> fault) {
        if (allMachinesRun()) {
            Duration time = chance.millis(180_000, 480_000);
            lastCrash = cluster.now().plus(time);
            fault.accept(cluster.machine(chance.of(ShopStack.MACHINES)), time);
            cluster.after(FAILOVER, releases::pushCommit);
        }
    }

    /** A person may then give the remaining web servers more memory, and mistype the number. */
    private void loseMachine() {
        switchOff(Duration.ofMinutes(25));
        if (chance.in(3)) {
            releases.pushCommit("web", Release.Flaw.OVERSIZED);
        }
    }

    /** The guide promises to survive the loss of any one machine. */
    private void switchOff(Duration time) {
        if (!allMachinesRun()) {
            return;
        }
        Machine machine = cluster.machine(chance.of(ShopStack.MACHINES));
        cluster.history().add("machine %s is off for %s", machine.id(), time);
        outages.allow(Cause.MACHINE, ShopStack.touchedBy(machine), FAILOVER);
        boolean takesMajority = workloads.answering("pg").size() < 3;
        for (String database : ShopStack.withDataOn(machine)) {
            if (database.equals("db") || takesMajority) {
                outages.allow(Cause.MACHINE, database, time.plus(FAILOVER));
            }
        }
        // A verdict rests for a service that goes away during its deployment (rule 3.18.10). It also does for a commit that waits
        // behind that deployment, since the former version has then not shown that it runs without the service.
        cluster.after(FAILOVER, () -> {
            if (!machine.running() && machine.disk.has("uploads")
                    && (versions.awaitsVerdict() || !releases.isHeadFetched())) {
                outages.allow(Cause.MACHINE, "gallery", time.minus(FAILOVER));
            }
        });
        machine.killMachine();
        if (chance.in(3)) {
            cluster.leaderFails();
        }
        cluster.after(time, () -> {
            cluster.history().add("machine %s is back", machine.id());
            outages.disturb(); // updates that have waited for it begin only now
            machine.start();
        });
    }

    private void changeLoad() {
        outages.allow(Cause.LOAD, "web", SCALING);
        clients.setLoad(180 + chance.below(160));
    }

    private void loseCache() {
        Duration time = chance.millis(30_000, 480_000);
        cluster.history().add("the cache is down for %s", time);
        outages.allow(Cause.CACHE, "web", time.plus(PROBE));
        versions.mimicsFlaw(time);
        workloads.loseCache(time);
    }

    /** All web servers but one are stuck for some minutes. */
    private void wedgeServers() {
        List<ShopWorkloads.Workload> servers = workloads.answering("web");
        if (servers.size() < workloads.of("web").size()) {
            return;
        }
        Duration time = chance.millis(60_000, 480_000);
        cluster.history().add("web servers are stuck for %s", time);
        outages.allow(Cause.WEDGED_TASK, "web", time.plus(PROBE));
        versions.mimicsFlaw(time);
        servers.stream().skip(1).forEach(server -> workloads.wedge(server, time));
    }

    /** A person finds one of two workers stuck, and scales down for a minute. */
    private void scaleBesideWedgedWorker() {
        List<ShopWorkloads.Workload> workers = workloads.answering("worker");
        if (workers.size() != 2 || workloads.of("worker").size() != 2) {
            return;
        }
        cluster.history().add("a worker is stuck");
        outages.allow(Cause.WEDGED_TASK, "worker", PROBE);
        workloads.wedge(chance.of(workers), Duration.ofMinutes(1));
        cluster.after(PROBE, () -> users.set(ShopStack.service("worker"), "replicas=1"));
        cluster.after(Duration.ofMinutes(1), () -> users.set(ShopStack.service("worker"), "replicas=2"));
    }

    /** Any slot of a service that is no job. The restart must cost no request if the other slots can take them. */
    private void restartSlot() {
        ShopWorkloads.Workload chosen = chance
                .of(workloads.all().stream().filter(one -> !one.process().task().hasJobIteration()).toList());
        outages.disturb();
        if (!clients.canSpare(chosen.service(), chosen.slot())) {
            outages.allow(Cause.COMMAND, chosen.service(), FAILOVER);
        }
        if (workloads.isPrimary(chosen.slot())) {
            outages.allow(Cause.SWITCHOVER, "pg", SWITCHOVER);
        }
        users.attempt(() -> new DataCommands(cluster, users).run("restart " + chosen.slot()));
    }
}
