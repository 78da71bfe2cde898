package io.osmia.itests.input;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SmallDisk;
import io.osmia.itests.harness.Wanted;
import io.osmia.model.AgeFile;
import io.osmia.model.AgeKey;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Scheduled backups, with the programs age and restic. */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ClusterBackupsIT {

    @TempDir(factory = OnDisk.class)
    Path dir;

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Node.SOON).pollInterval(Duration.ofSeconds(1)).untilAsserted(assertion);
    }

    private static String osmia(Node node, String words) {
        Distribution.Result result = node.cli(words.split(" "));
        assertThat(result.code()).as(words + ": " + result.err()).isZero();
        return result.out();
    }

    private String sh(String script) throws Exception {
        Distribution.Result result =
                Distribution.run(Map.of("RESTIC_REPOSITORY", "repository", "RESTIC_PASSWORD", "a b"),
                        List.of("sh", "-ec", "cd " + dir + "; " + script));
        assertThat(result.code()).as(script + ": " + result.err()).isZero();
        return result.out().strip();
    }

    @Test
    void copiesSurviveAFullTargetAndRestoreTheCluster() throws Exception {
        Wanted.command("age", "age");
        Wanted.command("restic", "restic");
        String recipient =
                sh("age-keygen -o key; age-keygen -o wrong; age-keygen -y key; head -c 200000 /dev/urandom >large");
        try (SmallDisk disk = SmallDisk.make(dir, 64 << 20); Cluster cluster = Cluster.inJvm(dir)) {
            Node leader = cluster.found("a");
            Node follower = cluster.joinManager("b");
            osmia(leader, "config create large " + dir.resolve("large"));
            ageReadsOurFilesAndWeReadItsFiles(leader, recipient);
            assertThat(osmia(leader, "status")).contains("no copy is stored outside of");
            assertThat(leader.cli("cluster", "update", "--backup-folder", "/mnt").err()).contains("--backup-age");
            assertThat(leader.cli("cluster", "update", "--backup-age", recipient, "--backup-restic", "none").err())
                    .contains("no secret none");

            disk.fill();
            osmia(leader, "secret create backups " + Files.writeString(dir.resolve("variables"),
                    "\uFEFFRESTIC_REPOSITORY=" + dir.resolve("repository") + "\r\nRESTIC_PASSWORD='a b'\r\n"));
            osmia(leader, "cluster update --backup-keep 1 --backup-restic backups --backup-age " + recipient
                    + " --backup-folder " + disk.root());
            eventually(() -> assertThat(osmia(leader, "problem ls")).contains("backup-not-copied", "nearly full",
                    "no folder"));
            sh("mkdir repository");
            disk.empty();
            osmia(follower, "cluster backup now");
            osmia(leader, "cluster backup now");
            eventually(() -> assertThat(osmia(leader, "status")).doesNotContain("was not copied off",
                    "no copy is stored outside of"));
            assertThat(osmia(follower, "cluster backup verify").lines().filter(line -> line.endsWith("whole")))
                    .hasSize(3);
            assertThat(sh("ls repository/snapshots")).hasLineCount(1);

            osmia(leader, "node demote b");
            eventually(() -> assertThat(follower.stateDir().resolve("backups")).doesNotExist());
            follower.terminate();
            leader.terminate();
            sh("restic --no-cache dump --tag osmia-cluster latest cluster.age >fetched");
            String restore = Distribution.launcher() + " cluster restore --state-dir " + dir.resolve("c")
                    + " fetched --identity ";
            assertThat(sh("! " + restore + "wrong 2>&1")).contains("encrypted with a different key");
            assertThat(dir.resolve("c")).doesNotExist();
            sh(restore + "key");
            Node restored = cluster.add("c");
            restored.launch();
            eventually(() -> assertThat(osmia(restored, "config ls")).contains("large"));

            osmia(restored, "cluster backup now");
            assertThat(sh("ls repository/snapshots")).as("one copy of each origin").hasLineCount(2);
            String again = Distribution.launcher() + " cluster restore --state-dir d --identity key --restic variables";
            String origin = sh("! " + again + " 2>&1").replaceAll("(?s).*--from:\\s+(\\w+).*", "$1");
            assertThat(sh(again + " --from " + origin)).contains("fetched the backup of " + origin + " (");
        }
    }

    @Test
    void ageAgreesAtTheBordersOfChunks() throws Exception {
        Wanted.command("age", "age");
        AgeKey key = AgeKey.ofUnlockKey(new byte[32]);
        Files.writeString(dir.resolve("key"), key.identityText());
        for (int length : List.of(65_535, 65_536, 65_537, 131_072)) {
            try (OutputStream file = Files.newOutputStream(dir.resolve("ours"));
                    OutputStream out =
                            AgeFile.encrypting(file, List.of(AgeKey.newIdentity().toRecipient(), key.toRecipient()))) {
                out.write(new byte[length]);
            }
            sh("age -d -i key -o clear ours; age -e -i key -o theirs clear");
            try (InputStream in = AgeFile.open(dir.resolve("theirs"), List.of(key))) {
                assertThat(in).hasBinaryContent(new byte[length]);
            }
        }
    }

    private void ageReadsOurFilesAndWeReadItsFiles(Node node, String recipient) throws Exception {
        osmia(node, "cluster backup --age " + recipient + " " + dir.resolve("ours"));
        sh("age -d -i key -o clear ours; age -r " + recipient + " -o theirs clear");
        sh(Distribution.launcher() + " --socket " + node.socket() + " cluster backup --age " + recipient
                + " - | age -d -i key -o piped");
        osmia(node, "cluster backup verify " + dir.resolve("piped"));
        osmia(node, "cluster backup verify " + dir.resolve("theirs") + " --identity " + dir.resolve("key"));
        assertThat(node.cli("cluster", "backup", "verify", dir.resolve("ours").toString()).err())
                .contains("a different key");
    }
}
