package io.osmia.itests.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A manager, and a browser in which each test begins as its administrator. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedCluster.class)
abstract class OneManager {

    private final List<AutoCloseable> open = new ArrayList<>();
    Path dir;
    Browser browser;

    Node node;

    @BeforeAll
    void start(@TempDir(factory = OnDisk.class) Path folder) throws IOException {
        dir = folder;
        browser = new Browser(dir.resolve("browser"));
        open.add(browser);
        Cluster cluster = Cluster.in(dir);
        open.add(cluster);
        node = cluster.found("m1");
    }

    @BeforeEach
    void signIn() {
        browser.open(Links.of(node)).await("administrator · operator", "Nodes ready");
    }

    @AfterEach
    void noScriptHasFailed() {
        assertThat(browser.errors()).isEmpty();
    }

    @AfterAll
    void stop() {
        Closing.drain(open);
    }

    String osmia(String line) {
        return Links.run(node, line.split(" "));
    }

    String file(String name, String content) throws IOException {
        return Files.writeString(dir.resolve(name), content).toString();
    }

}
