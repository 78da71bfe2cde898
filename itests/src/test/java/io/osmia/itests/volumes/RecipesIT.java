package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.network.HostCluster;
import io.osmia.itests.network.Images;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The manual's recipes for databases, with images that start like the official ones. */
@LongTest
@ExtendWith({NodeLogs.class, SharedCluster.class})
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RecipesIT {

    /** Shortens the times of the page's example, and adds an init script that lasts until the test ends it. */
    private static final String SLOW_START = """
            services:
              db:
                environment: {POSTGRES_PASSWORD: word}
                healthcheck: {interval: 1s}
                configs: [{source: import, target: /docker-entrypoint-initdb.d/import.sh}]
                deploy:
                  labels: {osmia.update.observe: 0s}
            configs:
              import: {content: 'mkfifo /tmp/import; cat /tmp/import'}
            """;

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private VolumeHosts hosts;
    private HostCluster cluster;
    private Images images;

    @BeforeAll
    void start() throws Exception {
        hosts = new VolumeHosts(dir, 1);
        cluster = hosts.start();
        hosts.useRepository(dir);
        images = new Images(hosts.engine(1), dir);
        images.buildThoseOfTheManual();
        images.buildWithEntrypoint("postgres", PostgresImage.files(dir), "postgres");
        hosts.engine(1).post("/images/postgres/tag?repo=postgres&tag=17-trixie", "");
    }

    @AfterAll
    void close() {
        if (hosts != null) {
            hosts.close();
        }
    }

    @Test
    void postgresIsNeitherHealthyNorKilledDuringItsInitScript() throws Exception {
        String example = Stream.of(Files.readString(Path.of("../distribution/docs/deployments.md")).split("```(yaml)?"))
                .filter(block -> block.contains("image: postgres")).findFirst().orElseThrow();
        hosts.osmia(
                "stack deploy --detach --resolve-image never -c " + Files.writeString(dir.resolve("page.yml"), example)
                        + " -c " + Files.writeString(dir.resolve("slow.yml"), SLOW_START) + " slow");
        awaitSuccess("slow_db", "test -p /tmp/import");
        exec("slow_db", "pg_isready");

        assertOutlastsFailedChecks("slow_db");
        exec("slow_db", "echo >/tmp/import");
        hosts.task("slow_db");
        hosts.osmia("stack rm slow");
    }

    /** The program is this machine's in both cases; the version selects the folders. */
    @ParameterizedTest
    @CsvSource({"17, /var/lib/postgresql/data", "18, /var/lib/postgresql"})
    void theDumpOfPostgresReplacesTheRowsOfItsInitScript(int version, String volume) throws Exception {
        Recipe recipe = Recipe.of("PostgreSQL");
        String name = "pg" + version;
        String psql = "psql -h 127.0.0.1 -U shop -Atc ";
        hosts.osmia("config create " + name + " " + Files.writeString(dir.resolve("init.sql"),
                "create table items (n int primary key); insert into items values (1);"));
        create(name, volume, "--env POSTGRES_USER=shop --env POSTGRES_PASSWORD=word --env PG_MAJOR=" + version
                + " --config source=" + name + ",target=/docker-entrypoint-initdb.d/init.sql postgres");
        awaitSuccess(name, psql + "'insert into items values (2)'");
        setBackupCommand(name, recipe.save().replace(PostgresImage.DATA, volume));
        saveAndRestore(name, "rm " + volume + "/dump.sql");

        hosts.osmia("service update --wait " + recipe.newFolder().replace(PostgresImage.DATA, volume) + " " + name);
        awaitSuccess(name, "pg_isready -h 127.0.0.1");
        assertThat(exec(name, psql + "'table items'")).isEqualTo("1");
        exec(name, recipe.load().replace(PostgresImage.DATA, volume));
        assertThat(exec(name, psql + "'table items'")).isEqualTo("1\n2");
    }

    @Test
    void mariaDbGetsHealthyOnANewFolderOnceItHasTheDump() throws Exception {
        Recipe recipe = Recipe.of("MariaDB");
        buildMariaDb();
        create("maria", "/var/lib/mysql", "--env MARIADB_ROOT_PASSWORD=word --health-cmd healthcheck.sh"
                + " --health-interval 1s --health-start-period 2m mariadb");
        exec("maria", "mariadb -pword -e 'create database shop; create table shop.items as select 42'");
        setBackupCommand("maria", recipe.save());
        saveAndRestore("maria", "rm /var/lib/mysql/dump.sql");

        // Only the start period of the recipe may keep the next task alive.
        hosts.osmia("service update --replicas 0 --health-start-period 1s maria");
        hosts.osmia("service update --replicas 1 " + recipe.newFolder() + " maria");
        awaitSuccess("maria", "mariadb -h 127.0.0.1 -pword -e 'create database shop'");
        assertOutlastsFailedChecks("maria");
        exec("maria", recipe.load());
        Task loaded = hosts.task("maria");

        hosts.osmia("service update --force maria");
        hosts.task("maria", loaded);
        assertThat(exec("maria", "mariadb -pword -Ne 'select * from shop.items'")).isEqualTo("42");
        hosts.osmia("service rm maria");
    }

    @Test
    void theBackupOfRedisFailsWithoutThePassword() throws Exception {
        create("redis", "/data", "--args=--requirepass --args word --image redis");
        setBackupCommand("redis", Recipe.of("Redis").save());
        assertThat(hosts.refusal("volume backup redis.1")).contains("ended with code 1");

        hosts.osmia("service update --wait --env-add REDISCLI_AUTH=word redis");
        awaitSuccess("redis", "redis-cli -e set row saved");
        saveAndRestore("redis", "redis-cli -e flushall");
        awaitSuccess("redis", "redis-cli -e ping");
        assertThat(exec("redis", "redis-cli get row")).isEqualTo("saved");
    }

    private void buildMariaDb() throws Exception {
        Wanted.command("mariadbd", "mariadb-server-core");
        Wanted.command("mariadb-dump", "mariadb-client");
        Path root =
                images.with("maria", "mariadbd", "mariadb", "mariadb-dump", "mariadb-install-db", "my_print_defaults");
        cluster.hosts().sh(1, "cp -r --parents $(ls -d /usr/share/mysql /usr/share/mariadb) " + root);
        Images.copyScript("healthcheck.sh", root.resolve("usr/bin/healthcheck.sh"));
        images.buildWithEntrypoint("mariadb", root, "mariadbd");
    }

    private void create(String name, String volume, String rest) throws Exception {
        hosts.osmia("service create --wait --no-resolve-image --backup @yearly --name %1$s --volume %1$s:%2$s %3$s"
                .formatted(name, volume, rest));
    }

    private void setBackupCommand(String service, String command) throws Exception {
        cluster.osmia("service", "update", "--backup-command", command, service);
    }

    private void saveAndRestore(String service, String damage) throws Exception {
        hosts.osmia("volume backup " + service + ".1");
        exec(service, damage);
        hosts.osmia("volume restore --overwrite " + service + ".1");
    }

    /** Waits for four more health checks of the service's container. Outside a start period, three failures would end it. */
    private void assertOutlastsFailedChecks(String service) throws Exception {
        String docker = "docker -H unix://" + hosts.engine(1).socket();
        String container = cluster.hosts().sh(1, docker + " ps -q -f label=com.docker.swarm.service.name=" + service);
        String inspect = docker + " inspect " + container.strip() + " -f ";
        Set<String> checks = new HashSet<>();
        Awaitility.await("failed checks of " + service).atMost(Node.SOON).pollInterval(Duration.ofSeconds(1))
                .until(() -> {
                    checks.add(cluster.hosts().sh(1, inspect + "'{{json .State.Health.Log}}'"));
                    assertThat(cluster.hosts().sh(1, inspect + "{{.State.Health.Status}}")).contains("starting");
                    return checks.size() > 4;
                });
    }

    private void awaitSuccess(String service, String script) {
        Awaitility.await().atMost(Node.SOON).pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> exec(service, script));
    }

    private String exec(String service, String script) throws Exception {
        Distribution.Result result = cluster.manager().cli("task", "exec", service + ".1", "sh", "-c", script);
        assertThat(result.code()).as("%s: %s", script, result.err()).isZero();
        return result.out().strip();
    }
}
