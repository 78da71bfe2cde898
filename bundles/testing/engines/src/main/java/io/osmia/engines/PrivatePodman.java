package io.osmia.engines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/** A separate Podman for tests. */
public final class PrivatePodman extends PrivateEngine {

    public static final String IMAGE = "localhost/osmia-test:1";

    private PrivatePodman(List<String> machine) throws IOException {
        super("op", machine);
    }

    public static PrivatePodman start() throws Exception {
        return startOn(List.of());
    }

    /** @param machine command prefix that runs a program on a test host */
    public static PrivatePodman startOn(List<String> machine) throws Exception {
        Wanted.root();
        Programs.want("podman", "podman");
        Programs.want("conmon", "conmon");
        Programs.want("runc", "runc");
        Wanted.that(Programs.exists("/usr/lib/podman/netavark"), "install the Debian package netavark");
        Wanted.command("busybox", "busybox-static");
        Programs.want("iptables", "iptables");
        Wanted.command("ip", "iproute2");
        PrivatePodman podman = new PrivatePodman(machine);
        try {
            podman.configure();
            podman.importImage();
            podman.run();
            return podman;
        } catch (Exception | Error e) {
            podman.close();
            throw e;
        }
    }

    private void configure() throws IOException {
        String init = "/usr/bin/tini-static";
        // It stands for the machine's /etc/hosts, with the line that Debian writes for the machine's name.
        Path hosts = Files.writeString(dir().resolve("hosts"), "127.0.0.1 localhost\n127.0.1.1 podman-machine\n");
        // runc and limits below those of the machine are necessary in virtual machines without CAP_SYS_RESOURCE and
        // with both cgroup versions.
        Files.writeString(dir().resolve("containers.conf"), """
                [containers]
                default_ulimits = ["nofile=20000:20000", "nproc=32768:32768"]
                log_driver = "k8s-file"
                base_hosts_file = "%3$s"
                %1$s
                [engine]
                %1$s
                runtime = "runc"
                cgroup_manager = "cgroupfs"
                events_logger = "file"
                [network]
                network_backend = "netavark"
                network_config_dir = "%2$s"
                """.formatted(Programs.exists(init) ? "init_path = \"" + init + "\"" : "", dir().resolve("net"),
                hosts));
        // For a PrivateRegistry. Docker allows loopback addresses without TLS by itself. Images with short names
        // such as redis are built by tests, and must not be pulled.
        Files.writeString(dir().resolve("registries.conf"), """
                [[registry]]
                location = "127.0.0.1"
                insecure = true
                [[registry]]
                location = "docker.io"
                blocked = true
                """);
        Files.writeString(dir().resolve("storage.conf"), """
                [storage]
                driver = "vfs"
                graphroot = "%s"
                runroot = "%s"
                """.formatted(dir().resolve("root"), dir().resolve("run")));
    }

    @Override
    public String image() {
        return IMAGE;
    }

    @Override
    public Path socket() {
        return dir().resolve("sock");
    }

    private ProcessBuilder command(String... words) {
        List<String> command = new ArrayList<>(inNamespace(
                "podman",
                "--root=" + dir().resolve("root"),
                "--runroot=" + dir().resolve("run"),
                "--tmpdir=" + dir().resolve("tmp")));
        command.addAll(List.of(words));
        ProcessBuilder builder = new ProcessBuilder(command).directory(dir().toFile()).redirectErrorStream(true);
        builder.environment().put("CONTAINERS_CONF", dir().resolve("containers.conf").toString());
        builder.environment().put("CONTAINERS_STORAGE_CONF", dir().resolve("storage.conf").toString());
        builder.environment().put("CONTAINERS_REGISTRIES_CONF", dir().resolve("registries.conf").toString());
        return builder.redirectOutput(toLog());
    }

    @Override
    public void run() throws Exception {
        Files.deleteIfExists(socket());
        Process service = started(command("system", "service", "--time=0", "unix://" + socket()).start());
        Awaitility.await("podman listens").atMost(BOUND).pollInterval(Duration.ofMillis(20))
                .until(() -> !service.isAlive() || listens());
        Wanted.that(service.isAlive(), "podman does not run on this machine: " + log());
    }

    private void importImage() throws IOException, InterruptedException {
        Path tar = BusyboxRoot.archive(dir().resolve("rootfs"));
        Process imported = command("import", "--change", "CMD [\"sh\"]", tar.toString(), IMAGE).start();
        boolean ended = imported.waitFor(BOUND.toSeconds(), TimeUnit.SECONDS);
        Wanted.that(ended && imported.exitValue() == 0, "podman does not run on this machine: " + log());
    }

    @Override
    void clear() throws Exception {
        if (everRan()) {
            kill();
        }
        Process cleared = command("rm", "--all", "--force", "--time=0").start();
        cleared.waitFor(BOUND.toSeconds(), TimeUnit.SECONDS);
        // The monitor processes of exec sessions stay for some minutes to report the exit code.
        ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains(dir() + "/"))
                .forEach(ProcessHandle::destroyForcibly);
    }
}
