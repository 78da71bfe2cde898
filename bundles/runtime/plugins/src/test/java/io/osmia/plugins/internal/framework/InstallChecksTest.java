package io.osmia.plugins.internal.framework;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.scheduling.ConstraintEvaluator;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.plugins.internal.ScriptedEvaluator;
import io.osmia.plugins.internal.ScriptedStrategy;
import io.osmia.plugins.internal.install.FolderChanges;
import io.osmia.plugins.internal.install.PluginsInFelix;
import io.osmia.plugins.internal.install.RollbackCopies;
import io.osmia.plugins.internal.jar.JarReader;
import io.osmia.plugins.internal.jar.PluginHeaders;
import io.osmia.plugins.internal.jar.TestJars;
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

/** A new strategy or evaluator has to pass the checks of the test kit before the scheduler sees it. */
class InstallChecksTest extends PluginsInFelix {

    private static final String STRATEGY = SchedulingStrategy.class.getName();

    @ParameterizedTest
    @CsvSource({
        "changes, the second order for the same input differs from the first",
        "contradicts, the order contradicts itself",
        "throws, it throws java.lang.IllegalStateException: no licence"})
    void aFaultyVersionIsRefusedAndNobodyGetsIt(String behaviour, String reason) throws Exception {
        List<String> offered = offered(STRATEGY);
        install("1.0.0", "[1.2,2)", "good");
        install("1.1.0", "[1.2,2)", behaviour);
        assertThat(installed()).containsExactly("1.0.0");
        assertThat(plugins.table().toString()).contains("it fails the checks of osmia-tck: " + reason);

        install("1.2.0", "[1.2,2)", "good");
        assertThat(running()).containsExactly("1.2.0");
        assertThat(offered).containsExactly("1.0.0", "1.2.0");
    }

    @ParameterizedTest
    @CsvSource({
        "changes, the second result of acme.tier==a for the same node differs from the first",
        "contradicts, a node satisfies both acme.tier==a and acme.tier!=a",
        "capitals, its key 'Acme.Tier' must consist of lower-case letters",
        "throws, it throws java.lang.IllegalStateException: no licence"})
    void aFaultyEvaluatorIsRefusedAndNobodyGetsIt(String behaviour, String reason) throws Exception {
        List<String> offered = offered(ConstraintEvaluator.class.getName());
        install(evaluator("1.0.0", "good"));
        install(evaluator("1.1.0", behaviour));
        assertThat(plugins.table().toString()).contains("it fails the checks of osmia-tck: " + reason);
        assertThat(running()).containsExactly("1.0.0");
        assertThat(offered).containsExactly("1.0.0");
    }

    @Test
    void anEvaluatorMayRefuseAllValuesOfTheChecks() throws Exception {
        install(evaluator("1.0.0", "choosy"));
        assertThat(running()).containsExactly("1.0.0");
    }

    @Test
    void aStrategyThatIsLateStaysHiddenUntilItsBundleHasStopped() throws Exception {
        BundleContext scheduler = scheduler();
        Bundle candidate = framework().installBundle("new", new ByteArrayInputStream(jar("1.0.0", "[1.2,2)", "good")));
        try (InstallChecks _ = new InstallChecks(framework(), candidate)) {
            candidate.start();
        }
        assertThat(scheduler.getAllServiceReferences(STRATEGY, null)).isNull();
        candidate.stop();
        candidate.start();
        assertThat(scheduler.getAllServiceReferences(STRATEGY, null)).hasSize(1);
    }

    @Test
    void aSchedulerThatStartsDuringTheChecksDoesNotFindTheStrategy() throws Exception {
        BundleContext scheduler = scheduler();
        Bundle candidate = framework().installBundle("new", new ByteArrayInputStream(jar("1.0.0", "[1.2,2)", "good")));
        try (InstallChecks _ = new InstallChecks(framework(), candidate)) {
            candidate.start();
            assertThat(scheduler.getAllServiceReferences(STRATEGY, null)).isNull();
            candidate.stop();
        }
        candidate.start();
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
        new RollbackCopies(own.resolve(".kept")).activated(JarReader.read(dir.resolve("former.jar"), false));
        install("1.1.0", "[1.2,2)", "good");
        new FolderChanges(plugins, own, Optional::empty).rollback("spread", TrialReport.of(false, false));
        assertThat(running()).containsExactly("1.0.0");
    }

    /** The versions of the bundles whose services of this type the scheduler gets from now on. */
    private List<String> offered(String type) throws Exception {
        List<String> offered = new CopyOnWriteArrayList<>();
        scheduler().addServiceListener((AllServiceListener) event -> {
            if (event.getType() == ServiceEvent.REGISTERED) {
                offered.add(event.getServiceReference().getBundle().getVersion().toString());
            }
        }, "(objectClass=" + type + ")");
        return offered;
    }

    /** The context of a stand-in bundle for the scheduler; the framework's own context would see all services. */
    private BundleContext scheduler() throws Exception {
        byte[] jar = TestJars.jar("1.0.0", Map.of(Constants.BUNDLE_SYMBOLICNAME, "test.scheduler"));
        Bundle scheduler = framework().installBundle("scheduler", new ByteArrayInputStream(jar));
        scheduler.start();
        return scheduler.getBundleContext();
    }

    private void install(String version, String spi, String behaviour) throws IOException {
        install(jar(version, spi, behaviour));
    }

    private void install(byte[] jar) throws IOException {
        write(own.resolve("spread.jar"), jar);
        plugins.forget(own.resolve("spread.jar"));
        plugins.look();
    }

    private static byte[] jar(String version, String spi, String behaviour) throws IOException {
        return jar("strategy", ScriptedStrategy.class, version, spi, behaviour);
    }

    private static byte[] evaluator(String version, String behaviour) throws IOException {
        return jar("constraint", ScriptedEvaluator.class, version, "[1.2,2)", behaviour);
    }

    private static byte[] jar(String kind, Class<?> code, String version, String spi, String behaviour)
            throws IOException {
        return TestJars.withClass(code, TestJars.jar(version, Map.of(
                JarReader.HEADER, kind + ";name=spread",
                PluginHeaders.SPI, spi,
                ScriptedStrategy.BEHAVIOUR, behaviour,
                Constants.BUNDLE_ACTIVATOR, code.getName(),
                Constants.IMPORT_PACKAGE, "org.osgi.framework,io.osmia.api,io.osmia.api.scheduling")));
    }
}
