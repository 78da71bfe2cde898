package io.osmia.agent.internal.pressure;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemoryEvictionTest {
    private static final long THRESHOLD = 200L << 20;

    private final List<Task> running = new ArrayList<>();
    private final List<String> evicted = new ArrayList<>();
    private final Path proc;
    private final Path root;
    private MemoryEviction eviction;
    private long stalled = 1;

    MemoryEvictionTest(@TempDir Path root) throws IOException {
        proc = Files.createDirectory(root.resolve("proc"));
        this.root = root;
        memory(199, 0);
        eviction = new MemoryEviction(THRESHOLD, root, () -> running, evicted::add);
    }

    private void memory(int available, int swap) throws IOException {
        Files.writeString(proc.resolve("meminfo"),
                "MemTotal:  8000000 kB\nMemAvailable:  %d kB\nSwapFree:  %d kB\n".formatted(available << 10,
                        swap << 10));
    }

    private void withoutSetting() {
        eviction = new MemoryEviction(-1, root, () -> running, evicted::add);
    }

    /** A round in which processes wait for memory for this many milliseconds. */
    private void stall(int millis) throws IOException {
        stalled += millis * 1000L;
        Files.writeString(Files.createDirectories(proc.resolve("pressure")).resolve("memory"), "some total=" + stalled);
        rounds(1);
    }

    /** The task with the process id 10 grows by 40 MiB in each round. */
    private void leak(int rounds, int stallMillis) throws IOException {
        for (int round = 1; round <= rounds && evicted.isEmpty(); round++) {
            process(10, 1, 100 + 40 * round);
            stall(stallMillis);
        }
    }

    @Test
    void byDefaultAFullMachineLosesNoTaskWhileNothingStalls() throws IOException {
        task("leak", 10, 100, 0);
        memory(60, 0);
        withoutSetting();
        leak(20, 0);
        assertThat(evicted).isEmpty();
    }

    @Test
    void atTheFirstStallOnlyATaskThatWouldUseUpTheRestIsEvicted() throws IOException {
        task("leak", 10, 100, 0);
        task("large", 20, 900, 0);
        memory(150, 0);
        withoutSetting();
        for (int round = 0; round < 20; round++) {
            stall(50);
        }
        assertThat(evicted).isEmpty();
        leak(5, 50);
        assertThat(evicted).containsExactly("leak");
    }

    @Test
    void freeSwapGivesAGrowingTaskRoom() throws IOException {
        task("leak", 10, 100, 0);
        memory(150, 2000);
        withoutSetting();
        leak(20, 50);
        assertThat(evicted).isEmpty();
    }

    @Test
    void aMachineThatThrashesLosesItsWritersOfDataLast() throws IOException {
        task("database", 10, 900, 0);
        Task.Builder writer = running.removeFirst().toBuilder();
        writer.getSpecBuilder().getContainerBuilder().addMountsBuilder().setType(Mount.Type.VOLUME).setSource("data")
                .setTarget("/data");
        running.add(writer.build());
        task("web", 20, 100, 0);
        memory(50, 0);
        withoutSetting();
        for (int round = 0; round < 4; round++) {
            stall(400);
        }
        assertThat(evicted).containsExactly("web");
    }

    @Test
    void theLimitOfAGroupAroundTheNodeCountsForTheTasksInIt() throws IOException {
        Files.writeString(Files.createDirectory(proc.resolve("self")).resolve("cgroup"), "0::/machine/osmia\n");
        task("inside", 10, 100, 0);
        group(10, "0::/machine/other\n", "machine", "anon 1050000000\n");
        Files.writeString(root.resolve("sys/fs/cgroup/machine/memory.max"), "1073741824\n");
        task("outside", 20, 900, 0);
        memory(5000, 0);
        withoutSetting();
        for (int round = 0; round < 4; round++) {
            stall(400);
        }
        assertThat(evicted).containsExactly("inside");
    }

    private void process(int pid, int parent, int mebibytes) throws IOException {
        Files.writeString(Files.createDirectories(proc.resolve(Integer.toString(pid))).resolve("status"),
                "Name:\tPPid: 7\nPPid:\t%d\nRssAnon:\t  %d kB\nRssFile:\t 999999 kB\n".formatted(parent,
                        mebibytes * 1024));
    }

    private void task(String id, int pid, int mebibytes, long reserved) throws IOException {
        Task.Builder task = Task.newBuilder().setId(id);
        task.getStatusBuilder().getContainerBuilder().setPid(pid);
        task.getSpecBuilder().getResourcesBuilder().getReservationsBuilder().setMemoryBytes(reserved << 20);
        running.add(task.build());
        process(pid, 1, mebibytes);
    }

    private void rounds(int count) {
        for (int i = 0; i < count; i++) {
            eviction.look();
        }
    }

    @Test
    void theTaskWhoseProcessesAreFurthestAboveItsReservationIsEvicted() throws IOException {
        task("database", 10, 900, 1000);
        task("proxy", 20, 100, 0);
        task("leak", 30, 40, 0);
        process(31, 30, 40);
        process(32, 31, 40);
        rounds(1);
        assertThat(evicted).containsExactly("leak");
    }

    @Test
    void neitherSmallTasksNorThoseWithoutAProcessIdAreEvictedForAnotherProgram() throws IOException {
        process(1, 0, 5000);
        task("small", 10, 64, 0);
        running.add(Task.newBuilder().setId("elsewhere").build());
        rounds(1);
        assertThat(evicted).isEmpty();
        assertThat(eviction.condition()).isEmpty();
    }

    @Test
    void theNextEvictionWaitsForTheEndOfTheFormerTask() throws IOException {
        task("large", 10, 500, 0);
        task("next", 20, 100, 0);
        rounds(1);
        Files.delete(proc.resolve("10/status"));
        rounds(MemoryEviction.PATIENCE);
        assertThat(evicted).containsExactly("large");
        rounds(1);
        assertThat(evicted).containsExactly("large", "next");
    }

    @Test
    void withEnoughMemoryTheEvictionsAndTheirReportEnd() throws IOException {
        task("leak", 10, 500, 0);
        rounds(1);
        memory(200, 0);
        rounds(MemoryEviction.REPORTED);
        assertThat(eviction.condition()).hasValue("task leak was evicted for lack of memory");
        rounds(1);
        assertThat(eviction.condition()).isEmpty();
        assertThat(evicted).hasSize(1);
    }

    private void group(int pid, String line, String folder, String statistics) throws IOException {
        Files.writeString(proc.resolve(pid + "/cgroup"), line);
        Files.writeString(
                Files.createDirectories(proc.resolveSibling("sys/fs/cgroup/" + folder)).resolve("memory.stat"),
                statistics);
    }

    @Test
    void aGroupOfItsOwnCountsTheSharedMemoryOfATaskAndThePagesOfItsForksOnce() throws IOException {
        task("forks", 10, 100, 0);
        process(11, 10, 100);
        group(10, "4:memory:/osmia/forks\n0::/\n", "memory/osmia/forks",
                "total_cache 900000000\ntotal_rss 100000000\n");
        task("shared", 20, 1, 0);
        group(20, "0::/osmia/shared/inner\n", "osmia/shared", "anon 1000000\nshmem 150000000\n");
        task("ungrouped", 30, 1, 0);
        group(30, "0::/osmia.service\n", "osmia.service", "anon 900000000\n");
        rounds(1);
        assertThat(evicted).containsExactly("shared");
    }

    @Test
    void theLowestPriorityIsEvictedFirstUnlessItKeepsToItsReservation() throws IOException {
        task("shop", 10, 900, 0);
        task("batch", 20, 100, 0);
        task("larger-batch", 30, 200, 0);
        task("modest", 40, 500, 500);
        Map<String, String> priorities = Map.of("shop", "0", "batch", "-1", "larger-batch", "-1", "modest", "-9");
        running.replaceAll(
                task -> task.toBuilder()
                        .setServiceAnnotations(
                                Annotations.newBuilder().putLabels("osmia.priority", priorities.get(task.getId())))
                        .build());

        rounds(1);

        assertThat(evicted).containsExactly("larger-batch");
    }
}
