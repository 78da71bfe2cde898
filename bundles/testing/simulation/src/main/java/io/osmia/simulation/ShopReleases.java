package io.osmia.simulation;

import io.osmia.addon.images.ImagePasses;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Pushes commits and images, and gives the real add-ons their turns. The oracle learns only what the repository and the registry see. */
final class ShopReleases implements AutoCloseable {
    private static final int SECONDS_BETWEEN_CHECKS = 3600;

    private final SimulatedCluster cluster;
    private final VersionOracle oracle;
    private final SimulatedProblems problems;
    private final SimulatedRegistry registry;
    private final SimulatedApi api;
    private final Delivery delivery;
    private final SimulatedController images;
    private ImagePasses passes;
    private long term;
    private ShopCommit head;
    private boolean isHeadFetched = true;
    private int pushedImages;

    ShopReleases(SimulatedCluster cluster, VersionOracle oracle, SimulatedProblems problems, ShopCommit first) {
        this.head = first;
        this.cluster = cluster;
        this.oracle = oracle;
        this.problems = problems;
        registry = new SimulatedRegistry(oracle::imagePulled);
        api = new SimulatedApi(cluster, () -> LeaderServices.of(cluster, registry));
        delivery = cluster.chance().in(3) ? new Delivery.FromPipeline(api)
                : new Delivery.FromGit(new SimulatedController("git", api, problems), cluster.clock()::now);
        images = new SimulatedController("images", api, problems);
        passes = newPasses();
    }

    /** The skipped days count between two checks of a tag, so both clocks are the wall clock. */
    private ImagePasses newPasses() {
        return new ImagePasses(images, SECONDS_BETWEEN_CHECKS, cluster.clock()::now,
                () -> Duration.between(Instant.EPOCH, cluster.clock().now()).toNanos());
    }

    void pushCommit() {
        push(head.next(cluster.chance()));
    }

    void pushCommit(String key, Release.Flaw flaw) {
        push(head.next(key, flaw));
    }

    private void push(ShopCommit commit) {
        head = commit;
        isHeadFetched = false;
        cluster.history().add("push of %s", head.releases());
    }

    void pushImage() {
        Chance chance = cluster.chance();
        String key = chance.of(List.of("db", "pg"));
        Release.Flaw flaw = chance
                .of(List.of(Release.Flaw.MISSING, Release.Flaw.BROKEN, Release.Flaw.UNHEALTHY, Release.Flaw.UNREADY));
        Release release = new Release(key.equals("pg") && chance.in(2) ? flaw : Release.Flaw.GOOD, ++pushedImages);
        cluster.history().add("push of %s %s", key, release);
        registry.push(key, release);
        oracle.imagePushed(key, release);
    }

    boolean isHeadFetched() {
        return isHeadFetched;
    }

    void poll() {
        delivery.poll(head, () -> {
            isHeadFetched = true;
            oracle.commitFetched(head, delivery.problem());
        });
        if (term != cluster.term()) {
            term = cluster.term();
            passes = newPasses();
        }
        images.run(passes::next);
        rollBackDatabase();
    }

    /** The cluster does not downgrade a database, so a person does that when it asks. Only the images of pg have flaws. */
    private void rollBackDatabase() {
        if (problems.problems().stream().anyMatch(problem -> problem.getCode().equals("rollback-unsafe"))) {
            Users users = new Users(cluster);
            users.attempt(() -> users.rollBack(ShopStack.service("pg")));
        }
    }

    @Override
    public void close() {
        api.close();
    }
}
