package io.osmia.itests.secrets;

import io.osmia.itests.cluster.PluginJars;
import io.osmia.itests.harness.AskingAgain;
import io.osmia.itests.harness.Node;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/** Steps that the tests and the benchmark of secrets share. */
public final class SecretNodes {

    private SecretNodes() {}

    /** Gives the node these engines, and no plugins of Docker. Where nothing listens, there is no engine. */
    public static void configure(Path stateDir, String processMode, Path docker, Path podman) throws IOException {
        Path conf = Files.createDirectories(stateDir.resolve("conf"));
        Files.writeString(conf.resolve("io.osmia.executor.docker.cfg"), "host = unix://" + docker + "\npull = never\n");
        Files.writeString(conf.resolve("io.osmia.executor.podman.cfg"), "socket = " + podman + "\n");
        Files.writeString(conf.resolve("io.osmia.executor.process.cfg"),
                "enabled = true\nmode = " + processMode + "\n");
        Files.writeString(conf.resolve("io.osmia.drivers.cfg"), "folders = " + conf + "\nengine = " + docker + "\n");
    }

    /** Installs a {@link ScriptedProvider}, and creates a secret. Both have the name of the file. */
    public static void provide(Node node, Path file) throws IOException {
        String name = file.getFileName().toString();
        run(node, "plugin install " + providerJar(file.getParent(), name));
        run(node, "secret create " + name + " --driver " + name + " --opt file=" + file);
    }

    /** A {@link ScriptedProvider} with this name. */
    public static Path providerJar(Path folder, String name) throws IOException {
        String component = """
                <scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.4.0" name="%s" init="1">
                  <implementation class="%s"/>
                  <service><provide interface="io.osmia.api.secrets.SecretProvider"/></service>
                </scr:component>
                """.formatted(name, ScriptedProvider.class.getName());
        return Files.write(folder.resolve(name + ".jar"),
                PluginJars.with(PluginJars.shipped("osmia-addon-vault.jar"),
                        Map.of("Bundle-SymbolicName", "test." + name, "Osmia-Plugin", "secret-provider;name=" + name,
                                "Service-Component", "OSGI-INF/scripted.xml"),
                        Map.of(PluginJars.entry(ScriptedProvider.class), PluginJars.code(ScriptedProvider.class),
                                "OSGI-INF/scripted.xml", component.getBytes(StandardCharsets.UTF_8))));

    }

    /** Replaces the file at once. */
    public static void write(Path file, String text) throws IOException {
        PluginJars.put(file.getParent(), file.getFileName().toString(), text.getBytes(StandardCharsets.UTF_8));
    }

    /** Runs a command that has to succeed: the words of the line, then words that contain blanks. */
    public static String run(Node node, String line, String... more) {
        return AskingAgain.cli(node, Stream.concat(Stream.of(line.split(" ")), Stream.of(more)).toArray(String[]::new))
                .out();
    }

    static List<String> runningIds(Node manager, String service) {
        return manager.running().stream().filter(task -> task.getServiceAnnotations().getName().equals(service))
                .map(Task::getId).sorted().toList();
    }

    static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Node.SOON).pollInterval(Duration.ofMillis(200)).ignoreExceptions()
                .untilAsserted(assertion);
    }
}
