package io.osmia.itests.input;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Services;
import io.osmia.itests.harness.SmallDisk;
import io.osmia.itests.problems.Operator;
import io.osmia.wire.swarmkit.ListServicesRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A disk that becomes full, and has free space again later. */
class DiskFullIT {

    /** Size of the test disk: enough for the framework's cache, the reserved space, and a little more. */
    private static final long DISK_BYTES = 160L << 20;

    /**
     * Maximum number of writes that may still succeed, because the free space is only checked once a second and after
     * each mebibyte.
     */
    private static final int BOUND = 20_000;

    @TempDir(factory = OnDisk.class)
    Path dir;

    @Test
    void writesAreRefusedWhatWasAcknowledgedStaysAndTheyGoOnWhenThereIsSpace() throws Exception {
        try (SmallDisk disk = SmallDisk.make(dir, DISK_BYTES);
                Node node = new Node(disk.root().resolve("n"))) {
            node.start();
            List<String> acknowledged = new ArrayList<>();
            Services.create(node, "before", 0, "true");
            acknowledged.add("before");

            disk.fill();
            Status status = createUntilRefused(node, acknowledged);
            assertThat(status.getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
            assertThat(status.getDescription()).startsWith("the disk of the manager's state directory is full");
            assertThat(names(node)).containsExactlyInAnyOrderElementsOf(acknowledged);

            long pid = node.process().pid();
            disk.empty();
            Services.create(node, "after", 0, "true");
            acknowledged.add("after");
            assertThat(node.process().pid()).isEqualTo(pid);
            assertThat(node.process().isAlive()).isTrue();
            assertThat(names(node)).containsExactlyInAnyOrderElementsOf(acknowledged);

            node.kill();
            node.start();
            assertThat(names(node)).containsExactlyInAnyOrderElementsOf(acknowledged);
        }
    }

    @Test
    void theOnlyManagerRemovesATaskThatTakesEachFreeBlock() throws Exception {
        try (SmallDisk disk = SmallDisk.make(dir, DISK_BYTES);
                Node node = new Node(disk.root().resolve("n"))) {
            node.start();
            Services.create(node, "greedy", 1, "sh", "-c",
                    "until [ -e $0.go ]; do sleep 0.1; done; while :; do cat /dev/zero >>$0; done 2>/dev/null",
                    disk.root() + "/big");
            node.awaitRunning(1, Node.SOON);
            ProcessHandle greedy =
                    ProcessHandle.of(node.running().getFirst().getStatus().getContainer().getPid()).orElseThrow();
            Files.createFile(disk.root().resolve("big.go"));
            Awaitility.await("a full disk").atMost(Node.SOON)
                    .until(() -> disk.root().toFile().getUsableSpace() < 1 << 16);

            new Operator(node).runs("service rm greedy");
            assertThat(greedy.onExit()).succeedsWithin(Node.SOON);
        }
    }

    @Test
    void aManagerThatStartsOnAFullDiskWithoutItsReserveSaysWhyItHasNoLeader() throws Exception {
        try (SmallDisk disk = SmallDisk.make(dir, DISK_BYTES);
                Node node = new Node(disk.root().resolve("n"))) {
            node.start();
            node.terminate();
            Files.deleteIfExists(node.stateDir().resolve("raft/reserve"));
            Path little = Files.write(disk.root().resolve("little"), new byte[256 << 10]);
            disk.fill();
            Files.delete(little); // enough for the start, and not for a segment
            node.launch();
            Awaitility.await().atMost(Node.SOON).untilAsserted(
                    () -> assertThat(node.cli("status").out()).contains("manager-log-failed",
                            "No space left on device"));

            disk.empty();
            Awaitility.await().atMost(Node.SOON).until(() -> node.cli("network", "create", "after").code() == 0);
        }
    }

    private static Status createUntilRefused(Node node, List<String> acknowledged) {
        for (int i = 0; i < BOUND; i++) {
            try {
                Services.create(node, "full-" + i, 0, "true");
                acknowledged.add("full-" + i);
            } catch (StatusRuntimeException e) {
                return e.getStatus();
            }
        }
        throw new AssertionError("nothing was refused");
    }

    private static List<String> names(Node node) {
        return node.control().listServices(ListServicesRequest.getDefaultInstance()).getServicesList().stream()
                .map(service -> service.getSpec().getAnnotations().getName())
                .toList();
    }
}
