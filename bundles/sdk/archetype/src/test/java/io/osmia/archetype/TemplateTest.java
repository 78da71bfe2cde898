package io.osmia.archetype;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import io.osmia.embed.Osmia;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** The code of the template fits the present interfaces, and its own tests pass. */
@Tag("slow")
class TemplateTest {

    private static final Path TEMPLATE = Path.of("src/main/resources/archetype-resources");

    private static final Map<String, String> PROPERTIES = Map.of(
            "${package}", "com.example.acme",
            "${groupId}", "com.example",
            "${artifactId}", "acme",
            "${version}", "1.0.0",
            "${osmiaVersion}", "0.1.0");

    @TempDir
    private Path dir;

    @ParameterizedTest
    @CsvSource({"strategy, RoomiestStrategyTest", "constraint, TierConstraintsTest", "executor, FileExecutorTest",
        "secrets, FolderSecretsTest",
        "notifier, LogFileNotifierTest",
        "admission, TagPolicyTest", "metric, BacklogMetricTest"})
    void thePluginCompilesAndPassesItsTests(String module, String test) throws Exception {
        assertThat(passedTests(module, test)).isGreaterThan(1);
    }

    @ParameterizedTest
    @CsvSource({"strategy, RoomiestStrategyClusterTest, 1", "controller, RequiredServicesTest, 2",
        "controller, RequireCommandTest, 2"})
    void thePluginWorksInACluster(String module, String test, int tests) throws Exception {
        assumeTrue(Osmia.class.getProtectionDomain().getCodeSource().getLocation().getPath().endsWith(".jar"),
                "a node needs its bundles as jars, which the phase package makes");
        assertThat(passedTests(module, test)).isEqualTo(tests);
    }

    private long passedTests(String module, String test) throws Exception {
        Path classes = compile(module);
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, TemplateTest.class.getClassLoader())) {
            TestExecutionSummary summary = run(loader.loadClass("com.example.acme." + test));
            StringWriter failures = new StringWriter();
            summary.printFailuresTo(new PrintWriter(failures));
            assertThat(summary.getTotalFailureCount()).as("%s", failures).isZero();
            return summary.getTestsSucceededCount();
        }
    }

    private Path compile(String module) throws IOException {
        List<String> arguments = new ArrayList<>(
                List.of("-d", dir.toString(), "-proc:none", "-cp", System.getProperty("java.class.path")));
        for (Path source : files(TEMPLATE.resolve(module))) {
            if (source.toString().endsWith(".java")) {
                Path generated = dir.resolve(source.getFileName());
                arguments.add(Files.writeString(generated, generate(source)).toString());
            }
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        assertThat(compiler.run(null, null, null, arguments.toArray(String[]::new))).as("compiler").isZero();
        return dir;
    }

    private static TestExecutionSummary run(Class<?> test) {
        LauncherDiscoveryRequest request =
                LauncherDiscoveryRequestBuilder.request().selectors(selectClass(test)).build();
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request, listener);
        return listener.getSummary();
    }

    /** Expands a file as the archetype plugin does with Velocity, as far as the template needs it. */
    private static String generate(Path file) throws IOException {
        String text = Files.readString(file);
        for (Map.Entry<String, String> property : PROPERTIES.entrySet()) {
            text = text.replace(property.getKey(), property.getValue());
        }
        return text;
    }

    /** Velocity would read these characters as directives or comments, and drop them. */
    @Test
    void noFileHasASignThatVelocityInterprets() throws IOException {
        for (Path file : files(TEMPLATE)) {
            assertThat(Files.readString(file)).as("%s", file).doesNotContain("#");
            assertThat(generate(file).replaceAll("\\$\\{(osmia\\.version|project\\.artifactId|revision)}", ""))
                    .as("%s", file)
                    .doesNotContain("$");
        }
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
