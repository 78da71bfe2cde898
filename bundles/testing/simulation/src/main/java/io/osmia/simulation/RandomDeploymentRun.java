package io.osmia.simulation;

import io.osmia.deployments.internal.DeploymentRecords;
import io.osmia.store.By;
import io.osmia.store.Subscription;
import io.osmia.store.Table;
import io.osmia.wire.osmia.DeployedService;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.Deployment.State;
import io.osmia.wire.osmia.StoredDeployment;
import io.osmia.wire.swarmkit.Resource;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/** Good and bad deployments of a database, a migration and web servers, under random failures and changes by hand (rule 3.18). */
final class RandomDeploymentRun extends SeededRun {

    private static final Duration LONGEST = Duration.ofHours(2);

    private final Deployments deployments = cluster.deployments();
    private final Subscription commits = cluster.store().subscribe("verdicts", 1 << 20);
    /** The ids of the deployments whose end was checked. */
    private final Set<String> ended = new HashSet<>();
    /** The images of a deployment end with its id. */
    private int version;

    RandomDeploymentRun(long seed) {
        super(seed);
    }

    @Override
    void play() {
        FaultInjector.NODES.forEach(users::join);
        cluster.run(Duration.ofSeconds(3));
        users.create("db", "stack=shop", "local-volume=data", "volume-policy=stay", "observe=90s", "deadline=3m",
                failureAction());
        users.create("migrate", "stack=shop", "image=finishing", "completions=1", "depends-on=db", "restart=on-failure",
                "deadline=3m");
        users.create("web", "stack=shop", "replicas=3", "depends-on=migrate", "observe=90s", "deadline=3m",
                failureAction(),
                oneOf("order=stop-first", "order=start-first", "canary=1", "blue-green"));
        cluster.run(Duration.ofMinutes(1));

        injector.begin();
        deploy();
        steps(8 + chance.below(12), 2, Duration.ofMinutes(3));
        injector.heal();
        injector.activateNodes();
        awaitVerdicts();

        deployments.submit(
                "deploy atomic unattended; db image=steady-%1$d; migrate image=finishing-%1$d; web image=steady-%1$d"
                        .formatted(++version));
        awaitVerdicts();
        Rules.require(deployments.all().getLast().getState() == State.SUCCEEDED, "a good deployment succeeds",
                deployments.lines());
        Rules.require(cluster.view().find(Table.RESOURCES, new By.Kind("osmia.deployment-writes")).isEmpty(),
                "no write outlives its deployment", "");
        checkVerdicts();
    }

    private String failureAction() {
        return "on-failure=" + oneOf("pause", "rollback", "continue");
    }

    @Override
    void step() {
        switch (chance.below(20)) {
            case 0, 1, 2, 3, 4, 5, 6 -> deploy();
            case 7, 8 -> users.attempt(() -> users.promote("web"));
            case 9 -> users.attempt(() -> users.rollBack(oneOf("web", "db")));
            case 10 -> users.set("web", "replicas=" + (1 + chance.below(4)));
            case 11 -> users.set("web", "image=steady-hand" + version + "x");
            case 12 -> deployments.cancel();
            case 13 -> injector.node();
            case 14, 15 -> injector.machine();
            case 16, 17 -> injector.leader();
            case 18 -> deployments.killLeaderAt(1 + chance.below(16));
            default -> injector.workload();
        }
    }

    private void deploy() {
        version++;
        StringJoiner line =
                new StringJoiner("; ").add(oneOf("deploy atomic unattended", "deploy atomic", "deploy unattended"));
        if (chance.in(3)) {
            line.add("db image=" + image());
        }
        if (chance.in(2)) {
            line.add("migrate image=" + (chance.in(5) ? "crashing-" : "finishing-") + version);
        }
        line.add("web image=" + image());
        if (chance.in(4)) {
            line.add(Deployments.specs(cluster.view()).containsKey("extra") ? "extra remove"
                    : "extra observe=90s deadline=3m image=" + image());
        }
        users.attempt(() -> deployments.submit(line.toString()));
    }

    private String image() {
        return (chance.in(2) ? "steady" : oneOf("slow", "initializing", "missing", "broken", "unhealthy", "late")) + "-"
                + version;
    }

    /** No user helps, except with promotions. */
    private void awaitVerdicts() {
        Instant end = cluster.now().plus(LONGEST);
        do {
            Rules.require(cluster.now().isBefore(end), "each deployment gets a verdict", deployments.lines());
            if (deployments.all().stream().anyMatch(Deployment::getPromotable)) {
                users.attempt(() -> users.promote("web"));
            }
            cluster.run(Duration.ofSeconds(30));
        } while (!deployments.all().stream().allMatch(Deployment::hasEnded));
    }

    /** Compares each verdict with the specs at its time. */
    private void checkVerdicts() {
        try {
            while (commits.poll(Duration.ZERO) instanceof Subscription.Committed(var commit)) {
                if (commit.changes().stream().anyMatch(change -> change.object() instanceof Resource)) {
                    DeploymentRecords.all(commit.after()).stream().map(StoredDeployment::getDeployment)
                            .filter(deployment -> deployment.hasEnded() && ended.add(deployment.getId()))
                            .forEach(deployment -> checkVerdict(deployment, Deployments.images(commit.after())));
                }
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException("the simulation was interrupted", e);
        }
    }

    private static void checkVerdict(Deployment deployment, Map<String, String> images) {
        List<String> own = images.keySet().stream().filter(name -> !deployment.getNotAwaitedList().contains(name))
                .map(images::get).filter(image -> image.endsWith("-" + deployment.getId())).toList();
        String seen = deployment.getId() + " is " + deployment.getState() + " with " + images;
        if (deployment.getState() == State.SUCCEEDED) {
            Rules.require(
                    own.size() == deployment.getChangesList().stream()
                            .filter(change -> change.getAction() != DeployedService.Action.REMOVE
                                    && !deployment.getNotAwaitedList().contains(change.getName()))
                            .count(),
                    "a success has made all its changes", seen);
            Rules.require(own.stream().noneMatch(image -> image.matches("(missing|broken|unhealthy|crashing|late).*")),
                    "no bad version succeeds", seen);
        } else if (deployment.getAtomic() && deployment.getState() != State.SUPERSEDED) {
            // Only db has data. If it is the one that has failed, the others stay too.
            List<String> kept = deployment.getNotDowngradedList();
            Rules.require(List.of("db").containsAll(kept), "only a writer of data keeps its image", seen);
            Rules.require(
                    kept.contains(deployment.getFailure().getService())
                            || kept.stream().map(images::get).toList().containsAll(own),
                    "an atomic deployment that fails leaves none of its specs", seen);
        }
    }
}
