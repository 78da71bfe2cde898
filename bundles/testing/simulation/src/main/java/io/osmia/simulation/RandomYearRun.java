package io.osmia.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * A year of the {@link ShopStack}, judged by what its clients, its workloads and the receiver of alerts see. Every other week brings some
 * events within minutes. The quiet time between is skipped by setting the clock, so the nightly backups and jobs fall into those minutes.
 */
final class RandomYearRun extends SeededRun {
    private static final int EPISODES = 26;
    private static final Duration TICK = Duration.ofSeconds(2);
    private static final Duration POLL = Duration.ofSeconds(30);
    private static final Duration LONGEST_EPISODE = Duration.ofHours(3);

    private final ShopWorkloads workloads = new ShopWorkloads(cluster);
    private final ShopClients clients = new ShopClients(cluster, workloads);
    private final OutageOracle outages = new OutageOracle(cluster);
    private final VersionOracle versions = new VersionOracle(cluster, workloads, outages);
    private final ShopReleases releases = new ShopReleases(cluster, versions);
    private final YearCalendar calendar = new YearCalendar(cluster, workloads, clients, releases, outages, versions);
    private final SimulatedBackups backups = new SimulatedBackups(cluster, users, this::backupBegins);
    private final SimulatedProblems problems = new SimulatedProblems(cluster, Duration.ofMinutes(30));
    private boolean isOpen;

    RandomYearRun(long seed) {
        super(seed);
    }

    @Override
    void play() {
        cluster.deployments().use(backups);
        cluster.deployments().enable();
        ShopStack.create(cluster, users);
        clients.setLoad(260);
        tick();
        cluster.run(Duration.ofMinutes(3));
        isOpen = true;
        for (int episode = 0; episode < EPISODES; episode++) {
            step();
        }
    }

    @Override
    void step() {
        cluster.setClock(Duration.ofDays(14));
        for (int events = 2 + chance.below(4); events > 0; events--) {
            calendar.next();
            for (int polls = chance.below(10); polls > 0; polls--) {
                poll();
            }
        }
        Instant limit = cluster.now().plus(LONGEST_EPISODE);
        while (!releases.isIdle() || !calendar.allMachinesRun()
                || !cluster.now().isAfter(versions.settledAt().plus(TICK))) {
            Rules.require(cluster.now().isBefore(limit), "each commit and image gets its turn", limit);
            poll();
        }
        versions.requireGoodVersions();
        outages.requireNoCriticalAlert();
    }

    private void poll() {
        releases.poll(calendar.allMachinesRun());
        cluster.run(POLL.plus(chance.millis(0, 2_000)));
        if (clients.failure().isEmpty()) {
            clients.writeRow();
        }
    }

    private void tick() {
        cluster.after(TICK, this::tick);
        workloads.tick();
        backups.tick();
        problems.takeAlerts().forEach(outages::received);
        versions.tick();
        clients.failure().filter(_ -> isOpen).ifPresentOrElse(why -> outages.failed(why, TICK), outages::succeeded);
    }

    /** A single database is stopped for its backup. */
    private void backupBegins(String service) {
        if (service.equals("db")) {
            outages.allow(OutageOracle.Cause.BACKUP, YearCalendar.FAILOVER);
        }
    }

    Map<OutageOracle.Cause, Long> secondsOfOutage() {
        return outages.secondsOfOutage();
    }
}
