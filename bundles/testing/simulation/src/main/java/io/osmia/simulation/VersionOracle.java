package io.osmia.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks that good versions get deployed and stay, and that bad ones go. It sees workloads and alerts, and nothing of the store. */
final class VersionOracle {
    private static final Duration LONGEST_BAD = Duration.ofMinutes(15);

    /** An alert is sent when its problem has lasted this long. */
    private static final Duration ALERT_WAIT = Duration.ofMinutes(1);

    private final SimulatedCluster cluster;
    private final ShopWorkloads workloads;
    private final OutageOracle outages;

    /** By service, the newest version, if it and all versions of its commit are good. */
    private final SortedMap<String, Release> expected = new TreeMap<>();
    private Instant lastPublished = Instant.EPOCH;
    private Instant blindUntil = Instant.EPOCH;
    private boolean awaitsAlert;
    private int newestDatabase;

    VersionOracle(SimulatedCluster cluster, ShopWorkloads workloads, OutageOracle outages) {
        this.cluster = cluster;
        this.workloads = workloads;
        this.outages = outages;
    }

    /** @param versions of one commit or image, by service */
    void published(Map<String, Release> versions) {
        lastPublished = cluster.now();
        boolean isGood = versions.values().stream().allMatch(Release::isGood);
        awaitsAlert = !isGood;
        if (versions.get("db") instanceof Release database) {
            newestDatabase = database.number();
        }
        expected.keySet().removeAll(versions.keySet());
        if (isGood && cluster.now().isAfter(blindUntil)) {
            expected.putAll(versions);
        }
    }

    /** A fault that nobody can tell from a flaw may cost the versions of these minutes their deployment. */
    void mimicsFlaw(Duration time) {
        blindUntil = Collections.max(List.of(blindUntil, cluster.now().plus(time)));
        expected.clear();
    }

    void tick() {
        awaitsAlert &= !outages.hasAlert("deployment-failed shop");
        boolean isOverdue = cluster.now().plus(ALERT_WAIT).isAfter(settledAt());
        for (ShopWorkloads.Workload workload : workloads.all()) {
            if (!workload.release().isGood()) {
                Rules.require(!isOverdue, "a bad version is gone within 15 minutes",
                        workload.service() + " " + workload.release());
                allowLateFlaw(workload);
            } else if (workload.service().equals("db") && workload.release().number() < newestDatabase) {
                outages.allow(OutageOracle.Cause.DATABASE_UPDATE, YearCalendar.FAILOVER);
            }
        }
        Rules.require(!awaitsAlert || !cluster.now().isAfter(settledAt()),
                "a bad version is reported within 15 minutes", lastPublished);
    }

    /** A flaw that shows at the start must cost no request. */
    private void allowLateFlaw(ShopWorkloads.Workload workload) {
        Release.Flaw flaw = workload.release().flaw();
        if ((flaw == Release.Flaw.FAILING || flaw == Release.Flaw.STALLING) && !workload.service().equals("migrate")) {
            outages.allow(OutageOracle.Cause.BAD_VERSION, Duration.ofMinutes(1));
        }
    }

    /** When all verdicts have to stand, and to be told. */
    Instant settledAt() {
        return Collections.max(List.of(lastPublished, outages.calmSince())).plus(LONGEST_BAD).plus(ALERT_WAIT);
    }

    void requireGoodVersions() {
        expected.forEach((service, release) -> workloads.of(service)
                .forEach(workload -> Rules.require(workload.release().equals(release),
                        "a good version gets deployed and stays",
                        service + " runs " + workload.release() + ", not " + release)));
    }
}
