package io.osmia.itests.karaf;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotNull;
import static org.junit.Assert.assertTrue;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.inject.Inject;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.ops4j.pax.exam.Configuration;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.ProbeBuilder;
import org.ops4j.pax.exam.TestProbeBuilder;
import org.ops4j.pax.exam.junit.PaxExam;
import org.osgi.service.cm.ConfigurationAdmin;

/** Karaf boots with the feature. The test method runs inside Karaf, and uses the distribution's command. */
@RunWith(PaxExam.class)
public class KarafIT {

    private static final Duration BOUND = Duration.ofMinutes(3);

    @Inject
    private ConfigurationAdmin configurations;

    @Configuration
    public Option[] karaf() throws IOException {
        return StockKaraf.options();
    }

    /**
     * In Karaf, a bundle may not resolve while another one is being installed. So the probe, which Pax Exam builds after Karaf's start,
     * waits until the node has installed its plugins.
     */
    @ProbeBuilder
    public TestProbeBuilder probe(TestProbeBuilder probe) {
        return (TestProbeBuilder) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {TestProbeBuilder.class}, (_, method, arguments) -> {
                    if (method.getName().equals("build")) {
                        await("READY", "node", "ls");
                    }
                    return method.invoke(probe, arguments);
                });
    }

    @Test
    public void aNodeRunsATaskAndKarafKeepsItsOwnSettings() throws Exception {
        Result created = osmia("service", "create", "--name", "hello", "--mode", "replicated-job", "--wait",
                "osmia/host", "echo", "hello from Karaf");

        assertEquals(created.output(), 0, created.code());
        await("hello from Karaf", "service", "logs", "hello");
        assertNotNull(configurations.listConfigurations("(service.pid=org.apache.karaf.features)"));
    }

    private record Result(int code, String output) {}

    /** Awaitility is no bundle. The start of each command paces the loop. */
    private static void await(String text, String... words) throws IOException, InterruptedException {
        Instant end = Instant.now().plus(BOUND);
        Result result = osmia(words);
        while (!result.output().contains(text) && Instant.now().isBefore(end)) {
            result = osmia(words);
        }
        assertTrue(result.output(), result.output().contains(text));
    }

    private static Result osmia(String... words) throws IOException, InterruptedException {
        String socket = System.getProperty("test.socket");
        List<String> command = new ArrayList<>(List.of(System.getProperty("test.command"), "--socket", socket));
        command.addAll(List.of(words));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), output);
    }
}
