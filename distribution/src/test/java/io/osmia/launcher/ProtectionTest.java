package io.osmia.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.network.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With the files of cgroup v2. ProtectionIT uses the machine's kernel. */
class ProtectionTest {

    private static final String UNIT = "sys/fs/cgroup/system.slice/own.service/";
    private static final String SCORE = "proc/7/oom_score_adj";

    @TempDir
    Path root;

    private Protection inSubgroupOfAService() throws IOException {
        put("sys/fs/cgroup/cgroup.controllers", "cpu io memory");
        put("proc/7/cgroup", "0::/system.slice/own.service/node");
        put(SCORE, "0");
        for (String group : List.of(UNIT, UNIT + "node/", UNIT + "../")) {
            put(group + "cpu.weight", "100");
            put(group + "io.weight", "default 100");
            put(group + "memory.min", "0");
        }
        put(UNIT + "cgroup.subtree_control", "");
        put(UNIT + "node/cgroup.procs", "5\n7");
        return new Protection(root, 7);
    }

    private void put(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text + "\n");
    }

    @Test
    void theMainProcessOfAServiceTakesWhatItCanAndTheRestHasRemedies() throws IOException {
        Protection protection = inSubgroupOfAService();
        assertThat(protection.findings()).hasSize(4).extracting(Finding::remedy)
                .contains("systemctl set-property own.service CPUWeight=1000");

        protection.take(Map.of("SYSTEMD_EXEC_PID", "7"));
        assertThat(root.resolve(UNIT + "cpu.weight")).hasContent("1000");
        assertThat(root.resolve(UNIT + "cgroup.subtree_control")).as("controllers that systemd 258 stumbles over")
                .content().isBlank();
        assertThat(protection.findings()).extracting(Finding::remedy)
                .containsExactly("systemctl set-property system.slice MemoryMin=256M",
                        "echo bfq >/sys/block/DISK/queue/scheduler");

        put(UNIT + "../memory.min", "max");
        put("sys/block/sda/queue/scheduler", "none [bfq]");
        assertThat(protection.findings()).isEmpty();
    }

    @Test
    void theGroupOfAnotherProgramStays() throws IOException {
        inSubgroupOfAService().take(Map.of("SYSTEMD_EXEC_PID", "5"));

        assertThat(root.resolve(SCORE)).hasContent("-900");
        assertThat(root.resolve(UNIT + "cpu.weight")).hasContent("100");
        assertThat(root.resolve(UNIT + "node/cpu.weight")).hasContent("100");
    }

    @Test
    void theOperatorsValuesStay() throws IOException {
        Protection protection = inSubgroupOfAService();
        put(SCORE, "100");
        put(UNIT + "cpu.weight", "50");
        protection.take(Map.of("SYSTEMD_EXEC_PID", "7"));

        assertThat(root.resolve(SCORE)).hasContent("100");
        assertThat(root.resolve(UNIT + "cpu.weight")).hasContent("50");
    }

    @Test
    void withoutControllersNoSettingIsSuggested() throws IOException {
        Protection protection = inSubgroupOfAService();
        put(SCORE, "-900");
        put("sys/fs/cgroup/cgroup.controllers", "hugetlb");

        assertThat(protection.findings()).singleElement().asString().contains("no CPU controller");
    }

    @Test
    void aKernelWithoutTheFilesIsNoFailure() {
        Protection protection = new Protection(root, 7);
        protection.take(Map.of());

        assertThat(root).isEmptyDirectory();
        assertThat(protection.findings()).hasSize(3);
    }
}
