package io.osmia.itests.input;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.JavaCommand;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Wanted;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The heap that {@code bin/osmia} gives a node on machines and in control groups of different sizes. */
class HeapIT {

    private static final String LIMITS_OF_THE_SMALLEST = "-Dosmia.limits.heap=536870912";

    /** A script that shows the launcher a machine with $2 MiB of memory, and a control group with $3. */
    private static final String SIZED =
            """
            launcher=$1 scratch=$4
            echo "MemTotal: $(($2 * 1024)) kB" >"$scratch/meminfo"
            mount --bind "$scratch/meminfo" /proc/meminfo && mount -t tmpfs none /sys/fs/cgroup || exit 99
            mkdir /sys/fs/cgroup/memory
            echo $(($3 << 20)) | tee /sys/fs/cgroup/memory.max >/sys/fs/cgroup/memory/memory.limit_in_bytes
            exec "$launcher" node --state-dir x
            """;

    @TempDir(factory = OnDisk.class)
    Path dir;

    @BeforeEach
    void mayMount() {
        Wanted.root("mounts a smaller /proc/meminfo");
    }

    private Distribution.Result start(int machine, int group, Map<String, String> settings) throws Exception {
        List<String> command = List.of(
                Wanted.command("unshare", "util-linux").toString(), "-m", "sh", "-c", SIZED, "sized",
                Distribution.launcher(), "" + machine, "" + group, dir.toString());
        Map<String, String> environment = new HashMap<>(settings);
        environment.put("OSMIA_JAVA_HOME", JavaCommand.fakeHome(dir).toString());
        environment.putIfAbsent("OSMIA_HEAP", "");
        environment.putIfAbsent("OSMIA_NODE_OPTS", "");
        Distribution.Result result = Distribution.run(environment, command);
        Wanted.allowed(
                result.code() != 99 && !result.err().startsWith("unshare: "),
                "no mount namespace can be made here (unshare -m)");
        return result;
    }

    @Test
    void itIsAnEighthOfTheMemoryWithinBounds() throws Exception {
        int unlimited = 1 << 30;
        assertThat(start(2_000, unlimited, Map.of()).lines()).contains("-Xmx512m", LIMITS_OF_THE_SMALLEST);
        assertThat(start(8_000, unlimited, Map.of()).lines()).contains("-Xmx1000m", LIMITS_OF_THE_SMALLEST);
        assertThat(start(64_000, unlimited, Map.of()).lines()).contains("-Xmx2048m", LIMITS_OF_THE_SMALLEST);
        assertThat(start(64_000, 6_400, Map.of()).lines()).contains("-Xmx800m", LIMITS_OF_THE_SMALLEST);
    }

    @Test
    void aSizeThatIsSetWinsAndTheLimitsFollowIt() throws Exception {
        assertThat(start(8_000, 8_000, Map.of("OSMIA_HEAP", "3g")).lines())
                .contains("-Xmx3g")
                .doesNotContain(LIMITS_OF_THE_SMALLEST);
        assertThat(start(8_000, 8_000, Map.of("OSMIA_HEAP", "3g", "OSMIA_NODE_OPTS", "-Xmx4g")).lines())
                .containsSubsequence("-Xmx3g", "-Xmx4g");
        assertThat(start(8_000, 8_000, Map.of("OSMIA_NODE_OPTS", "-Xmx4g")).lines())
                .containsSubsequence("-Xmx1000m", "-Xmx4g")
                .doesNotContain(LIMITS_OF_THE_SMALLEST);
    }

    @Test
    void aSizeThatIsNoneIsRefused() throws Exception {
        Distribution.Result result = start(8_000, 8_000, Map.of("OSMIA_HEAP", "3 GB"));

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err()).isEqualTo("osmia: OSMIA_HEAP=3 GB is not a size; write it like 768m or 2g\n");
    }
}
