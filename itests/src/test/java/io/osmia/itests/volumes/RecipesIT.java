package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.network.HostCluster;
import io.osmia.itests.network.Images;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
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

    @BeforeAll
    void start() throws Exception {
        hosts = new VolumeHosts(dir, 1);
        cluster = hosts.start();
        hosts.useRepository(dir);
        Images images = new Images(hosts.engine(1), dir);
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

        loadDump(name);
        assertThat(exec(name, psql + "'table items'")).isEqualTo("1\n2");
        hosts.osmia("service rm " + name);
    }

    @Test
    void mariaDbStaysHealthyWithItsDump() throws Exception {
        MariaDbImage.build(hosts.engine(1), dir);
        create("maria", "/var/lib/mysql", "--env MARIADB_ROOT_PASSWORD=word --health-cmd healthcheck.sh"
                + " --health-interval 1s --health-start-period 2m mariadb");
        exec("maria", "mariadb -pword -e 'create database shop; create table shop.items as select 42;"
                + " create user clerk identified by \"key\"; grant select on shop.* to clerk'");
        setBackupCommand("maria", Recipe.of("MariaDB").save());

        loadDump("maria");
        Task loaded = hosts.task("maria");
        exec("maria", "healthcheck.sh");
        hosts.osmia("service update --force maria");
        hosts.task("maria", loaded);
        assertThat(exec("maria", "mariadb -h 127.0.0.1 -u clerk -pkey -Ne 'select * from shop.items'")).isEqualTo("42");
        hosts.osmia("service rm maria");
    }

    /** Saves the service on a disk without room for a copy, and follows the steps that its restore prints. */
    private void loadDump(String service) throws Exception {
        int mebibytes = Integer.parseInt(hosts.in(1, service, "du -sm . | cut -f1"));
        hosts.osmia("service stop --wait " + service + ".1");
        SmallDisk disk = SmallDisk.under(hosts, service, 3 * mebibytes / 2); // it ends with its machine
        hosts.osmia("service start --wait " + service + ".1");
        awaitSuccess(service, "netstat -ltn | grep -q ':5432\\|:3306'");
        assertThat(hosts.osmia("volume backup " + service + ".1")).contains("not consistent");
        disk.grow();
        List<String> steps = hosts.osmia("volume restore --overwrite " + service + ".1").lines()
                .filter(line -> line.startsWith("  osmia volume")).toList();
        assertThat(cluster.running(service)).isEmpty();
        assertThat(steps).hasSize(2);
        hosts.script(String.join("\n", steps));
    }

    @Test
    void theBackupOfRedisFailsWithoutThePassword() throws Exception {
        create("redis", "/data", "--args=--requirepass --args word --image redis");
        setBackupCommand("redis", Recipe.of("Redis").save());
        assertThat(hosts.refusal("volume backup redis.1")).contains("exited with code 1");

        hosts.osmia("service update --wait --env-add REDISCLI_AUTH=word redis");
        awaitSuccess("redis", "redis-cli -e set row saved");
        saveAndRestore("redis", "redis-cli -e flushall");
        awaitSuccess("redis", "redis-cli -e ping");
        assertThat(exec("redis", "redis-cli get row")).isEqualTo("saved");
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
