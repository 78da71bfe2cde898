package io.osmia.itests.network;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.GrowthLog;
import io.osmia.itests.harness.Jcmd;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Deploys the README's example again and again, with each manager in a control group of 512 MiB without swap. */
@LongTest
@Tag("soak")
@ExtendWith(NodeLogs.class)
@Timeout(value = 1, unit = TimeUnit.DAYS)
class MemorySoakIT {

    private static final Path FIRST_VERSION = Path.of("/sys/fs/cgroup/memory");

    /** Of this many deployments, one replaces the web servers; the others change a label. */
    private static final int PER_ROUND = 25;
    private static final Duration ROUND = Duration.ofMinutes(1);

    private static final String LAUNCHER = """
            #!/bin/sh -e
            group=%s-$$
            mkdir $group
            for limit in max=512M swap.max=0 limit_in_bytes=512M swappiness=0; do
                [ ! -e $group/memory.${limit%%=*} ] || echo ${limit#*=} >$group/memory.${limit%%=*}
            done
            grep -qsx 536870912 $group/memory.max $group/memory.limit_in_bytes
            echo $$ >$group/cgroup.procs
            exec %s "$@"
            """;

    @TempDir(factory = OnDisk.class)
    private Path dir;

    @Test
    void noManagerIsKilled() throws Exception {
        Path groups = (Files.exists(FIRST_VERSION) ? FIRST_VERSION : FIRST_VERSION.getParent()).resolve("osmia-soak");
        Path launcher = Files.writeString(dir.resolve("osmia"), LAUNCHER.formatted(groups, Distribution.launcher()));
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        try (HttpsCluster https = new HttpsCluster(dir)) {
            https.cluster.of(launcher);
            https.start(Duration.ofDays(1));
            https.osmia("secret create db-password " + Files.writeString(dir.resolve("password"), "x"));
            Process manager = https.cluster.on(1).process();
            Instant end = Instant.now().plus(Duration.ofMinutes(Long.getLong("osmia.soak.minutes", 1)));
            try (var _ = new GrowthLog(getClass(), () -> manager)) {
                for (int round = 1; Instant.now().isBefore(end); round++) {
                    Instant next = Instant.now().plus(ROUND);
                    deploy(https, round);
                    Thread.sleep(Duration.between(Instant.now(), next));
                    HostCluster.await("the site answers",
                            () -> https.get(1, "https://shop.localhost").contains("10.0.0.2"));
                    assertThat(https.cluster.ready()).isEqualTo(HttpsCluster.MACHINES);
                }
            }
            System.out.printf("live heap: %d MB%n", Jcmd.liveBytes(manager) >> 20);
        } finally {
            Distribution.run(Map.of(), List.of("sh", "-c", "find " + groups + "-* -type d -delete"));
        }
    }

    private void deploy(HttpsCluster https, int round) throws IOException {
        for (int i = 1; i <= PER_ROUND; i++) {
            String stack = HttpsCluster.exampleOfTheReadme()
                    .replace("  web:\n", "  web:\n    environment: [VERSION=" + round + "]\n")
                    .replace("labels: {", "labels: {deployment: '" + i + "', ");
            https.osmia("stack deploy " + (i == 1 ? "--wait " : "--detach ") + "-c "
                    + Files.writeString(dir.resolve("shop.yml"), stack) + " shop");
        }
    }
}
