package io.osmia.itests.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.scheduling.ConstraintEvaluator;
import io.osmia.api.scheduling.NodeFilter;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.secrets.SecretProvider;
import io.osmia.itests.LongTest;
import io.osmia.itests.broken.PortHolder;
import io.osmia.itests.broken.TierPlugin;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Ports;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.Tmux;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Changes of plugins that are well-formed, and would harm running tasks. The worker has the label {@code tier}. */
@ExtendWith({NodeLogs.class, SharedCluster.class})
class PluginTrialsIT {
    @TempDir(factory = OnDisk.class)
    static Path dir;

    private static Cluster cluster;
    private static Node manager;

    @BeforeAll
    static void start() throws Exception {
        cluster = Cluster.in(dir);
        manager = cluster.found("m1");
        cluster.joinWorker("w1");
        osmia(0, "node update --label-add tier=gold w1");
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    @AfterEach
    void clear() {
        manager.cli("service", "rm", "web");
        manager.cli("plugin", "set", "tier", "word=");
        manager.cli("plugin", "remove", "--all", "tier");
        awaitNoTask();
    }

    @Test
    void anEvaluatorThatReadsAnotherLabelIsRefusedUnlessItIsForced() throws Exception {
        osmia(0, "plugin install " + jar("constraint", ConstraintEvaluator.class, "1.0.0", "tier"));
        List<String> tasks = create("--constraint acme.tier==gold");
        Path second = jar("constraint", ConstraintEvaluator.class, "2.0.0", "class");

        for (String change : List.of("update --dry-run " + second, "update " + second, "set --dry-run tier word=class",
                "set tier word=class")) {
            assertThat(osmia(1, "plugin " + change))
                    .contains("web.1, web.2 would be stopped: on node w1, acme.tier==gold", "--force");
        }
        assertThat(osmia(0, "plugin settings tier")).containsPattern("word +tier +String .* tier +default");
        assertThat(osmia(0, "plugin remove --dry-run tier")).contains("web.1, web.2 would find no node",
                "no evaluator for acme.tier");
        osmia(0, "node update --label-add unrelated=1 w1");
        assertStillPlaces(tasks);

        assertThat(osmia(0, "plugin update --force " + second)).contains("2.0.0 is active",
                "warning: web.1, web.2, web.3 would be stopped");
        assertThat(osmia(0, "plugin rollback tier")).doesNotContain("warning");
        assertThat(osmia(0, "plugin rollback tier")).contains("2.0.0 is active", "would be stopped");
        osmia(0, "node update --label-add unrelated=2 w1");
        awaitNoTask();
    }

    @Test
    void anExecutorIsSwitchedOffWithAWarningAndTheWayBack() throws Exception {
        List<String> tasks = create("--constraint node.hostname==w1");
        assertThat(osmia(0, "plugin settings --node w1 process"))
                .containsPattern("enabled .* true +flag --allow-host-processes");

        assertThat(osmia(0, "plugin set process enabled=false"))
                .contains("warning: web.1, web.2 could not start again: on node w1",
                        "'osmia plugin set process enabled='")
                .doesNotContain("--allow-host-processes");
        assertThat(osmia(0, "plugin settings process")).containsPattern("enabled .* false +cluster");

        assertThat(osmia(0, "plugin set process enabled=")).isEmpty();
        assertStillPlaces(tasks);
    }

    @Test
    void aSpecIsCheckedByItsExecutorAndForItsStrategy() {
        for (String flag : List.of("", " --plan")) {
            assertThat(osmia(1, "service create --name web --workdir srv" + flag + " osmia/host true"))
                    .contains("executor process refuses the service", "directory 'srv' is not absolute");
        }
        assertThat(osmia(0, "service create --name web --strategy binpak osmia/host true"))
                .contains("strategy binpak is not installed", "did you mean 'binpack'?");
        assertThat(osmia(0, "service update --strategy binpack web")).doesNotContain("warning");
        assertThat(osmia(0, "cluster update --label-add osmia.strategy=spraed")).contains("did you mean 'spread'?");
        osmia(0, "cluster update --label-rm osmia.strategy");
    }

    @Test
    @LongTest
    void aSettingThatWithdrawsAPermissionIsMadeWithAWarningAndATerminalAsks() throws Exception {
        osmia(0, "plugin set process users=nobody");
        List<String> tasks = create("--user nobody --workdir / --constraint node.hostname==w1");

        assertThat(osmia(0, "plugin set --dry-run process users=daemon")).contains("web.1, web.2 could not start again",
                "user 'nobody' is not allowed");
        try (Tmux tmux = terminal()) {
            tmux.awaitPrompt("osmia>").type("osmia plugin set process use", "Tab", "daemon", "Enter");
            assertThat(tmux.awaitText("Go on?")).contains("users=daemon", "web.1, web.2 could not start again");
            tmux.type("n", "Enter").awaitText("nothing was changed");
        }
        assertStillPlaces(tasks);

        assertThat(osmia(0, "plugin set process users=")).contains("warning: web.1");
        assertThat(osmia(0, "plugin set --dry-run process users=daemon")).as("an older fault")
                .contains("no running task");
    }

    @Test
    @LongTest
    void aFilterIsRefusedOnlyIfItLeavesNoNodeAlsoAsAFile() throws Exception {
        osmia(0, "plugin install " + jar("filter", NodeFilter.class, "1.0.0", "tier"));
        List<String> tasks = create("--label a=b");

        assertThat(osmia(0, "plugin set --dry-run tier word=other")).contains("web.1, web.2 would find no node",
                "no label other");
        PluginJars.put(manager.stateDir().resolve("plugins"), "tier.jar",
                Files.readAllBytes(jar("filter", NodeFilter.class, "2.0.0", "other")));
        Awaitility.await().atMost(Node.SOON).until(() -> manager.logText()
                .matches("(?s).*2.0.0 .tier.jar. is refused: web.1, web.2 would find no node.*"));

        osmia(0, "node update --label-add other=yes m1");
        assertThat(osmia(0, "plugin set tier word=other")).isEmpty();
        assertStillPlaces(tasks);
    }

    @Test
    @LongTest
    void aStrategyInUseKeepsItsNameAndATerminalAsksBeforeItsRemoval() throws Exception {
        osmia(0, "plugin install --all " + jar("strategy", SchedulingStrategy.class, "1.0.0", "tier"));
        List<String> tasks = create("--strategy tier");

        assertThat(osmia(1, "plugin update --all " + jar("strategy", SchedulingStrategy.class, "2.0.0", "other")))
                .contains("strategy tier is not installed");
        assertThat(osmia(0, "plugin set tier word=other")).contains("warning: web.1, web.2 would find no node");
        osmia(0, "plugin set tier word=");
        assertStillPlaces(tasks);
        try (Tmux tmux = terminal()) {
            tmux.awaitPrompt("osmia>").type("plugin remove --all tier", "Enter");
            assertThat(tmux.awaitText("Go on?")).contains("web.3 would find no node");
            tmux.type("y", "Enter").awaitText("w1: strategy tier 1.0.0 is removed");
        }
    }

    @Test
    @LongTest
    void aSecretProviderInUseKeepsItsName() throws Exception {
        osmia(0, "plugin install " + jar("secret-provider", SecretProvider.class, "1.0.0", "tier"));
        osmia(0, "secret create --driver tier pw");
        create("--env-secret PW=pw");

        assertThat(osmia(1, "plugin update " + jar("secret-provider", SecretProvider.class, "2.0.0", "other")))
                .contains("secret pw needs the provider tier");
        osmia(0, "plugin update " + jar("secret-provider", SecretProvider.class, "2.0.1", "tier"));
        assertThat(osmia(0, "plugin remove tier")).contains("is removed",
                "warning: web.1, web.2 could not start again");
    }

    @Test
    void aRenamedSettingIsNamedUnlessTheJarDeclaresItsFormerName() throws Exception {
        osmia(0, "plugin install " + jar("filter", NodeFilter.class, "1.0.0", "tier"));
        osmia(0, "plugin set tier word=class");
        Map<String, byte[]> renamed =
                Map.of("OSGI-INF/metatype/c.xml",
                        TierPlugin.METATYPE.formatted("x").replace("word", "term").getBytes(UTF_8));
        Path second = jar("filter", NodeFilter.class, "2.0.0", "tier");

        assertThat(osmia(1, "plugin update " + changed(second, Map.of(), renamed)))
                .contains("would be ignored: version 2.0.0 has no setting word");
        osmia(0, "plugin update " + changed(second, Map.of("Osmia-Renamed-Settings", "word=term"), renamed));
        assertThat(osmia(0, "plugin settings tier")).containsPattern("term .* class +cluster");
    }

    @Test
    void aComponentGetsThePortOfItsFormerVersionOrTheUpdateIsRolledBack() throws Exception {
        int port = Ports.free();
        osmia(0, "plugin install " + listening("1.0.0", port));
        osmia(0, "plugin update " + listening("2.0.0", port));
        new Socket(InetAddress.getLoopbackAddress(), port).close();

        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(osmia(1, "plugin update " + listening("3.0.0", taken.getLocalPort())))
                    .contains("already in use");
        }
        new Socket(InetAddress.getLoopbackAddress(), port).close();
        assertThat(osmia(0, "plugin ls")).containsPattern("tier +filter +2.0.0 +active");
    }

    @Test
    void aNewEvaluatorThatWouldStopTasksIsRefused() throws Exception {
        Path jar = jar("constraint", ConstraintEvaluator.class, "1.0.0", "tier");
        osmia(0, "plugin install " + jar);
        create("--constraint acme.tier==gold");
        osmia(0, "plugin remove tier");

        Path other = jar("constraint", ConstraintEvaluator.class, "2.0.0", "class");
        for (String flag : List.of("--dry-run ", "")) {
            assertThat(osmia(1, "plugin install " + flag + other)).contains("would be stopped", "--force");
        }
        osmia(0, "plugin install --force " + other);
    }

    private static Path listening(String version, int port) throws IOException {
        return changed(jar("filter", NodeFilter.class, version, "tier"),
                Map.of("Service-Component", "tier.xml,port.xml"),
                Map.of("port.xml", PortHolder.COMPONENT.formatted(port).getBytes(UTF_8),
                        PluginJars.entry(PortHolder.class),
                        PluginJars.code(PortHolder.class)));
    }

    private static Path changed(Path jar, Map<String, String> headers, Map<String, byte[]> files) throws IOException {
        return Files.write(Files.createTempFile(dir, "tier", ".jar"), PluginJars.with(jar, headers, files));
    }

    private static Tmux terminal() throws Exception {
        return new Tmux(Files.createTempDirectory(dir, "t").resolve("s"), 200, 30,
                Distribution.launcher() + " --socket " + manager.socket() + " shell");
    }

    private static List<String> create(String flags) {
        osmia(0, "service create --name web --replicas 2 " + flags + " osmia/host sleep 100000");
        manager.awaitRunning(2, Node.SOON);
        return manager.running().stream().map(Task::getId).toList();
    }

    private static void assertStillPlaces(List<String> untouched) {
        osmia(0, "service scale web=3");
        manager.awaitRunning(3, Node.SOON);
        assertThat(manager.running()).map(Task::getId).containsAll(untouched);
    }

    private static void awaitNoTask() {
        Awaitility.await("no task runs").atMost(Node.SOON).until(() -> manager.running().isEmpty());
    }

    private static String osmia(int code, String line) {
        Distribution.Result result = manager.cli(line.split(" "));
        assertThat(result.code()).as("%s: %s%s", line, result.out(), result.err()).isEqualTo(code);
        return result.out() + result.err();
    }

    private static Path jar(String kind, Class<?> type, String version, String word) throws IOException {
        return PluginJars.tier(dir, kind, type, version, word);
    }
}
