package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import io.osmia.itests.harness.OnDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The cluster of the production guide survives each {@link Event}, in a seeded order. Its nodes get no flag or setting of a test. */
@Tag("machines")
@Isolated
@Timeout(value = 2, unit = TimeUnit.HOURS)
class MachinesIT {

    private final long seed = Long.getLong("osmia.seed", System.nanoTime());

    /** A run is long, so it goes on after a failed event. */
    private final List<String> failures = new ArrayList<>();

    @TempDir(factory = OnDisk.class)
    Path dir;

    /** @param machine counted from 1; unused if the event's target determines it */
    private record Step(Event event, int machine) {

        Machine machineIn(GuideCluster cluster) throws Exception {
            return switch (event.target) {
                case ANY, ALL -> cluster.machines.get(machine - 1);
                case DOCKER -> cluster.machines.get(machine % 2);
                case LEADER -> cluster.leader();
                case DATABASE -> cluster.withDatabase();
            };
        }

        @Override
        public String toString() {
            return event.name();
        }
    }

    @Test
    void noEventCostsTheLeaderOrAConfirmedRow() throws Exception {
        run(Version.THIS_BUILD, steps().stream().filter(step -> step.event() != Event.UPGRADE).toList());
    }

    @Test
    void theLastReleaseIsUpgradedNodeByNode() throws Exception {
        run(Version.LAST_RELEASE, steps().stream().filter(step -> step.event() == Event.UPGRADE).toList());
    }

    private void run(Version version, List<Step> steps) throws Exception {
        assumeFalse(steps.isEmpty(), "osmia.events selects none of its events");
        Path logs = Files.createDirectories(Path.of("target", "machines", seed + "-" + version).toAbsolutePath());
        Site.progress("seed %d, logs in %s, %s".formatted(seed, logs, steps));
        try (Site site = new Site(dir)) {
            try {
                GuideCluster cluster = new GuideCluster(site, version);
                cluster.deploy("slow");
                play(cluster, steps);
                assertThat(failures).isEmpty();
                cluster.capture.assertNoTrafficOfTheCluster(cluster.machines);
            } finally {
                site.saveLogs(logs);
            }
        }
    }

    private void play(GuideCluster cluster, List<Step> steps) throws Exception {
        cluster.awaitWhole();
        for (Step step : steps) {
            int earlier = failures.size();
            long begun = System.nanoTime();
            boolean whole = play(cluster, step);
            Site.progress("%s %s after %d s".formatted(step, failures.size() == earlier ? "passed" : "FAILED",
                    TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun)));
            if (!whole) {
                Site.progress("all machines restart, for the sake of the next events");
                cluster.powerCycle(cluster.machines.getFirst());
                cluster.awaitWhole();
            }
        }
    }

    /** Returns whether the cluster has become whole again. */
    private boolean play(GuideCluster cluster, Step step) throws Exception {
        Machine machine = step.machineIn(cluster);
        Site.progress(step + " begins on " + machine);
        cluster.mark();
        StatusOracle oracle = new StatusOracle(cluster,
                step.event().target == Event.Target.ALL ? cluster.machines : List.of(machine));
        attempt(step, () -> step.event().happen(cluster, machine));
        attempt(step, cluster::repair);
        boolean whole = attempt(step, cluster::awaitWhole);
        attempt(step, () -> Site.progress("status named no cause for %d s; %d requests failed"
                .formatted(oracle.finish().toSeconds(), cluster.clients.failures())));
        if (whole) {
            attempt(step,
                    () -> Site.progress("all " + cluster.clients.assertNoRowIsLost() + " confirmed rows are there"));
            for (Uploads uploads : cluster.uploads.stream().toList()) {
                attempt(step,
                        () -> Site.progress("all " + uploads.assertNoneIsMissing() + " confirmed uploads are there"));
            }
        }
        return whole;
    }

    private boolean attempt(Step step, Site.Action part) throws InterruptedException {
        try {
            part.run();
            return true;
        } catch (InterruptedException e) {
            throw e;
        } catch (AssertionError | Exception e) {
            Site.progress(step + " has a failure: " + e);
            failures.add(step + ": " + e);
            return false;
        }
    }

    private List<Step> steps() {
        Random random = new Random(seed);
        List<Step> steps = new ArrayList<>();
        for (Event event : Event.values()) {
            steps.add(new Step(event, random.nextInt(1, 4)));
        }
        Collections.shuffle(steps, random);
        steps.sort(Comparator.comparing(step -> step.event() == Event.ALL_OFF));
        Pattern selected = Pattern.compile(System.getProperty("osmia.events", ""));
        steps.removeIf(step -> !selected.matcher(step.toString()).find());
        assertThat(steps.size() + DatabaseEvent.matching(selected).size()).as("events that match '%s'", selected)
                .isPositive();
        return steps;
    }
}
