package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivatePodman;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Rules 4.2.5 and 4.2.6 on a manager with Docker and a worker with Podman. The device is {@code /dev/zero} under another name. */
@ExtendWith(NodeLogs.class)
class DevicesIT {

    private static final String VOLUMES = "/var/lib/docker/volumes";
    private static final String READS = "[ \"$(head -c 4 /dev/probe | wc -c)\" = 4 ]";

    @TempDir(factory = OnDisk.class)
    Path dir;

    private Node manager;

    @Test
    void containersGetTheAccessThatTheirNodeAllows() throws Exception {
        try (PrivateDocker docker = PrivateDocker.start();
                PrivatePodman podman = PrivatePodman.start();
                AutoCloseable _ = cdiFile();
                Cluster cluster = Cluster.in(dir)) {
            String both = "/dev/zero, shm-size, pid, ipc, resource:probe, osmia.test/*";
            configure("m", "docker", "pull = never\nhost = unix://" + docker.socket(), both + ", privileged");
            configure("w", "podman", "socket = " + podman.socket(), both);
            manager = cluster.found("m", "--executor", "docker", "--generic-node-resources",
                    "probe=/dev/zero:/dev/probe");
            cluster.joinWorker("w", "--executor", "podman");
            cluster.awaitAllReady();
            docker.post("/images/" + docker.image() + "/tag?repo=localhost/osmia-test&tag=1", "");

            completes("path", "--mode global-job --device /dev/zero:/dev/probe:r --shm-size 3m",
                    READS + " && df -k /dev/shm | grep -q ' 3072 '");
            completes("namespaces", "--mode global-job --pid host --ipc host",
                    "[ $$ != 1 ] && [ $(readlink /proc/self/ns/ipc) = '"
                            + Files.readSymbolicLink(Path.of("/proc/self/ns/ipc")) + "' ]");
            completes("root", "--mode global-job --mount type=bind,source=/,target=/host,readonly",
                    "[ -S /host" + docker.socket() + " ]");
            completes("cdi", "--mode replicated-job --constraint node.role==worker --device osmia.test/probe=zero",
                    READS);

            create("alone", "--replicas 2 --generic-resources probe=1 --device resource:probe",
                    READS + " && sleep 1000");
            waits("alone", "insufficient resources");
            manager.awaitRunning(1, Node.SOON);
            if (Files.notExists(Path.of(VOLUMES))) {
                create("agent", "--constraint node.role==worker --mount type=bind,target=/v,source=" + VOLUMES, "true");
                waits("agent", "mount source " + VOLUMES + " does not exist with Podman on 1 node");
            }
            create("refused", "--privileged --constraint node.role==worker", "true");
            String task = waits("refused",
                    "host access not allowed (privileged) by the executor's setting 'allow' on 1 node");
            assertThat(manager.cli("task", "why", task).out()).contains("host access not allowed (privileged)");
            assertThat(create("file", "--device /etc/shadow", "true").err())
                    .contains("'/etc/shadow' is not a device below /dev");
        }
    }

    private void configure(String node, String executor, String engine, String allow) throws IOException {
        Path conf = Files.createDirectories(dir.resolve(node).resolve("conf"));
        Files.writeString(conf.resolve("io.osmia.executor." + executor + ".cfg"), engine + "\nallow = " + allow + "\n");
    }

    /** Writes a CDI file on this machine, because Podman reads device descriptions only from the machine's folders. */
    private static AutoCloseable cdiFile() throws IOException {
        Path file = Files.createDirectories(Path.of("/var/run/cdi")).resolve("osmia-test.json");
        Files.writeString(file, """
                {"cdiVersion": "0.5.0", "kind": "osmia.test/probe", "devices": [{"name": "zero", "containerEdits":
                  {"deviceNodes": [{"path": "/dev/probe", "hostPath": "/dev/zero"}]}}]}
                """);
        return () -> Files.deleteIfExists(file);
    }

    private Distribution.Result create(String name, String flags, String script) {
        String line = "service create --name " + name + " --restart-condition none --stop-signal KILL " + flags + " "
                + PrivatePodman.IMAGE + " sh -c";
        return manager.cli(Stream.concat(Stream.of(line.split(" ")), Stream.of(script)).toArray(String[]::new));
    }

    private void completes(String name, String flags, String script) {
        Distribution.Result result = create(name, flags + " --wait --timeout 2m", script);
        assertThat(result.code()).as(result.err()).isZero();
    }

    /** Returns the id of a task of the service that waits for this reason. */
    private String waits(String service, String reason) {
        return Awaitility.await(service + " waits: " + reason).atMost(Node.SOON).until(() -> manager.tasks().stream()
                .filter(task -> task.getServiceAnnotations().getName().equals(service)
                        && task.getStatus().getErr().contains(reason))
                .findFirst(), Optional::isPresent).orElseThrow().getId();
    }
}
