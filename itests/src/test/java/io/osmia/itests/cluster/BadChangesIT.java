package io.osmia.itests.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.InParallel;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivatePodman;
import io.osmia.itests.LongTest;
import io.osmia.itests.broken.FussyStrategy;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution.Result;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Services;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.wire.osmia.ListPluginSettingsRequest;
import io.osmia.wire.osmia.ListPluginsRequest;
import io.osmia.wire.osmia.Plugin;
import io.osmia.wire.osmia.PluginSetting;
import io.osmia.wire.osmia.PluginSettingsGrpc;
import io.osmia.wire.osmia.PluginsGrpc;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bad settings and incomplete jars, on a manager with only Podman and a worker with only Docker. */
@ExtendWith({NodeLogs.class, SharedCluster.class})
class BadChangesIT {

    /** Each has a service of its name, with one task. */
    private static final List<String> EXECUTORS = List.of("docker", "podman", "process");
    private static final List<AutoCloseable> OPEN = new ArrayList<>();

    @TempDir(factory = OnDisk.class)
    static Path dir;

    private static Node manager;
    private static Node worker;
    private static int copies;

    private Set<String> tasksBefore = Set.of();

    @BeforeAll
    static void start() throws Exception {
        PrivateDocker docker = PrivateDocker.start();
        OPEN.add(docker);
        PrivatePodman podman = PrivatePodman.start();
        OPEN.add(podman);
        Cluster cluster = Cluster.in(dir);
        OPEN.addFirst(cluster);
        engines("m1", dir.resolve("none.sock"), podman.socket());
        engines("w1", docker.socket(), dir.resolve("none.sock"));
        manager = cluster.found("m1");
        worker = cluster.joinWorker("w1");
        create("docker", docker.image(), "w1");
        create("podman", podman.image(), "m1");
        create("process", "osmia/host", "w1");
        manager.awaitRunning(EXECUTORS.size(), Node.SOON);
    }

    private static void engines(String node, Path docker, Path podman) throws IOException {
        Path conf = Files.createDirectories(dir.resolve(node).resolve("conf"));
        Files.writeString(conf.resolve("io.osmia.executor.docker.cfg"), "host = unix://" + docker + "\npull = never\n");
        Files.writeString(conf.resolve("io.osmia.executor.podman.cfg"), "socket = " + podman + "\n");
    }

    private static void create(String name, String image, String node) {
        ServiceSpec.Builder spec = Services.spec(name, 1, "sleep", "100000");
        spec.getTaskBuilder().getContainerBuilder().setImage(image).getStopGracePeriodBuilder().setNanos(1);
        spec.getTaskBuilder().getPlacementBuilder().addConstraints("node.hostname==" + node);
        manager.control().createService(CreateServiceRequest.newBuilder().setSpec(spec).build());
    }

    @AfterAll
    static void stop() {
        Closing.drain(OPEN);
    }

    @BeforeEach
    void rememberTasks() {
        tasksBefore = runningIds();
    }

    @Test
    void aValueThatAnExecutorRefusesIsTakenBack() {
        assertThat(refused("plugin", "set", "docker", "pull=if-missing"))
                .contains("on node w1", "pull 'if-missing' is not one of always, missing, never");
        assertThat(refused("plugin", "set", "podman", "network=slirp")).contains("network 'slirp' is not one of");

        assertThat(out("plugin", "settings", "docker")).doesNotContain("if-missing");
        assertUntouched();
        assertReplacedAfterKill("docker");
    }

    @Test
    @LongTest
    void aValueThatFailsOnTheLastNodeIsTakenBackOnTheFirst() throws IOException {
        assertThat(refused("plugin", "set", "podman", "socket=" + dir.resolve("wrong.sock")))
                .contains("on node m1", "wrong.sock");

        assertThat(Files.readAllBytes(worker.stateDir().resolve("plugins/.settings"))).asString(UTF_8)
                .doesNotContain("wrong.sock");
        assertUntouched();
    }

    @Test
    void aValueThatAStrategyCannotWorkWithIsTakenBack() throws IOException {
        byte[] jar = PluginJars.with(PluginJars.shipped("osmia-strategy-random.jar"),
                Map.of("Bundle-SymbolicName", "fussy", "Osmia-Plugin", "strategy;name=fussy", "Osmia-Spi", "[1.1,2)",
                        "Service-Component", "fussy.xml", "DynamicImport-Package", "*"),
                Map.of("fussy.xml", FussyStrategy.COMPONENT.getBytes(UTF_8), "OSGI-INF/metatype/c.xml",
                        FussyStrategy.METATYPE.getBytes(UTF_8), PluginJars.entry(FussyStrategy.class),
                        PluginJars.code(FussyStrategy.class)));
        // The first has no checks, so it gets its settings without a stop.
        for (String spi : List.of("[1.0,2)", "[1.1,2)")) {
            Path file = Files.write(dir.resolve("fussy.jar"), PluginJars.withHeader(jar, "Osmia-Spi", spi));
            out("plugin", spi.contains("1.0") ? "install" : "update", file.toString());
            assertThat(refused("plugin", "set", "fussy", "divisor=0,5")).contains("NumberFormatException", "0,5");
            assertThat(out("strategy", "ls")).contains("fussy");
            assertThat(out("plugin", "ls")).doesNotContain("failing");
        }
        assertThat(refused("plugin", "set", "fussy", "divisor=0")).contains("/ by zero");
        out("plugin", "set", "fussy", "divisor=2");
        assertPlacedBy("fussy");
        out("plugin", "remove", "fussy");
    }

    @ParameterizedTest
    @CsvSource({"docker, DockerController", "podman, PodmanController"})
    void aJarWithoutItsControllerIsRefusedAndNoRollbackLeadsToIt(String kind, String controller) throws IOException {
        Path jar = without(PluginJars.shipped("osmia-executor-" + kind + ".jar"),
                "io/osmia/executor/" + kind + "/internal/" + controller + ".class");

        assertThat(refused("plugin", "update", "--all", jar.toString())).contains("lacks the class", controller);
        assertThat(manager.cli("plugin", "rollback", "--dry-run", kind).out()).doesNotContain("9.0." + copies + " ");
        assertUntouched();
    }

    @Test
    void anEvaluatorThatCannotBeCreatedIsRefusedForThatAndNotForTheTasksThatNeedIt() throws IOException {
        Path jar = without(PluginJars.shipped("osmia-constraint-node.jar"),
                "io/osmia/constraint/node/NodeConstraints.class");

        for (String flag : List.of("--all", "--dry-run", "--force")) {
            assertThat(refused("plugin", "update", flag, jar.toString())).as(flag).contains("does not start")
                    .doesNotContain("--force");
        }
        assertUntouched();
    }

    @Test
    void sessionsOutliveANewJarAndNewSettings() throws Exception {
        for (String kind : EXECUTORS) {
            String begun = kind.equals("process") ? dir + "/begun" : "/dev/shm/begun";
            CompletableFuture<Result> session = InParallel.call(() -> exec(kind,
                    ": >" + begun + "; until [ -s " + begun + " ]; do sleep 0.1; done; echo after; exit 7"));
            soon(() -> assertThat(exec(kind, "[ -e " + begun + " ]").code()).isZero());

            out("plugin", "set", kind, kind.equals("process") ? "users=nobody" : "allow=shm-size");
            out("plugin", "update", "--all", Files.write(dir.resolve(kind + "-8.0.0.jar"),
                    PluginJars.withVersion(PluginJars.shipped("osmia-executor-" + kind + ".jar"), "8.0.0")).toString());
            assertThat(exec(kind, "echo end >" + begun).err()).isEmpty();

            assertThat(session.get()).as(kind).extracting(Result::code, Result::out, Result::err)
                    .containsExactly(7, "after\n", "");
        }
        soon(() -> assertThat(out("shell", "lb").lines().filter(line -> line.matches(".*executor.podman.*")))
                .as("bundles after the last session").hasSize(1));
        assertUntouched();
    }

    @Test
    @LongTest
    void aBadValueInAFileIsAProblemAndItsTasksDoNotCountAsRunning() throws IOException {
        Path file = worker.stateDir().resolve("conf/io.osmia.executor.docker.cfg");
        String good = Files.readString(file);
        Files.writeString(file, good.replace("never", "if-missing"));
        try {
            soon(() -> assertThat(manager.cli("status").out()).contains("tasks-unobserved", "with 2 running tasks",
                    "plugin docker does not start"));
            assertThat(out("service", "ls")).containsPattern("docker .* 0/1 +unobserved");
            assertThat(out("plugin", "ls", "--node", "w1")).containsPattern("docker .* failing .*if-missing");
        } finally {
            Files.writeString(file, good);
        }
        soon(() -> assertThat(out("problem", "ls")).doesNotContain("tasks-unobserved", "does not start"));
        assertUntouched();
    }

    @Test
    @LongTest
    void withABadValueForAnySettingAShippedPluginWorksOrIsRefusedOrIsAProblem() {
        for (Plugin plugin : shipped()) {
            for (PluginSetting setting : settings(plugin)) {
                String value = setting.getType().equals("String") ? dir + "/no such value" : "-1";
                Result result = manager.cli("plugin", "set", plugin.getName(), setting.getKey() + "=" + value);
                if (result.code() == 0) {
                    assertWorksOrIsAProblem(plugin);
                    out("plugin", "set", plugin.getName(), setting.getKey() + "=" + setting.getValue());
                } else {
                    assertThat(result.err()).contains("plugin " + plugin.getName());
                }
                assertThat(settings(plugin)).contains(setting);
            }
        }
        assertUntouched();
    }

    @Test
    @LongTest
    void withoutAnyOfItsClassesAShippedPluginWorksOrIsRefusedOrIsAProblem() throws IOException {
        long seed = Long.getLong("osmia.seed", System.nanoTime());
        System.out.println("BadChangesIT: seed " + seed);
        Random random = new Random(seed);
        for (Plugin plugin : shipped()) {
            // The whole jar has to pass, or the refusals below would prove nothing.
            out("plugin", "update", copy(Path.of(plugin.getFile())).toString());
            assertWorksOrIsAProblem(plugin);
            out("plugin", "remove", plugin.getName());
            for (String missing : someClasses(Path.of(plugin.getFile()), random)) {
                Path jar = without(Path.of(plugin.getFile()), missing);
                Result result = manager.cli("plugin", "update", "--all", jar.toString());
                System.out.println("BadChangesIT: without " + missing + ", exit code " + result.code());
                if (result.code() == 0) {
                    assertWorksOrIsAProblem(plugin);
                    out("plugin", "rollback", "--all", plugin.getName());
                } else {
                    assertThat(result.err()).as(missing).containsPattern("lacks the class|does not start");
                }
            }
        }
        assertUntouched();
        EXECUTORS.forEach(BadChangesIT::assertReplacedAfterKill);
    }

    private static Path copy(Path jar) throws IOException {
        return Files.write(dir.resolve("changed.jar"), PluginJars.withVersion(jar, "9.0." + ++copies));
    }

    private static Path without(Path jar, String file) throws IOException {
        Path copy = copy(jar);
        try (FileSystem files = FileSystems.newFileSystem(copy)) {
            Files.delete(files.getPath(file));
        }
        return copy;
    }

    private static List<String> someClasses(Path jar, Random random) throws IOException {
        try (FileSystem files = FileSystems.newFileSystem(jar); Stream<Path> all = Files.walk(files.getPath("/"))) {
            List<String> classes = all.map(Path::toString)
                    .filter(name -> name.endsWith(".class") && !name.endsWith("-info.class")).sorted().toList();
            int count = Math.min(classes.size(), Integer.getInteger("osmia.missing.classes", 3));
            return random.ints(0, classes.size()).distinct().limit(count).mapToObj(classes::get).toList();
        }
    }

    private static List<Plugin> shipped() {
        List<Plugin> plugins = PluginsGrpc.newBlockingStub(manager.channel())
                .listPlugins(ListPluginsRequest.getDefaultInstance()).getPluginsList().stream()
                .filter(plugin -> !Path.of(plugin.getFile()).startsWith(dir)).toList();
        assertThat(plugins).map(Plugin::getName).containsAll(EXECUTORS).contains("spread", "routes");
        return plugins;
    }

    private static List<PluginSetting> settings(Plugin plugin) {
        return PluginSettingsGrpc.newBlockingStub(manager.channel())
                .listPluginSettings(ListPluginSettingsRequest.newBuilder().setName(plugin.getName()).build())
                .getSettingsList();
    }

    /** Uses executors and strategies. The other kinds need servers, so it takes the node's word for them. */
    private static void assertWorksOrIsAProblem(Plugin plugin) {
        if (plugin.getKind().equals("executor")) {
            assertThat(exec(plugin.getName(), "exit 3").code()).as(plugin.getName()).isEqualTo(3);
        } else if (plugin.getKind().equals("strategy")) {
            assertPlacedBy(plugin.getName());
        }
        soon(() -> {
            if (out("plugin", "inspect", plugin.getName()).contains("failing")) {
                assertThat(out("problem", "ls")).contains(plugin.getName());
            }
        });
    }

    private static void assertPlacedBy(String strategy) {
        ServiceSpec.Builder spec = Services.spec("placed", 1, "sleep", "100000");
        spec.getAnnotationsBuilder().putLabels("osmia.strategy", strategy);
        manager.control().createService(CreateServiceRequest.newBuilder().setSpec(spec).build());
        soon(() -> assertThat(runningIds()).hasSize(EXECUTORS.size() + 1));
        out("service", "rm", "placed");
        soon(() -> assertThat(runningIds()).hasSize(EXECUTORS.size()));
    }

    private void assertUntouched() {
        EXECUTORS.forEach(kind -> assertThat(exec(kind, "exit 3").code()).as(kind).isEqualTo(3));
        assertThat(runningIds()).isEqualTo(tasksBefore);
        assertThat(out("plugin", "ls", "--all")).doesNotContain("failing");
    }

    private static void assertReplacedAfterKill(String service) {
        Task task = manager.running().stream().filter(one -> one.getServiceAnnotations().getName().equals(service))
                .findFirst().orElseThrow();
        ProcessHandle.of(task.getStatus().getContainer().getPid()).orElseThrow().destroyForcibly();
        soon(() -> assertThat(runningIds()).hasSize(EXECUTORS.size()).doesNotContain(task.getId()));
    }

    private static Set<String> runningIds() {
        return manager.running().stream().map(Task::getId).collect(Collectors.toSet());
    }

    private static Result exec(String service, String script) {
        return manager.cli("task", "exec", service + ".1", "sh", "-c", script);
    }

    private static String out(String... words) {
        Result result = manager.cli(words);
        assertThat(result.code()).as(result.err()).isZero();
        return result.out();
    }

    private static String refused(String... words) {
        Result result = manager.cli(words);
        assertThat(result.code()).as(result.out()).isNotZero();
        return result.err();
    }

    private static void soon(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Node.SOON).untilAsserted(assertion);
    }
}
