package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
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
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** The cluster of the production guide survives each {@link Event}, in a seeded order. Its nodes get no flag or setting of a test. */
@EnabledIfSystemProperty(named = "osmia.debian", matches = ".+")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class MachinesIT {

    static final Path PACKAGE = Distribution.HOME.resolveSibling("osmia.deb");

    private final long seed = Long.getLong("osmia.seed", System.nanoTime());

    /** A run is long, so it goes on after a failed event if the cluster becomes whole again. */
    private final List<String> failures = new ArrayList<>();

    @TempDir(factory = OnDisk.class)
    Path dir;

    /** @param machine counted from 1 */
    private record Step(Event event, int machine) {

        @Override
        public String toString() {
            return event + ":n" + machine;
        }
    }

    @Test
    void noEventCostsTheLeaderOrAConfirmedRow() throws Exception {
        List<Step> steps = steps();
        Path logs = Files.createDirectories(Path.of("target", "machines", Long.toString(seed)).toAbsolutePath());
        System.out.printf("machines: seed %d, logs in %s, %s%n", seed, logs, steps);
        List<Step> upgrades = steps.stream().filter(step -> step.event() == Event.UPGRADE).toList();
        try (Site site = new Site(dir)) {
            try {
                GuideCluster cluster =
                        new GuideCluster(site,
                                upgrades.isEmpty() ? PACKAGE : Path.of(System.getProperty("osmia.released.package")));
                play(cluster, upgrades);
                cluster.machines.getFirst().sh("osmia stack deploy -c /media/slow.yml --wait slow");
                play(cluster, steps.subList(upgrades.size(), steps.size()));
                assertThat(failures).isEmpty();
            } finally {
                site.sh("for n in n?; do journalctl -D $n/root/var/log/journal -o short-precise >$n-journal.log || true; done; cp *.log "
                        + logs);
            }
        }
    }

    private void play(GuideCluster cluster, List<Step> steps) throws Exception {
        cluster.awaitWhole();
        for (Step step : steps) {
            System.out.printf("machines: %tT %s%n", System.currentTimeMillis(), step);
            cluster.mark();
            try {
                step.event().happen(cluster, cluster.machines.get(step.machine() - 1));
            } catch (AssertionError | ConditionTimeoutException e) {
                System.out.printf("machines: %s has failed: %s%n", step, e.getMessage());
                failures.add(step + ": " + e.getMessage());
            }
            cluster.awaitWhole();
            System.out.printf("machines: all %d confirmed rows are there%n", cluster.clients.assertNoRowIsLost());
        }
    }

    private List<Step> steps() {
        Random random = new Random(seed);
        List<Step> steps = new ArrayList<>();
        for (Event event : Event.values()) {
            (event.onEach ? List.of(1, 2, 3) : List.of(random.nextInt(1, 4)))
                    .forEach(machine -> steps.add(new Step(event, machine)));
        }
        Collections.shuffle(steps, random);
        steps.sort(Comparator.comparing((Step step) -> step.event() != Event.UPGRADE)
                .thenComparing(step -> step.equals(new Step(Event.UPGRADE, 1)))
                .thenComparing(step -> step.event() == Event.ALL_OFF));
        Pattern selected = Pattern.compile(System.getProperty("osmia.events", ""));
        steps.removeIf(step -> !selected.matcher(step.toString()).find());
        assertThat(steps).as("events that match '%s'", selected).isNotEmpty();
        return steps;
    }
}
