package io.osmia.plugins.internal.install;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.plugins.internal.Activators;
import io.osmia.plugins.internal.jar.JarReader;
import io.osmia.plugins.internal.jar.TestJars;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.osgi.framework.Constants;

/** Plugins that take too long to start or to stop. */
@Timeout(60)
class SlowPluginsTest extends PluginsInFelix {

    /** Warms up the framework with one plugin, then limits the start and stop of plugins to two seconds. */
    private void hurry() throws IOException {
        write(own.resolve("first.jar"), TestJars.jar("0.1.0", Map.of(Constants.BUNDLE_SYMBOLICNAME, "test.first")));
        plugins.look();
        assertThat(running()).containsExactly("0.1.0");
        Files.delete(own.resolve("first.jar"));
        plugins.look();
        ending = Duration.ofSeconds(2);
        plugins = installer(ending);
    }

    @Test
    void aPluginThatNeverStartsIsRefusedAndTheOthersGoOn() throws Exception {
        hurry();
        for (String kind : List.of("executor;name=process", "strategy;name=spread")) {
            String activator = Activators.Blocking.class.getName();
            write(own.resolve("spread.jar"), TestJars.jar("1.0.0", Map.of(JarReader.HEADER, kind)));
            plugins.look();
            write(own.resolve("spread.jar"), TestJars.withClass(Activators.Blocking.class, TestJars.jar("1.0.1", Map.of(
                    JarReader.HEADER, kind, Constants.BUNDLE_ACTIVATOR, activator,
                    Constants.IMPORT_PACKAGE, "org.osgi.framework"))));
            plugins.look();
            assertThat(running()).containsExactly("1.0.0");
            assertThat(plugins.table().toString()).contains("it did not start within 2 s");

            write(own.resolve("spread.jar"), TestJars.jar("1.0.2", Map.of(JarReader.HEADER, kind)));
            plugins.look();
            assertThat(running()).containsExactly("1.0.2");
        }
    }

    @Test
    void aPluginThatStartsTooSlowlyIsTriedAgain() throws Exception {
        hurry();
        CountDownLatch gate = new CountDownLatch(1);
        System.getProperties().put(Activators.Slow.GATE, gate);
        write(own.resolve("spread.jar"), TestJars.withClass(Activators.Slow.class, TestJars.jar("1.0.0", Map.of(
                Constants.BUNDLE_ACTIVATOR, Activators.Slow.class.getName(),
                Constants.IMPORT_PACKAGE, "org.osgi.framework"))));
        plugins.look();
        assertThat(running()).isEmpty();
        assertThat(plugins.table().toString())
                .contains("REFUSED", "it did not start within 2 s; it is tried again in 10 s");
        plugins.look();
        assertThat(running()).as("before its time").isEmpty();

        gate.countDown();
        // The start that timed out may still finish before the retry.
        while (!states().equals(List.of("1.0.0 ACTIVE"))) {
            nanos.addAndGet(Duration.ofMinutes(5).toNanos());
            plugins.look();
        }
        assertThat(running()).containsExactly("1.0.0");
    }

    @Test
    void aPluginThatNeverStopsIsLeftBehindAndTheOthersGoOn() throws Exception {
        hurry();
        for (String kind : List.of("executor;name=process", "strategy;name=spread")) {
            write(own.resolve("spread.jar"),
                    TestJars.withClass(Activators.NeverStopping.class, TestJars.jar("1.0.0", Map.of(
                            JarReader.HEADER, kind, Constants.BUNDLE_ACTIVATOR,
                            Activators.NeverStopping.class.getName(),
                            Constants.IMPORT_PACKAGE, "org.osgi.framework"))));
            plugins.look();
            assertThat(running()).containsExactly("1.0.0");
            for (String version : List.of("1.0.1", "1.0.2")) {
                write(own.resolve("spread.jar"), TestJars.jar(version, Map.of(JarReader.HEADER, kind)));
                plugins.look();
                assertThat(running()).containsExactly(version);
            }
            Files.delete(own.resolve("spread.jar"));
            plugins.look();
            assertThat(running()).isEmpty();
        }
    }

    @Test
    void aPluginThatStopsTooSlowlyIsUninstalledWhenItHasStopped() throws Exception {
        hurry();
        CountDownLatch gate = new CountDownLatch(1);
        System.getProperties().put(Activators.Slow.GATE, gate);
        write(own.resolve("spread.jar"),
                TestJars.withClass(Activators.Slow.class,
                        TestJars.withClass(Activators.SlowStopping.class, TestJars.jar("1.0.0", Map.of(
                                Constants.BUNDLE_ACTIVATOR, Activators.SlowStopping.class.getName(),
                                Constants.IMPORT_PACKAGE, "org.osgi.framework")))));
        plugins.look();
        write(own.resolve("spread.jar"), TestJars.jar("1.0.1", Map.of()));
        plugins.look();
        assertThat(running()).containsExactly("1.0.1");
        assertThat(installed()).containsExactly("1.0.0", "1.0.1");

        gate.countDown();
        Awaitility.await().atMost(AMPLE).untilAsserted(() -> {
            plugins.look();
            assertThat(installed()).containsExactly("1.0.1");
        });
    }
}
