package io.osmia.itests.docker;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonParser;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.osmia.client.engine.ImageCopy;
import io.osmia.engines.BusyboxRoot;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivatePodman;
import io.osmia.engines.RegistryImages;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.network.HostCluster;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Rule 6.15.14: the same services run on Docker ({@code n1}) and on Podman ({@code n2}), and report what they find. */
@ExtendWith({NodeLogs.class, SharedCluster.class})
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@LongTest
@Tag("engine")
class EngineParityIT {

    private static final Path FILES = Path.of("src/test/resources/engines").toAbsolutePath();
    private static final Path MANUAL = Path.of("../distribution/docs/rules/machines.md");
    private static final String IMAGE = "probe:1";

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private static HostCluster cluster;
    private static PrivateDocker docker;
    private static PrivatePodman podman;

    /** A line of {@code differences.txt}. */
    private record Difference(String row, boolean always, String facts) {

        static Difference parse(String line) {
            String[] columns = line.split(" +\\| ", 3);
            return new Difference(columns[0], columns[1].equals("always"), columns[2]);
        }
    }

    @BeforeAll
    static void twoMachines() throws Exception {
        cluster = new HostCluster(dir, 2);
        docker = cluster.own(PrivateDocker.startOn(cluster.hosts().node(1)));
        podman = cluster.own(PrivatePodman.startOn(cluster.hosts().node(2)));
        // The package podman-docker makes such a link.
        Path link = Files.createSymbolicLink(dir.resolve("docker.sock"), podman.socket());
        cluster.with(1, "io.osmia.executor.docker.cfg", "host = " + docker.host() + "\npull = never\n")
                .withoutPodman(1)
                .with(2, "io.osmia.executor.docker.cfg", "host = unix://" + link + "\npull = never\n")
                .with(2, "io.osmia.executor.podman.cfg", "socket = " + podman.socket() + "\n")
                .start(JoinTokens::getWorker);
        cluster.osmia("cluster", "update", "--heartbeat-period", "40s");

        BusyboxRoot.archive(dir.resolve("root"));
        new DockerHost(podman.socket())
                .sh("cd %s; sh %s/image %s | docker load".formatted(dir, FILES, RegistryImages.architecture()));
        await("both nodes offer their engine",
                () -> push(podman.socket(), IMAGE).matches("(n.: (copied|present)\n){2}"));
    }

    @AfterAll
    static void end() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void containersDifferOnlyAsTheManualSays() throws Exception {
        String word = Files.writeString(dir.resolve("word"), "word").toString();
        cluster.osmia("secret", "create", "word", word);
        cluster.osmia("config", "create", "word", word);
        cluster.osmia("network", "create", "probed");
        List<String> names = new ArrayList<>();
        for (String line : lines("cases.txt")) {
            create(line + " --mode global-job --no-healthcheck");
            names.add(line.split(" ", 2)[0]);
        }

        Set<String> found = new TreeSet<>();
        List<FieldDescriptor> untried = new ArrayList<>(ContainerSpec.getDescriptor().getFields());
        for (String name : names) {
            List<Task> tasks = awaitBoth(name, TaskState.COMPLETE);
            untried.removeAll(tasks.getFirst().getSpec().getContainer().getAllFields().keySet());
            List<String> onDocker = facts(tasks.getFirst());
            List<String> onPodman = facts(tasks.getLast());
            assertThat(onDocker).contains("end");
            onDocker.stream().filter(fact -> !onPodman.contains(fact))
                    .forEach(fact -> found.add(name + " docker " + fact));
            onPodman.stream().filter(fact -> !onDocker.contains(fact))
                    .forEach(fact -> found.add(name + " podman " + fact));
        }

        List<Difference> known = lines("differences.txt").stream().map(Difference::parse).toList();
        assertThat(found).filteredOn(fact -> known.stream().map(Difference::facts).noneMatch(fact::matches))
                .as("differences that the manual lacks").isEmpty();
        assertThat(known).filteredOn(Difference::always).as("differences that still exist")
                .allMatch(difference -> found.stream().anyMatch(fact -> fact.matches(difference.facts())));
        assertThat(rowsOfTheManual()).hasSameElementsAs(known.stream().map(Difference::row).toList());
        // Stops have a test below, and credentials one in ImagesIT. Only Windows has a choice of isolation.
        assertThat(untried).map(FieldDescriptor::getName)
                .isSubsetOf("stop_signal", "stop_grace_period", "pull_options", "isolation");
    }

    @Test
    void healthCheckAndStopSignalComeFromTheServiceOrElseFromTheImage() throws Exception {
        String script =
                "for s in TERM USR1 USR2; do trap \"sort -u /tmp/checked; echo $s; exit\" $s; done; sleep 1000 & wait";
        String flags = " --mode global --stop-grace-period 1m --command sh --command=-c";
        create("inherited" + flags, "--args", script);
        create("stated --stop-signal USR2" + flags, "--args", script, "--health-cmd", "echo service >>/tmp/checked");

        assertThat(outputAfterStop("inherited")).containsOnly(List.of("image", "USR1"));
        assertThat(outputAfterStop("stated")).containsOnly(List.of("service", "USR2"));
    }

    @Test
    void anImageIsCopiedOnceInEachDirectionAndKeepsItsName() throws Exception {
        assertThat(push(podman.socket(), IMAGE)).isEqualTo("n1: present\nn2: present\n");
        assertThat(docker.get("/images/" + IMAGE + "/json"))
                .containsPattern("\"RepoTags\":\\[\"%s\",\"%<s-pushed-\\w{12}\"]".formatted(IMAGE));

        new DockerHost(docker.socket()).sh("tar cC /etc passwd | docker import - shop:1");
        assertThat(push(docker.socket(), "shop:1")).isEqualTo("n1: present\nn2: copied\n");
        assertThat(push(docker.socket(), "shop:1")).isEqualTo("n1: present\nn2: present\n");

        // 'podman build -t shop:1' gives this name, and leaves the copied image under the name that tasks prefer.
        new DockerHost(podman.socket()).sh("tar cC /etc group | docker import -c 'ENV BUILD=2' - localhost/shop:1");
        assertThat(push(podman.socket(), "shop:1")).isEqualTo("n1: copied\nn2: present\n");
        assertThat(docker.get("/images/shop:1/json")).contains("BUILD=2");
        assertThat(podman.get("/images/docker.io/library/shop:1/json")).contains("BUILD=2");
    }

    /** As with containerd's store, the image has another id in Docker than in Podman, which does not show its health check. */
    @Test
    void anImageWithTheTagOfItsContentIsNotCopiedAgain() throws Exception {
        String name = "built:" + ImageCopy
                .contentDigest(JsonParser.parseString(docker.get("/images/" + IMAGE + "/json"))).substring(0, 12);
        new DockerHost(podman.socket()).sh("docker tag " + IMAGE + " " + name);
        new DockerHost(docker.socket()).sh("""
                cd %s; mkdir saved; cd saved; docker save %s | tar x
                { cat $(cut -d '"' -f 4 manifest.json); echo; } >other.json
                sed -i 's/"Config":"[^"]*"/"Config":"other.json"/; s/%2$s/%s/' manifest.json
                rm -f index.json oci-layout; tar c * | docker load
                """.formatted(dir, IMAGE, name));

        assertThat(push(docker.socket(), name)).isEqualTo("n1: present\nn2: present\n");
    }

    private static String push(Path engine, String image) {
        return cluster.manager().cli("image", "push", "--engine", engine.toString(), image).out();
    }

    private static void create(String nameAndFlags, String... more) {
        String line = "service create --no-resolve-image --restart-condition none --image " + IMAGE + " --name "
                + nameAndFlags;
        Distribution.Result result =
                cluster.manager()
                        .cli(Stream.concat(Stream.of(line.split(" ")), Stream.of(more)).toArray(String[]::new));
        assertThat(result.code()).as(result.err()).isZero();
    }

    private static List<List<String>> outputAfterStop(String service) throws Exception {
        awaitBoth(service, TaskState.RUNNING);
        cluster.manager().cli("service", "update", service, "--constraint", "node.hostname==none");
        return awaitBoth(service, TaskState.SHUTDOWN).stream().map(EngineParityIT::facts).toList();
    }

    /** Returns Docker's task, then Podman's. */
    private static List<Task> awaitBoth(String service, TaskState state) {
        await(service + " is " + state, () -> tasks(service).stream()
                .filter(task -> task.getStatus().getStateValue() >= state.getNumber()).count() == 2);
        return tasks(service);
    }

    private static List<Task> tasks(String service) {
        return cluster.manager().tasks().stream().filter(task -> task.getServiceAnnotations().getName().equals(service))
                .sorted(Comparator.comparing(cluster::hostOf)).toList();
    }

    /** The output of a task, or why it has failed. */
    private static List<String> facts(Task task) {
        if (!task.getStatus().getErr().isEmpty()) {
            return List.of("error " + task.getStatus().getErr());
        }
        Distribution.Result logs = cluster.manager().cli("task", "logs", task.getId());
        assertThat(logs.err()).isEmpty();
        return logs.out().lines().map(line -> line.replaceFirst("^[^❯]*❯", "").strip()).toList();
    }

    private static List<String> lines(String file) throws IOException {
        return Files.readString(FILES.resolve(file)).replaceAll("\n +", " ").lines()
                .filter(line -> !line.startsWith("#")).toList();
    }

    private static List<String> rowsOfTheManual() throws IOException {
        return Files.readAllLines(MANUAL).stream().dropWhile(line -> !line.startsWith("| inside the container |"))
                .skip(2)
                .takeWhile(line -> line.startsWith("|")).map(line -> line.split("\\|", 3)[1].strip()).toList();
    }
}
