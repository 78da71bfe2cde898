package io.osmia.agent.internal.space;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonParser;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.model.NodeCondition;
import io.osmia.wire.osmia.DiskSpace;
import io.osmia.wire.osmia.GetRemovedOutputRequest;
import io.osmia.wire.osmia.RemovedOutput;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpaceTest {

    @TempDir
    Path dir;

    private static Set<String> conditions(SpaceMeter meter, long totalMegabytes, long freeMegabytes) {
        return meter
                .judge(List.of(DiskSpace.newBuilder().setTotalBytes(totalMegabytes << 20)
                        .setFreeBytes(freeMegabytes << 20).build()), 0)
                .getConditionsMap().keySet();
    }

    @Test
    void theReserveIsAShareOfSmallDisksAndDoesNotFlap() {
        SpaceMeter meter = new SpaceMeter(dir, new SpaceMeter.Reserve(5, 1 << 30), new SpaceMeter.Reserve(0, 0));
        assertThat(conditions(meter, 1_000_000, 3_000)).isEmpty();
        assertThat(conditions(meter, 1_000, 55)).containsExactly(NodeCondition.DISK_LOW.label());
        assertThat(conditions(meter, 1_000, 45)).containsOnly(NodeCondition.DISK_LOW.label(),
                NodeCondition.DISK_FULL.label());
        assertThat(conditions(meter, 1_000, 55)).containsOnly(NodeCondition.DISK_LOW.label(),
                NodeCondition.DISK_FULL.label());
        assertThat(conditions(meter, 1_000, 200)).isEmpty();
    }

    @Test
    void aDiskWithoutInodesIsFull() throws IOException {
        SpaceMeter meter = new SpaceMeter(dir, new SpaceMeter.Reserve(5, 1 << 30), new SpaceMeter.Reserve(0, 0));
        DiskSpace.Builder disk = DiskSpace.newBuilder().setTotalBytes(4L << 30).setFreeBytes(4L << 30);
        assertThat(meter.judge(List.of(disk.build()), 0).getConditionsMap()).as("without a limit").isEmpty();
        assertThat(meter.judge(List.of(disk.setTotalInodes(260_000).setFreeInodes(9).build()), 0)
                .getConditionsOrThrow(NodeCondition.DISK_FULL.label())).endsWith("free inodes fell below 2600");
    }

    @Test
    void keptOutputIsFoundByItsServiceUntilItExpires() throws IOException {
        KeptOutput kept = new KeptOutput(dir, Duration.ofHours(1), new ExecutorRegistry());
        for (String name : List.of("web.a", "web.b", "webs.c")) {
            kept.write(name, RemovedOutput.newBuilder().setTaskId(name).build());
        }
        GetRemovedOutputRequest.Builder request = GetRemovedOutputRequest.newBuilder().setServiceId("web");
        assertThat(kept.next(request.build()).getTaskId()).isEqualTo("web.a");
        Files.setLastModifiedTime(dir.resolve("web.a"), FileTime.from(Instant.EPOCH));
        kept.expire(Instant.EPOCH.plus(Duration.ofMinutes(61)));
        assertThat(kept.next(request.build()).getTaskId()).isEqualTo("web.b");
        assertThat(kept.next(request.setAfterTaskId("b").build()).getTaskId()).isEmpty();
    }

    private Path imageFolder(String driver, String socket) throws IOException {
        Path config = Files.writeString(dir.resolve("config.toml"), "#root = '/'\nroot = \"" + dir + "\" # moved\n");
        return EngineFolders.of(JsonParser.parseString("""
                {"DockerRootDir": "/data", "DriverStatus": [["driver-type", "%s"]], "Containerd": {"Address": "%s"}}
                """.formatted(driver, socket)), config).orElseThrow().images();
    }

    @Test
    void theSystemsContainerdHasTheImagesWhateverTheDataRootIs() throws IOException {
        assertThat(imageFolder("io.containerd.snapshotter.v1", "/run/containerd/containerd.sock")).isEqualTo(dir);
        assertThat(imageFolder("io.containerd.snapshotter.v1", "/run/docker/containerd/containerd.sock"))
                .isEqualTo(imageFolder("overlay2", "/run/containerd/containerd.sock")).isEqualTo(Path.of("/data"));
        assertThat(EngineFolders.of(JsonParser.parseString("{\"DockerRootDir\": \"/data\"}"), dir.resolve("absent")))
                .contains(new EngineFolders(Path.of("/data"), Path.of("/data")));
    }

    @Test
    void dockerFromASnapDegradesTheNodeUntilItIsReplaced() {
        SpaceMeter.Reserve none = new SpaceMeter.Reserve(0, 0);
        SpaceMeter meter = new SpaceMeter(Path.of("/var/lib/osmia"), none, none);
        EngineFolders snap = new EngineFolders(Path.of("/var/snap/docker/common/var-lib-docker"), dir);
        meter.engineFolders(snap);
        assertThat(meter.judge(List.of(), 0).getConditionsOrThrow(NodeCondition.DEGRADED.label())).contains("snap");
        meter.engineFolders(new EngineFolders(dir, dir));
        assertThat(meter.judge(List.of(), 0).toString()).doesNotContain("snap");
        assertThat(snap.objectionTo(Path.of("/home/anna/osmia"))).isEmpty();
    }

    @Test
    @Tag("slow")
    void aSlowDescriptionOfTheEngineIsAwaited() throws Exception {
        Path socket = dir.resolve("s");
        try (ServerSocketChannel engine = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            engine.bind(UnixDomainSocketAddress.of(socket));
            var folders = new FutureTask<>(new EngineImages(socket)::folders);
            Thread.startVirtualThread(folders);
            try (SocketChannel call = engine.accept()) {
                assertThat(folders).failsWithin(Duration.ofSeconds(11)).withThrowableOfType(TimeoutException.class);
                call.write(StandardCharsets.UTF_8
                        .encode("HTTP/1.1 200 OK\r\nContent-Length: 22\r\n\r\n{\"DockerRootDir\":\"/d\"}"));
                assertThat(folders.get(10, TimeUnit.SECONDS)).map(EngineFolders::data).contains(Path.of("/d"));
            }
        }
    }
}
