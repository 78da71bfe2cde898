package io.osmia.engines;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/** A separate Docker Engine for tests, with live-restore. */
public final class PrivateDocker extends PrivateEngine {

    /**
     * The registry "localhost" is inside the engine's network namespace, where there is none. So no test can reach a
     * real registry.
     */
    public static final String IMAGE = "localhost/osmia-test:1";

    /** Whether the images are in containerd's store, as in new installations from Docker 29 on. */
    private static final boolean CONTAINERD = Boolean.getBoolean("osmia.engines.containerd");

    private static final Pattern ID = Pattern.compile("\"Id\":\"([0-9a-f]{64})\"");

    /** Whether the engine writes its firewall rules. It does so on a test host, as it does for users. */
    private final boolean firewall;
    private final boolean remapped;
    private final boolean swarm;

    private PrivateDocker(List<String> machine, boolean remapped, boolean swarm) throws IOException {
        super("oe", machine);
        this.firewall = !machine.isEmpty();
        this.remapped = remapped;
        this.swarm = swarm;
    }

    public static PrivateDocker start() throws Exception {
        return startOn(List.of());
    }

    /** @param machine command prefix that runs a program on a test host */
    public static PrivateDocker startOn(List<String> machine) throws Exception {
        return start(machine, false, false);
    }

    /** An engine that can be in swarm mode, which excludes live-restore. It pulls no image that it has. */
    public static PrivateDocker startForSwarm(List<String> machine) throws Exception {
        return start(machine, false, true);
    }

    /** An engine with {@code userns-remap}. */
    public static PrivateDocker startRemapped() throws Exception {
        return start(List.of(), true, false);
    }

    private static PrivateDocker start(List<String> machine, boolean remapped, boolean swarm) throws Exception {
        Wanted.root();
        Programs.want("dockerd", "docker.io");
        Wanted.command("busybox", "busybox-static");
        Wanted.command("ip", "iproute2");
        PrivateDocker engine = new PrivateDocker(machine, remapped, swarm);
        try {
            engine.run();
            engine.importImage();
            return engine;
        } catch (Exception | Error e) {
            engine.close();
            throw e;
        }
    }

    @Override
    public String image() {
        return IMAGE;
    }

    @Override
    public Path socket() {
        return dir().resolve("docker.sock");
    }

    public URI host() {
        return URI.create("unix://" + socket());
    }

    /** Whether tasks with networks need no pause container on this engine. */
    public boolean hasCdi() throws IOException {
        return get("/info").contains("/run/cdi");
    }

    @Override
    public void run() throws Exception {
        runWith();
    }

    /** Starts the stopped engine with further flags. */
    public void runWith(String... flags) throws Exception {
        forgetContainerd();
        Files.writeString(dir().resolve("daemon.json"), remapped ? "{\"userns-remap\": \"daemon\"}"
                : CONTAINERD ? "{\"features\": {\"containerd-snapshotter\": true}}" : "{}");
        List<String> command = inNamespace(
                "dockerd",
                "--config-file=" + dir().resolve("daemon.json"),
                "--data-root=" + dir().resolve("data"),
                "--exec-root=" + dir().resolve("x"),
                "--host=" + host(),
                "--pidfile=" + dir().resolve("pid"),
                "--storage-driver=" + (CONTAINERD && !remapped ? "native" : "vfs"),
                "--live-restore=" + !swarm,
                "--iptables=" + firewall,
                "--ip6tables=false",
                "--ip-forward=" + firewall,
                "--ip-masq=" + firewall);
        command.addAll(List.of(flags));
        if (remapped) {
            command.addAll(command.indexOf("dockerd"), withSubordinateIds());
        }
        if (swarm) {
            command.addAll(command.indexOf("dockerd"), List.of("env", "DOCKER_SERVICE_PREFER_OFFLINE_IMAGE=1"));
        }
        Process dockerd =
                started(new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(toLog()).start());
        Awaitility.await("dockerd answers")
                .atMost(BOUND)
                .pollInterval(Duration.ofMillis(50))
                .until(() -> !dockerd.isAlive() || answers("/_ping"));
        if (!dockerd.isAlive()) {
            throw new AssertionError("dockerd ended: " + log().lines().toList().getLast());
        }
    }

    /**
     * A command prefix that gives the program private files of subordinate ids, leaving those of the machine unchanged.
     */
    private List<String> withSubordinateIds() throws IOException {
        Files.setPosixFilePermissions(dir(), PosixFilePermissions.fromString("rwx--x--x"));
        Path uids = Files.writeString(dir().resolve("subuid"), "daemon:200000:65536\n");
        Path gids = Files.writeString(dir().resolve("subgid"), "daemon:300000:65536\n");
        SecretsFolder.share();
        return List.of(
                "unshare", "--mount", "sh", "-c",
                "mount --bind " + uids + " /etc/subuid && mount --bind " + gids + " /etc/subgid && exec \"$@\"", "sh");
    }

    /**
     * Waits for the end of the containerd of a killed engine, which the kernel kills too, and deletes its pid file. The next
     * dockerd would wait for it in vain: it may end a moment later, or nothing reaps its process.
     */
    private void forgetContainerd() throws IOException {
        Path file = dir().resolve("x/containerd/containerd.pid");
        if (Files.exists(file)) {
            Path status = Path.of("/proc", Files.readString(file).strip(), "status");
            Awaitility.await("containerd has ended")
                    .atMost(BOUND)
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> hasEnded(status));
            Files.delete(file);
        }
    }

    private static boolean hasEnded(Path status) {
        try {
            return Files.readString(status).contains("State:\tZ");
        } catch (IOException gone) {
            return true; // the file does not exist, or the process ended while it was read
        }
    }

    private void importImage() throws IOException, InterruptedException {
        Path archive = BusyboxRoot.archive(dir().resolve("root"));
        call(
                "POST", "/images/create?fromSrc=-&repo=localhost/osmia-test&tag=1", "application/x-tar",
                Files.readAllBytes(archive));
    }

    @Override
    void clear() throws Exception {
        if (everRan()) {
            if (!running().isAlive()) {
                run();
            }
            release();
            List<String> ids =
                    ID.matcher(get("/containers/json?all=1")).results().map(found -> found.group(1)).toList();
            for (String id : ids) {
                remove(id);
            }
            end(running());
        }
    }

    private void remove(String id) {
        try {
            delete("/containers/" + id + "?force=1&v=1");
        } catch (IOException e) {
            // The container is gone already or being removed.
        }
    }
}
