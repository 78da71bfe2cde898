package io.osmia.simulation;

import io.osmia.addon.git.RunningJobs;
import io.osmia.orchestrator.queries.ServiceView;
import io.osmia.store.Table;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.swarmkit.Service;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.StringJoiner;

/** Publishes commits and images, and submits them with the settings that git and automatic updates use. */
final class ShopReleases {
    private static final List<Release.Flaw> FLAWS = List.of(Release.Flaw.values());

    private final SimulatedCluster cluster;
    private final VersionOracle oracle;
    private final Chance chance;
    private int number;

    /** The newest commit and image that have not been submitted, by service. */
    private final SequencedMap<String, Release> commit = new LinkedHashMap<>();
    private final SequencedMap<String, Release> image = new LinkedHashMap<>();

    ShopReleases(SimulatedCluster cluster, VersionOracle oracle) {
        this.cluster = cluster;
        this.oracle = oracle;
        this.chance = cluster.chance();
    }

    /** Half of the commits have a flaw in one of their programs. */
    void pushCommit() {
        number++;
        List.of("migrate", "web", "worker")
                .forEach(service -> commit.put(service, new Release(Release.Flaw.GOOD, number)));
        if (chance.in(2)) {
            String service = chance.of(List.of("migrate", "web", "web", "worker", "worker"));
            commit.put(service,
                    new Release(service.equals("migrate") ? Release.Flaw.FAILING : chance.of(FLAWS), number));
        }
    }

    void pushImage() {
        image.clear();
        String service = chance.of(List.of("db", "pg"));
        boolean isBad = service.equals("pg") && chance.in(2);
        Release.Flaw flaw = chance
                .of(List.of(Release.Flaw.MISSING, Release.Flaw.BROKEN, Release.Flaw.UNHEALTHY, Release.Flaw.UNREADY));
        image.put(service, new Release(isBad ? flaw : Release.Flaw.GOOD, ++number));
    }

    boolean isIdle() {
        return commit.isEmpty() && image.isEmpty();
    }

    /** @param allMachinesRun images are only deployed to a complete service */
    void poll(boolean allMachinesRun) {
        if (!commit.isEmpty() && !isMigrating()) {
            submit("deploy atomic unattended; mail watch", commit);
        } else if (!image.isEmpty() && allMachinesRun
                && cluster.deployments().all().stream().allMatch(Deployment::hasEnded)) {
            submit("deploy atomic unattended back-up", image);
        }
    }

    private boolean isMigrating() {
        return cluster.view().get(Table.SERVICES, "migrate") instanceof Service job
                && RunningJobs.holdsBack(new ServiceView(cluster.view(), job, cluster.placement()).convergence(),
                        cluster.clock().now());
    }

    /** After a refusal, the next poll tries again. */
    private void submit(String settings, Map<String, Release> versions) {
        StringJoiner line = new StringJoiner("; ").add(settings);
        versions.forEach((service, release) -> line.add(service + " image=" + release + memory(service, release)));
        if (new Users(cluster).attempt(() -> cluster.deployments().submit(line.toString())).isEmpty()) {
            oracle.published(versions);
            versions.clear();
        }
    }

    private static String memory(String service, Release release) {
        if (release.flaw() == Release.Flaw.OVERSIZED) {
            return " memory=64g";
        }
        return service.equals("web") || service.equals("worker") ? " memory=1g" : "";
    }
}
