package io.osmia.itests.machines;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import io.osmia.itests.harness.OnDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The database of {@code database.md} survives each {@link DatabaseEvent}. */
@Tag("machines")
@Timeout(value = 1, unit = TimeUnit.HOURS)
class DatabaseIT {

    @Test
    void noEventCostsAConfirmedRow(@TempDir(factory = OnDisk.class) Path dir) throws Exception {
        List<DatabaseEvent> events = DatabaseEvent.matching(Pattern.compile(System.getProperty("osmia.events", "")));
        assumeFalse(events.isEmpty(), "osmia.events selects none of its events");
        Path logs = Files.createDirectories(Path.of("target", "machines", "database").toAbsolutePath());
        try (Site site = new Site(dir)) {
            try {
                DatabaseCluster cluster = new DatabaseCluster(site);
                cluster.install();
                cluster.deploy();
                cluster.heal();
                // A run is long, so it goes on after a failed event.
                assertAll(events.stream().map(event -> () -> play(cluster, event)));
            } finally {
                site.saveLogs(logs);
            }
        }
    }

    static void play(DatabaseCluster cluster, DatabaseEvent event) throws Exception {
        Site.progress(event + " begins");
        Instant begun = Instant.now();
        try {
            assertAll(event.name(), () -> event.happen(cluster), cluster::heal,
                    () -> Site.progress("writes paused for at most %d ms; all %d confirmed rows are there"
                            .formatted(cluster.clients.longestPause(begun).toMillis(),
                                    cluster.clients.assertNoRowIsLost())),
                    cluster.clients.pgbench::assertNoTransactionIsLost);
            Site.progress(event + " passed");
        } catch (AssertionError e) {
            Site.progress(event + " FAILED: " + e.getMessage());
            Site.progress(cluster.first.sh(
                    "exec 2>&1; osmia status && osmia stack ps db && timeout 20 osmia stack logs --tail 40 db || true"));
            throw e;
        }
    }
}
