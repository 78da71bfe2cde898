package io.osmia.simulation;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A year of the {@link ShopStack}, judged by what its clients, its workloads and the receiver of alerts see. Every other week brings some
 * events within minutes. The quiet time between is skipped by setting the clock, so the nightly backups and jobs fall into those minutes.
 */
final class RandomYearRun extends SeededRun {
    private static final int EPISODES = 26;
    private static final int EPISODES_PER_KERNEL = 4;
    private static final Duration TICK = Duration.ofSeconds(2);
    /** Shortly before the default window for images. */
    private static final LocalTime NIGHT = LocalTime.of(3, 57);

    private static final Duration POLL = Duration.ofSeconds(30);
    private static final Duration LONGEST_EPISODE = Duration.ofHours(3);

    private final ShopWorkloads workloads = new ShopWorkloads(cluster);
    private final NodeTables tables = new NodeTables(cluster);
    private final SimulatedProblems problems = new SimulatedProblems(cluster, Duration.ofMinutes(30));
    private final ShopClients clients = new ShopClients(cluster, workloads, tables);
    private final ShopFiles files = new ShopFiles(cluster, workloads);
    private final OutageOracle outages = new OutageOracle(cluster);
    private final VersionOracle versions = new VersionOracle(cluster, workloads, outages);
    private final ShopCommit first = ShopCommit.first(chance.in(3));
    private final ShopReleases releases = new ShopReleases(cluster, versions, problems, first);
    private final YearCalendar calendar = new YearCalendar(cluster, workloads, clients, releases, outages, versions);
    private final SimulatedBackups backups = new SimulatedBackups(cluster, users);

    private final RebootNights reboots = new RebootNights(cluster, workloads, releases, outages, problems);
    private boolean isOpen;

    RandomYearRun(long seed) {
        super(seed);
    }

    @Override
    void play() {
        cluster.deployments().use(backups);
        cluster.deployments().enable();
        ShopStack.create(cluster, users, first);
        cluster.deployments().visit(ShopStack.service("web"), List.of("10", "crawlers=1"));
        clients.setLoad(260);
        tick();
        cluster.run(Duration.ofMinutes(3));
        isOpen = true;
        try (releases; reboots) {
            List<RebootNights.Case> nights = new ArrayList<>(List.of(RebootNights.Case.values()));
            for (int episode = 0; episode < EPISODES; episode++) {
                if (episode % EPISODES_PER_KERNEL == 0) {
                    reboot(nights.remove(chance.below(nights.size())));
                }
                step();
            }
        }
    }

    @Override
    void step() {
        boolean isNight = chance.in(3);
        if (isNight) {
            releases.pushImage();
        }
        skipTo(14, isNight ? NIGHT : LocalTime.NOON);
        for (int events = 2 + chance.below(4); events > 0; events--) {
            calendar.next();
            for (int polls = chance.below(10); polls > 0; polls--) {
                poll();
            }
        }
        settle();
        if (versions.lacksImage()) { // a commit or a fault may take up the window, but the next night is quiet
            skipTo(1, NIGHT.plusMinutes(3));
            settle();
        }
        versions.requireGoodVersions();
        outages.requireNoCriticalAlert();
    }

    private void reboot(RebootNights.Case tonight) {
        Runnable skip = () -> skipTo(1, RebootNights.OPENS);
        skip.run();
        reboots.play(tonight, skip);
        settle();
        versions.requireGoodVersions();
        outages.requireNoCriticalAlert();
    }

    private void skipTo(int days, LocalTime time) {
        ZonedDateTime now = cluster.clock().now().atZone(ZoneOffset.UTC);
        cluster.setClock(Duration.between(now, now.plusDays(days).with(time)));
    }

    private void settle() {
        Instant limit = cluster.now().plus(LONGEST_EPISODE);
        do {
            Rules.require(cluster.now().isBefore(limit), "each commit gets its turn", limit);
            poll();
        } while (!releases.isHeadFetched() || !calendar.isCalm()
                || !cluster.now().isAfter(versions.settledAt().plus(TICK)));
        files.requireAllRun();
    }

    private void poll() {
        releases.poll();
        cluster.run(POLL.plus(chance.millis(0, 2_000)));
        files.upload();
        if (clients.failures().isEmpty()) {
            clients.writeRow();
        }
    }

    private void tick() {
        cluster.after(TICK, this::tick);
        workloads.tick();
        if (workloads.electPrimary()) {
            outages.allow(OutageOracle.Cause.SWITCHOVER, "pg", YearCalendar.SWITCHOVER);
        }
        tables.tick();
        backups.tick();
        problems.takeAlerts().forEach(outages::received);
        versions.tick();
        if (isOpen) {
            files.checkCache(TICK);
            outages.check(clients.failures(), TICK);
        }
    }

    Map<OutageOracle.Cause, Long> secondsOfOutage() {
        return outages.secondsOfOutage();
    }
}
