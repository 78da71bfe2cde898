package io.osmia.plugins.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.scheduling.SchedulingStrategy;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.osgi.framework.AllServiceListener;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceEvent;

/** A new strategy has to pass the checks of the test kit before the scheduler sees it. */
class AuditionTest extends PluginsInFelix {

    private static final String STRATEGY = SchedulingStrategy.class.getName();

    @ParameterizedTest
    @CsvSource({
        "changes, the second order for the same input differs from the first",
        "contradicts, the order contradicts itself",
        "throws, it throws java.lang.IllegalStateException: no licence"})
    void aFaultyVersionIsRefusedAndNobodyGetsIt(String behaviour, String reason) throws Exception {
        List<String> offered = new CopyOnWriteArrayList<>();
        scheduler().addServiceListener((AllServiceListener) event -> {
            if (event.getType() == ServiceEvent.REGISTERED) {
                offered.add(event.getServiceReference().getBundle().getVersion().toString());
            }
        }, "(objectClass=" + STRATEGY + ")");
        install("1.0.0", "[1.2,2)", "good");
        install("1.1.0", "[1.2,2)", behaviour);
        assertThat(installed()).containsExactly("1.0.0");
        assertThat(plugins.table().toString()).contains("it fails the checks of osmia-tck: " + reason);

        install("1.2.0", "[1.2,2)", "good");
        assertThat(running()).containsExactly("1.2.0");
        assertThat(offered).containsExactly("1.0.0", "1.2.0");
    }

    @Test
    void aSchedulerThatStartsDuringTheChecksDoesNotFindTheStrategy() throws Exception {
        BundleContext scheduler = scheduler();
        Bundle candidate = framework().installBundle("new", new ByteArrayInputStream(jar("1.0.0", "[1.2,2)", "good")));
        try (Audition _ = new Audition(framework(), candidate)) {
            candidate.start();
            assertThat(scheduler.getAllServiceReferences(STRATEGY, null)).isNull();
        }
        assertThat(scheduler.getAllServiceReferences(STRATEGY, null)).hasSize(1);
    }

    @Test
    void aStrategyForTheFirstSpiNeedNotBeRepeatable() throws Exception {
        install("1.0.0", "[1.0,2)", "changes");
        assertThat(running()).containsExactly("1.0.0");
    }

    @Test
    void aJarThatWasActiveBeforeComesBackWithoutChecks() throws Exception {
        write(dir.resolve("former.jar"), jar("1.0.0", "[1.2,2)", "changes"));
        new Kept(own.resolve(".kept")).activated(JarReader.read(dir.resolve("former.jar"), false));
        install("1.1.0", "[1.2,2)", "good");
        new FolderChanges(plugins, own, Optional::empty).rollback("spread", false);
        assertThat(running()).containsExactly("1.0.0");
    }

    /** Another bundle: the framework's own context sees all services. */
    private BundleContext scheduler() throws Exception {
        byte[] jar = TestJars.jar("1.0.0", Map.of(Constants.BUNDLE_SYMBOLICNAME, "test.scheduler"));
        Bundle scheduler = framework().installBundle("scheduler", new ByteArrayInputStream(jar));
        scheduler.start();
        return scheduler.getBundleContext();
    }

    private void install(String version, String spi, String behaviour) throws IOException {
        write(own.resolve("spread.jar"), jar(version, spi, behaviour));
        plugins.forget(own.resolve("spread.jar"));
        plugins.look();
    }

    private static byte[] jar(String version, String spi, String behaviour) throws IOException {
        return TestJars.withClass(ScriptedStrategy.class, TestJars.jar(version, Map.of(
                Declared.SPI, spi,
                ScriptedStrategy.BEHAVIOUR, behaviour,
                Constants.BUNDLE_ACTIVATOR, ScriptedStrategy.class.getName(),
                Constants.IMPORT_PACKAGE, "org.osgi.framework,io.osmia.api.scheduling")));
    }
}
