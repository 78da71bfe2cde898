package io.osmia.itests.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.cluster.LabelPolicy;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plugin is rolled out to a manager and two workers, of which one is down for a while. */
@LongTest
class DashboardRolloutIT {

    @Test
    void aNodeThatIsDownDuringAnUpdateGetsItWhenItReturns(@TempDir(factory = OnDisk.class) Path dir) throws Exception {
        try (Cluster cluster = Cluster.in(dir); Browser browser = new Browser(dir.resolve("browser"))) {
            Node manager = cluster.found("m1");
            cluster.joinWorker("w1");
            Node absent = cluster.joinWorker("w2");
            cluster.awaitAllReady();

            browser.open(Links.of(manager)).click("Plugins").await("3 active").click("Install")
                    .type("Jar",
                            LabelPolicy.jar(Files.createDirectory(dir.resolve("first")), "acme", "1.0.0").toString())
                    .await("3 of 3 nodes would accept the change.").click("Roll out").await("3 of 3 nodes changed.")
                    .click("Close")
                    .click("acme")
                    .awaitIn("Node by node", "m1\\s+1.0.0\\s+active", "w1\\s+1.0.0\\s+active", "w2\\s+1.0.0\\s+active");

            absent.terminate();
            browser.awaitIn("Node by node", "w2\\s+unknown").click("Update")
                    .type("Jar",
                            LabelPolicy.jar(Files.createDirectory(dir.resolve("second")), "acme", "1.1.0").toString())
                    .await("No answer from 1 node", "2 of 2 nodes would accept the change.").click("Roll out")
                    .await("2 of 2 nodes changed.").picture("rollout-node-down").click("Close");

            absent.start(cluster::awaitReady);
            browser.awaitIn("Node by node", "m1\\s+1.1.0\\s+active", "w1\\s+1.1.0\\s+active", "w2\\s+1.1.0\\s+active");
            assertThat(browser.errors()).isEmpty();
        }
    }
}
