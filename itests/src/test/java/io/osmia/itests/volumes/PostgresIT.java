package io.osmia.itests.volumes;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.network.HostCluster;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** PostgreSQL under a writer. The database begins on the manager; the drain and the rehearsal lead to the other engine. */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class PostgresIT {

    @TempDir(factory = OnDisk.class)
    private Path dir;

    private VolumeHosts hosts;
    private HostCluster cluster;

    @AfterEach
    void close() {
        if (hosts != null) {
            hosts.close();
        }
    }

    @Test
    void onDockerWithS3NoRowAndNoBackupIsLost() throws Exception {
        start(2);
        walk(PrivateS3.start(cluster.hosts(), dir.resolve("s3")).variables("owner"));
    }

    @Test
    void onPodmanNoRowAndNoBackupIsLost() throws Exception {
        start(1);
        walk("RESTIC_REPOSITORY=" + Files.createDirectory(dir.resolve("repository")) + "\n");
    }

    private void start(int podman) throws Exception {
        Wanted.command("restic", "restic");
        Wanted.command("rsync", "rsync");
        hosts = new VolumeHosts(dir, 2, podman);
        cluster = hosts.start();
        PostgresImage.build(hosts.engine(1), dir);
        PostgresImage.build(hosts.engine(2), dir);
    }

    private void walk(String repository) throws Exception {
        hosts.useRepository(dir, repository + "RESTIC_PASSWORD=ab$cd # part of it\n");
        hosts.osmia("node pause n2");
        hosts.osmia(
                "service create --wait --no-resolve-image --name db --stop-signal INT --backup @yearly --backup-keep 2"
                        + " --volume data:" + PostgresImage.DATA + " " + PostgresImage.NAME);
        hosts.osmia("node activate n2");
        sql(1, "create table rows (id uuid)");
        try (RowWriter writer = new RowWriter(dir.resolve("rows"), hosts.engine(1), hosts.engine(2))) {
            writer.more();
            restart(writer, "service update --update-order stop-first --rollback-order start-first --env-add A=1 db");
            restart(writer, "service update --update-order start-first --env-add A=2 db");
            restart(writer, "service rollback db");
            hosts.osmia("node drain n1");
            await("the drain stops the server", () -> RowWriter.servers(hosts.engine(1)).isEmpty());
            hosts.osmia("node activate n1");
            requireRows(1, writer.more());
            restart(writer, "node drain --move-volumes n1");
            restart(writer, "node activate n1", "volume move db.1 n1");
            assertThat(hosts.osmia("volume backup db.1")).contains("was paused");
            hosts.osmia("volume discard db.1");
        }
        try (RowWriter writer = new RowWriter(dir.resolve("rows"), hosts.engine(1))) {
            osmia(1, "service", "update", "--backup-command", Recipe.of("PostgreSQL").save(), "db");
            List<String> saved = writer.more();
            hosts.osmia("volume backup db.1");
            hosts.osmia("cluster backup now");
            List<String> backups = hosts.osmia("volume backups").lines().toList();
            List<String> nodes = List.of(cluster.on(1).id().orElseThrow(), cluster.on(2).id().orElseThrow());

            rehearse(nodes, saved);
            assertThat(hosts.osmia("volume backups").lines()).isEqualTo(backups);
            restoreInPlace(nodes);
            requireRows(1, writer.more());
            assertThat(hosts.osmia("volume backup db.1")).doesNotContain("suspect");
            assertThat(hosts.osmia("volume backups")).hasLineCount(backups.size() + 1);
            System.out.println("confirmed rows: " + writer.more().size());
        }
    }

    private void restart(RowWriter writer, String... commands) throws Exception {
        Task former = hosts.task("db");
        for (String command : commands) {
            hosts.osmia(command);
        }
        hosts.task("db", former);
        requireRows(1, writer.more());
    }

    private void rehearse(List<String> nodes, List<String> saved) throws Exception {
        cluster.on(2).withoutFlag("--join-addr", cluster.hosts().address(1) + ":4242")
                .withoutEnvironment("OSMIA_JOIN_TOKEN");
        restore(2, "--rehearsal", nodes);
        osmia(2, "volume", "restore", "db.1");
        requireRows(2, saved);
        assertThat(cluster.on(2).cli("volume", "backup", "db.1").err()).contains("rehearsal");
        cluster.on(2).terminate();
    }

    private void restoreInPlace(List<String> nodes) throws Exception {
        String old = RowWriter.servers(hosts.engine(1)).getFirst();
        restore(1, "", nodes);
        Awaitility.await().atMost(Node.SOON).pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(hosts.osmia("task why db.1")).contains("writes volume data"));
        assertThat(RowWriter.servers(hosts.engine(1))).containsExactly(old);
        hosts.engine(1).post("/containers/" + old + "/stop", "");
        hosts.task("db");
    }

    /** Replaces the machine's node by the manager of a restored cluster. */
    private void restore(int host, String flags, List<String> lost) throws Exception {
        Node node = cluster.on(host);
        node.kill();
        cluster.hosts().sh(host, "cd " + dir + "; n=n" + host + "; mv $n lost-$n; mkdir $n; cp -r lost-$n/conf $n; "
                + Distribution.launcher() + " cluster restore --state-dir $n --identity key.txt --restic restic.env "
                + flags);
        node.launch();
        await("the restored manager", () -> {
            node.channel().resetConnectBackoff();
            return node.control().listNodes(ListNodesRequest.getDefaultInstance()).getNodesCount() > lost.size();
        });
        for (String id : lost) {
            osmia(host, "node", "rm", "--force", id);
        }
        await("the node is ready", () -> osmia(host, "node", "ls").contains("READY"));
    }

    private void requireRows(int manager, List<String> confirmed) {
        Set<String> missing = new TreeSet<>(confirmed);
        sql(manager, "select id from rows").lines().forEach(missing::remove);
        assertThat(missing).as("lost of %d rows", confirmed.size()).isEmpty();
    }

    private String sql(int manager, String statement) {
        await("the server", () -> cluster.on(manager).cli("task", "exec", "db.1", "pg_isready").code() == 0);
        return osmia(manager, "task", "exec", "db.1", "psql", "-AtU", "postgres", "-c", statement);
    }

    private String osmia(int manager, String... words) {
        Distribution.Result result = cluster.on(manager).cli(words);
        assertThat(result.code()).as("%s: %s", List.of(words), result.err()).isZero();
        return result.out();
    }
}
