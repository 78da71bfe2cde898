package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.grpc.StatusRuntimeException;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivateEngine;
import io.osmia.engines.PrivatePodman;
import io.osmia.itests.docker.DockerHost;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.network.HostCluster;
import io.osmia.model.TaskFacts;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Machines with an engine each: a manager, and workers. One machine has Podman, by default the third; the others have Docker. */
public final class VolumeHosts implements AutoCloseable {

    private final HostCluster cluster;
    private final int machines;
    private final int podman;
    private final Path ownFolder;
    private final List<PrivateEngine> engines = new ArrayList<>();

    private String allowed = "";
    private String pull = "never";

    public VolumeHosts(Path dir, int machines) throws IOException, InterruptedException {
        this(dir, machines, 3);
    }

    VolumeHosts(Path dir, int machines, int podman) throws IOException, InterruptedException {
        this.podman = podman;
        this.cluster = new HostCluster(dir, machines);
        this.machines = machines;
        this.ownFolder = Files.createDirectories(dir.resolve("own"));
    }

    /** Sets {@code allow} of all executors. */
    VolumeHosts allowing(String permissions) {
        allowed = "allow = " + permissions + "\n";
        return this;
    }

    VolumeHosts pullingMissingImages() {
        pull = "missing";
        return this;
    }

    /** A path at which each machine has other files, also the client. */
    Path ownFolder() {
        return ownFolder;
    }

    /** Before {@link #start}, for further settings. */
    HostCluster cluster() {
        return cluster;
    }

    /** Waits until the output of the command has the text, and returns it. */
    String awaitOutput(String line, String text) {
        return Awaitility.await(line + ": " + text).atMost(Node.SOON).pollInterval(Duration.ofSeconds(1))
                .until(() -> cluster.manager().cli(line.split(" ")).out().replaceAll("\\s+", " "),
                        out -> out.contains(text));
    }

    /** Sets backups up with a repository below the folder. */
    public void useRepository(Path dir) throws IOException, InterruptedException {
        Wanted.command("restic", "restic");
        useRepository(dir, "RESTIC_REPOSITORY=" + Files.createDirectory(dir.resolve("repository"))
                + "\nRESTIC_PASSWORD=test\nRESTIC_CACHE_DIR=" + dir.resolve("cache") + "\n");
    }

    public HostCluster start() throws Exception {
        return start(JoinTokens::getWorker);
    }

    HostCluster start(Function<JoinTokens, String> role) throws Exception {
        for (int host = 1; host <= cluster.hosts().client(); host++) {
            cluster.hosts().sh(host, "mkdir -p %s-%d; mount --bind %1$s-%2$d %1$s".formatted(ownFolder, host));
        }
        for (int host = 1; host <= machines; host++) {
            List<String> machine = cluster.hosts().node(host);
            engines.add(cluster.own(host == podman ? PrivatePodman.startOn(machine) : PrivateDocker.startOn(machine)));
            if (engine(host) instanceof PrivateDocker docker) {
                cluster.with(host, "io.osmia.executor.docker.cfg",
                        "host = " + docker.host() + "\npull = " + pull + "\n" + allowed)
                        .withoutPodman(host);
            } else {
                cluster.with(host, "io.osmia.executor.podman.cfg", "socket = " + engine(host).socket() + "\n" + allowed)
                        .withoutDocker(host).with(host, "io.osmia.node.cfg", "executor = podman\n");
            }
        }
        return cluster.start(role);
    }

    public PrivateEngine engine(int host) {
        return engines.get(host - 1);
    }

    /** Runs a command whose words have no spaces. */
    public String osmia(String line) throws IOException, InterruptedException {
        Distribution.Result result = cluster.manager().cli(line.split(" "));
        assertThat(result.code()).as("%s: %s", line, result.err()).isZero();
        return result.out() + result.err();
    }

    /** Sets backups up as the manual does, with restic.env and key.txt in the folder. */
    void useRepository(Path dir, String variables) throws IOException, InterruptedException {
        Wanted.command("age-keygen", "age");
        osmia("secret create backups " + Files.writeString(dir.resolve("restic.env"), variables));
        osmia("cluster update --backup-restic backups --backup-age "
                + cluster.hosts().sh(1, "cd " + dir + "; age-keygen -o key.txt; age-keygen -y key.txt"));
        osmia("cluster backup now");
    }

    /** Runs a script on the manager, in which {@code osmia} is the command. */
    public String script(String text) throws IOException, InterruptedException {
        return cluster.hosts().sh(1, "set -e; osmia() { %s --socket %s \"$@\"; }; %s".formatted(Distribution.launcher(),
                cluster.manager().socket(), text));
    }

    String refusal(String line) throws IOException, InterruptedException {
        Distribution.Result result = cluster.manager().cli(line.split(" "));
        assertThat(result.code()).as(line).isNotZero();
        return result.err();
    }

    /** Creates a service with busybox, and returns the warnings. */
    public String create(String name, String flags, String script) throws IOException, InterruptedException {
        return create(name, flags, PrivateDocker.IMAGE, script);
    }

    String create(String name, String flags, String image, String script) throws IOException, InterruptedException {
        Distribution.Result result = cluster.manager().cli(Stream.concat(
                Stream.of(("service create --no-resolve-image --restart-delay 100ms --name " + name + " " + flags)
                        .split(" ")),
                Stream.of(image, "sh", "-c", script)).toArray(String[]::new));
        assertThat(result.code()).as(result.err()).isZero();
        return result.err();
    }

    /** Runs the docker command against the cluster's socket, and returns both outputs and the exit code. */
    String docker(String line) throws IOException, InterruptedException {
        return cluster.hosts().sh(1,
                "%s -H unix://%s/docker.sock %s 2>&1 && echo exit 0 || echo exit $?".formatted(DockerHost.COMMAND,
                        cluster.manager().stateDir(), line));
    }

    /** Deletes the volume of a stopped service, against the container that holds it. */
    public static void deleteVolume(PrivateEngine engine, String name) throws IOException {
        String users = "/containers/json?filters="
                + URLEncoder.encode("{\"volume\":[\"" + name + "\"]}", StandardCharsets.UTF_8);
        HostCluster.await("the holder of " + name, () -> engine.get(users).contains("osmia-volumes-"));
        for (JsonElement holder : JsonParser.parseString(engine.get(users)).getAsJsonArray()) {
            engine.delete("/containers/" + GoJson.text(holder, "Id") + "?force=1");
        }
        engine.delete("/volumes/" + name);
    }

    /** Kills the container of a task, as a crash would. */
    void crash(Task task) throws IOException {
        engine(cluster.hostOf(task)).post("/containers/" + task.getStatus().getContainer().getContainerId() + "/kill",
                "");
    }

    /** Runs a script on the machine, in the folder of the volume. */
    public String in(int host, String volume, String script) throws IOException, InterruptedException {
        String folder = GoJson.text(JsonParser.parseString(engine(host).get("/volumes/" + volume)), "Mountpoint");
        assertThat(folder).endsWith("/_data");
        return cluster.hosts().sh(host, "set -e; cd " + folder + "; " + script).strip();
    }

    /** Waits for a running task of the service that is none of the former ones. */
    public Task task(String service, Task... former) {
        return Awaitility.await("a new task of " + service).atMost(Node.SOON)
                .ignoreException(StatusRuntimeException.class)
                .until(() -> cluster.running(service).stream().filter(TaskFacts::isRunning)
                        .filter(task -> Stream.of(former).noneMatch(old -> old.getId().equals(task.getId())))
                        .findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
