package io.osmia.itests.volumes;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.network.HostCluster;
import io.osmia.itests.network.Images;
import io.osmia.itests.harness.Node;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * PostgreSQL, MariaDB and SQLite under writes, with an upload for each row. The servers run on one engine, and the application with
 * SQLite and the uploads on the other, so each pause spans both machines.
 */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 40, unit = TimeUnit.MINUTES)
class DatabaseBackupsIT {

    private static final int BACKUPS = 20;

    private static final String STACK = """
            x-saved: &saved {osmia.backup: "@yearly", osmia.backup.keep: "100", osmia.update.observe: 0s}
            services:
              pg:
                image: localhost/postgres
                stop_signal: SIGINT
                volumes: ["pg:/var/lib/postgresql/data"]
                healthcheck: {test: [CMD, pg_isready, -h, 127.0.0.1], interval: 2s}
                deploy: {labels: *saved, placement: {constraints: [node.hostname==n1]}}
              maria:
                image: mariadb
                environment: {MARIADB_ROOT_PASSWORD: word}
                volumes: ["maria:/var/lib/mysql"]
                healthcheck: {test: [CMD, healthcheck.sh], interval: 2s}
                deploy: {labels: *saved, placement: {constraints: [node.hostname==n1]}}
              app:
                image: clients
                stop_signal: SIGKILL
                volumes: ["sqlite:/sqlite", "uploads:/uploads"]
                deploy: {labels: *saved, placement: {constraints: [node.hostname==n2]}}
              visitor:
                image: clients
                stop_signal: SIGKILL
                deploy: {placement: {constraints: [node.hostname==n2]}}
            volumes: {pg: {}, maria: {}, sqlite: {}, uploads: {}}
            """;

    /** The command that runs the statement in its next argument, by the name of the database. */
    private static final Map<String, String> CLIENTS = Map.of("pg", "psql -h pg -U postgres -qAtc", "maria",
            "mariadb -h maria -pword -D shop -Ne", "sqlite", "sqlite3 -cmd '.timeout 30000' /sqlite/shop.db");

    /** Stores an upload, then its row, and then notes the row as confirmed. It ends at the first failure. */
    private static final String WRITER = """
            (for n in $(seq 100000); do
                echo $n >/uploads/%1$s-$n && %2$s "insert into items values ($n)" && echo $n >>/tmp/%1$s && sleep 0.2 || break
            done; echo %1$s >>/tmp/failed) >>/tmp/errors 2>&1 &
            """;

    /** Clients that are not paused, each with a connection that lasts. */
    private static final String VISITORS = """
            (pgbench -h pg -U postgres -c 2 -R 50 -T 100000 postgres; echo pgbench >>/tmp/failed) >>/tmp/errors 2>&1 &
            (while echo 'insert into visits values (uuid());'; do sleep 0.05; done |
                (mariadb -h maria -pword --skip-reconnect shop; echo mariadb >>/tmp/failed)) >>/tmp/errors 2>&1 &
            """;

    private static final String BALANCED =
            "select (select sum(abalance) from pgbench_accounts) = (select sum(delta) from pgbench_history)";

    @TempDir(factory = OnDisk.class)
    private Path dir;

    private HostCluster cluster;

    /** @param podman the machine with Podman */
    @ParameterizedTest
    @ValueSource(ints = {2, 1})
    void noRequestFailsAndEachBackupHasAllConfirmedRowsWithTheirUploads(int podman) throws Exception {
        try (VolumeHosts hosts = new VolumeHosts(dir, 2, podman)) {
            deploy(hosts);
            List<String> tasks = taskIds();
            CLIENTS.forEach((name, client) -> exec("app", WRITER.formatted(name, client)));
            exec("visitor", VISITORS);
            await("the first rows", () -> exec("app", "ls /tmp").lines().toList().containsAll(CLIENTS.keySet()));

            Map<String, Map<String, Long>> confirmed = new LinkedHashMap<>();
            for (int round = 0; round < BACKUPS; round++) {
                Map<String, Long> rows = new HashMap<>();
                CLIENTS.keySet().forEach(name -> rows.put(name, Long.parseLong(exec("app", "tail -1 /tmp/" + name))));
                String output = hosts.osmia("volume backup shop");
                assertThat(output).contains("shop_pg.1 was paused", "shop_maria.1 was paused", "shop_app.1 was paused");
                System.out.println(output.lines().filter(line -> line.contains("paused")).toList() + " " + rows);
                confirmed.put(output.lines().findFirst().orElseThrow().replaceAll(".* ", ""), rows);
            }
            for (String service : List.of("app", "visitor")) {
                assertThat(exec(service, "[ ! -e /tmp/failed ] || cat /tmp/failed /tmp/errors")).as("failed clients")
                        .isEmpty();
            }
            assertThat(taskIds()).isEqualTo(tasks);
            assertThat(Set.copyOf(confirmed.values())).as("the writers have gone on").hasSize(BACKUPS);

            hosts.osmia("service scale shop_visitor=0");
            for (Map.Entry<String, Map<String, Long>> backup : confirmed.entrySet()) {
                hosts.osmia("volume restore --overwrite --from " + backup.getKey() + " shop");
                requireWhole(backup.getValue());
            }
        }
    }

    private void deploy(VolumeHosts hosts) throws Exception {
        Wanted.command("sqlite3", "sqlite3");
        cluster = hosts.start();
        hosts.useRepository(dir);
        PostgresImage.build(hosts.engine(1), dir);
        MariaDbImage.build(hosts.engine(1), dir);
        Images images = new Images(hosts.engine(2), dir);
        PostgresImage.files(dir);
        images.build("clients", images.with("postgres-image", "mariadb", "sqlite3"), "sleep", "100000");
        hosts.osmia("stack deploy --resolve-image never -c " + Files.writeString(dir.resolve("stack.yml"), STACK)
                + " shop");
        exec("app", "pgbench -h pg -U postgres -iq -s 2 postgres; sqlite3 /sqlite/shop.db 'pragma journal_mode=wal';"
                + " mariadb -h maria -pword -e 'create database shop; create table shop.visits (id char(36) primary key)'");
        CLIENTS.keySet().forEach(name -> query(name, "create table items (n int primary key)"));
    }

    private void requireWhole(Map<String, Long> confirmed) {
        Awaitility.await("the servers").atMost(Node.SOON)
                .untilAsserted(() -> CLIENTS.keySet().forEach(name -> query(name, "select 1")));
        assertThat(exec("app", "pg_amcheck -h pg -U postgres --install-missing --heapallindexed postgres")).isEmpty();
        assertThat(query("pg", BALANCED)).isEqualTo("t");
        assertThat(query("maria", "check table items, visits extended").lines()).hasSize(2)
                .allMatch(line -> line.endsWith("status\tOK"));
        assertThat(query("sqlite", "pragma integrity_check")).isEqualTo("ok");
        Set<String> uploads = Set.copyOf(exec("app", "cd /uploads; grep -H . *").lines().toList());
        confirmed.forEach((name, last) -> {
            List<Long> rows = query(name, "select n from items order by n").lines().map(Long::valueOf).toList();
            assertThat(rows).as("the rows of " + name)
                    .startsWith(LongStream.rangeClosed(1, last).boxed().toArray(Long[]::new));
            assertThat(rows).as("rows of %s without their upload", name)
                    .allMatch(row -> uploads.contains(name + "-" + row + ":" + row));
        });
    }

    private List<String> taskIds() {
        return Stream.of("pg", "maria", "app").flatMap(name -> cluster.running("shop_" + name).stream())
                .map(Task::getId).toList();
    }

    private String query(String database, String statement) {
        return exec("app", CLIENTS.get(database) + " \"" + statement + "\"");
    }

    private String exec(String service, String script) {
        Distribution.Result result =
                cluster.manager().cli("task", "exec", "shop_" + service + ".1", "sh", "-ec", script);
        assertThat(result.code()).as("%s: %s", script, result.out() + result.err()).isZero();
        return result.out().strip();
    }
}
