package io.osmia.simulation;

import io.osmia.model.ServiceDefaults;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks that good versions get deployed and stay, and that bad ones go. It sees workloads and alerts, and nothing of the store. */
final class VersionOracle {
    /** With the default monitor period. */
    private static final Duration LONGEST_BAD = Duration.ofMinutes(15);

    /** An alert is sent when its problem has lasted this long. */
    private static final Duration ALERT_WAIT = Duration.ofMinutes(1);

    private final SimulatedCluster cluster;
    private final ShopWorkloads workloads;
    private final OutageOracle outages;

    /** By service, the newest version, if it and all versions of its commit are good. */
    private final SortedMap<String, Release> expected = new TreeMap<>();
    private final SortedMap<String, Release> expectedImages = new TreeMap<>();
    /** By "code name" of the alert that a bad version has to cause, when its deployment began. */
    private final SortedMap<String, Instant> awaitedAlerts = new TreeMap<>();
    /** The services that a late flaw has left without a task that answers. */
    private final Set<String> disabled = new TreeSet<>();
    private Instant lastPublished = Instant.EPOCH;
    /** By how much the monitor periods of the open deployments extend their deadlines (rule 3.18.4). */
    private Duration extension = Duration.ZERO;
    /** The last version that all workers have run. */
    private Release reached = Release.FIRST;
    private Instant blindUntil = Instant.EPOCH;
    private List<ShopWorkloads.Workload> database = List.of();

    VersionOracle(SimulatedCluster cluster, ShopWorkloads workloads, OutageOracle outages) {
        this.cluster = cluster;
        this.workloads = workloads;
        this.outages = outages;
    }

    /** @param problem the code of the alert if the commit fails */
    void commitFetched(ShopCommit commit, String problem) {
        Map<String, Release> versions = commit.releases();
        boolean isGood = versions.values().stream().allMatch(Release::isGood);
        deploymentBegins(isGood, problem + " " + Deployments.STACK);
        Duration beyondDefault = commit.monitor().minus(ServiceDefaults.MONITOR);
        extension = Collections.max(List.of(extension, beyondDefault.multipliedBy(2)));
        expected.clear();
        if (isGood && cluster.now().isAfter(blindUntil)) {
            expected.putAll(versions);
        }
    }

    void imagePushed(String service, Release release) {
        expectedImages.compute(service, (_, _) -> release.isGood() ? release : null);
    }

    void imagePulled(String service, Release release) {
        deploymentBegins(release.isGood(), "image-update-failed " + ShopStack.service(service));
    }

    private void deploymentBegins(boolean isGood, String alert) {
        if (cluster.now().isAfter(settledAt())) {
            extension = Duration.ZERO;
        }
        lastPublished = cluster.now();
        awaitedAlerts.compute(alert, (_, _) -> isGood ? null : lastPublished);
    }

    /** A fault that nobody can tell from a flaw may cost the versions of these minutes their deployment. */
    void mimicsFlaw(Duration time) {
        blindUntil = Collections.max(List.of(blindUntil, cluster.now().plus(time)));
        expected.clear();
    }

    void tick() {
        allowUpdateOfDatabase();
        requireNoStepBack();
        disabled.removeIf(service -> !workloads.answering(service).isEmpty());
        boolean isOverdue = cluster.now().plus(ALERT_WAIT).isAfter(settledAt());
        for (ShopWorkloads.Workload workload : workloads.all()) {
            if (!workload.release().isGood()) {
                Rules.require(!isOverdue, "a bad version is gone in time",
                        workload.service() + " " + workload.release());
                allowLateFlaw(workload);
            }
        }
        if (cluster.now().isAfter(settledAt())) {
            requireAlerts();
        }
    }

    /** An image is tried only after the backups of all members, which wait for a machine that is off. */
    private void requireAlerts() {
        boolean imagesWait = !cluster.machines().stream().allMatch(Machine::running);
        for (Map.Entry<String, Instant> alert : new TreeMap<>(awaitedAlerts).entrySet()) {
            if (!imagesWait || !alert.getKey().startsWith("image-")) {
                Rules.require(outages.wasTold(alert.getKey(), alert.getValue()),
                        "a bad version is reported in time", alert.getKey());
                awaitedAlerts.remove(alert.getKey());
            }
        }
    }

    /** The next commit would hide an undeserved rollback from {@link #requireGoodVersions}. */
    private void requireNoStepBack() {
        List<Release> versions =
                workloads.of("worker").stream().map(ShopWorkloads.Workload::release).distinct().toList();
        if (reached.equals(expected.get("worker"))) {
            Rules.require(versions.stream().allMatch(reached::equals), "a good version stays", versions);
        } else if (versions.size() == 1 && workloads.answering("worker").size() > 1) {
            reached = versions.getFirst();
        }
    }

    /** A single database is stopped for its new image. */
    private void allowUpdateOfDatabase() {
        List<ShopWorkloads.Workload> before = database;
        database = workloads.of("db");
        if (before.stream().anyMatch(old -> !database.contains(old)
                && !old.release().equals(expectedImages.getOrDefault("db", Release.FIRST)))) {
            outages.allow(OutageOracle.Cause.DATABASE_UPDATE, "db", YearCalendar.FAILOVER);
        }
    }

    /** A flaw that shows at the start must cost no request. It does not end the outage of an earlier version either. */
    private void allowLateFlaw(ShopWorkloads.Workload workload) {
        Release.Flaw flaw = workload.release().flaw();
        String service = workload.service();
        boolean isLate = (flaw == Release.Flaw.FAILING || flaw == Release.Flaw.STALLING) && !service.equals("migrate");
        if (isLate && workloads.answering(service).isEmpty()) {
            disabled.add(service);
        }
        if (isLate || disabled.contains(service)) {
            outages.allow(OutageOracle.Cause.BAD_VERSION, service, Duration.ofMinutes(1));
        }
    }

    /** When all verdicts have to stand, and to be told. */
    Instant settledAt() {
        return Collections.max(List.of(lastPublished, outages.calmSince())).plus(LONGEST_BAD).plus(extension)
                .plus(ALERT_WAIT);
    }

    boolean awaitsVerdict() {
        return !awaitedAlerts.isEmpty();
    }

    boolean lacksImage() {
        return !outdated(expectedImages).isEmpty();
    }

    void requireGoodVersions() {
        Rules.require(outdated(expected).isEmpty(), "a good commit gets deployed and stays", outdated(expected));
        Rules.require(!lacksImage(), "a good image gets deployed and stays", outdated(expectedImages));
        Rules.require(workloads.answering("pg").size() == 3, "all members of the database return",
                workloads.answering("pg").size());
    }

    private List<String> outdated(Map<String, Release> wanted) {
        return workloads.all().stream()
                .filter(one -> !one.release().equals(wanted.getOrDefault(one.service(), one.release())))
                .map(one -> one.service() + " runs " + one.release() + ", not " + wanted.get(one.service())).toList();
    }
}
