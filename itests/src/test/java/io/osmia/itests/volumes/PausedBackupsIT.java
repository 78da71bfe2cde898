package io.osmia.itests.volumes;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.network.HostCluster;
import io.osmia.wire.ProbeResults;
import io.osmia.itests.harness.Node;
import io.osmia.itests.network.Images;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Backups that pause their writers, and what users do with them. The first machine has Docker, and the second Podman. */
@LongTest
@ExtendWith({NodeLogs.class, SharedCluster.class})
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PausedBackupsIT {

    private static final String STACK = """
            x-task: &task {image: "%1$s", command: [sleep, "100000"], stop_signal: SIGKILL}
            services:
              db:
                <<: *task
                volumes: ["rows:/rows"]
                deploy: {labels: {osmia.backup: "%2$s"}, placement: {constraints: [node.hostname==n2]}}
              web:
                <<: *task
                volumes: ["uploads:/srv/uploads"]
                deploy: {replicas: 2, labels: {osmia.backup: "%2$s", osmia.max-unavailable: "1"}, placement: &n1 {constraints: [node.hostname==n1]}}
              thumbnails:
                <<: *task
                volumes: ["uploads:/in"]
                deploy: {placement: *n1}
            volumes: {rows: {}, uploads: {}}
            """;

    /** So many files make the pause last long enough to be met. */
    private static final String MANY_FILES =
            "for folder in $(seq 30); do mkdir $folder; (cd $folder; touch $(seq 1000)); done; echo x >x";

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private VolumeHosts hosts;
    private HostCluster cluster;

    @BeforeAll
    void start() throws Exception {
        hosts = new VolumeHosts(dir, 2, 2);
        cluster = hosts.start();
        hosts.useRepository(dir);
    }

    @AfterAll
    void close() {
        if (hosts != null) {
            hosts.close();
        }
    }

    @Test
    void aScheduleSavesAStackInOneRunAndASharedVolumeOnce() throws Exception {
        deploy("@yearly");
        hosts.in(1, "shop_uploads", "echo photo >photo");
        hosts.in(2, "shop_rows", "echo row >row");
        List<Task> web = cluster.running("shop_web");
        assertThat(cluster.manager().cli("cluster", "doctor").out()).doesNotContain("shop_thumbnails");

        deploy("* * * * *");
        String listed = hosts.awaitOutput("volume backups shop", "shop_web.1,shop_web.2");
        deploy("@yearly");
        awaitEndOfBackups();

        String run = listed.replaceAll(".* (\\w+)\\.001 shop_db.1 .*", "$1");
        assertThat(hosts.osmia("volume backups shop").lines().filter(line -> line.startsWith(run))).hasSize(2);
        assertThat(restic("snapshots --tag volume=shop_uploads,backup=" + run + ".002")).contains("1 snapshots");
        assertThat(cluster.running("shop_web")).extracting(Task::getId)
                .containsExactlyInAnyOrderElementsOf(web.stream().map(Task::getId).toList());
        assertThat(hosts.osmia("status")).containsPattern("volumes: \\d+ of \\d+ saved, the oldest");
        assertThat(hosts.osmia("volume cat shop_thumbnails.1 /in/photo")).isEqualTo("photo\n");

        hosts.in(1, "shop_uploads", "echo spam >photo");
        hosts.osmia("volume restore --overwrite shop");
        assertThat(hosts.in(1, "shop_uploads", "cat photo")).isEqualTo("photo");
        hosts.osmia("stack rm shop");
    }

    private void awaitEndOfBackups() {
        await("the end of the backups", () -> {
            String slots = cluster.manager().cli("volume", "local").out();
            return slots.contains("Slot") && !slots.contains("backup,");
        });
    }

    private void deploy(String schedule) throws Exception {
        hosts.osmia("stack deploy --resolve-image never -c "
                + Files.writeString(dir.resolve("stack.yml"), STACK.formatted(PrivateDocker.IMAGE, schedule))
                + " shop");
    }

    @Test
    void filesComeBackOneByOneIntoAnotherServiceAndWithPlainRestic() throws Exception {
        create("site", 1, "");
        hosts.in(1, "site",
                "mkdir -p 'my photos/old'; echo one >'my photos/ä.txt'; ln 'my photos/ä.txt' hard; ln -s /etc/shadow link;"
                        + " mkfifo pipe; chown -R 70:71 'my photos'; chmod 4750 hard; truncate -s 50M sparse");
        String tree = "find . -printf '%p %y %m %U:%G %n %l %T@\\n' | sort";
        String before = hosts.in(1, "site", tree);
        assertThat(hosts.osmia("volume backup site.1")).contains("site.1 was paused for");
        assertThat(hosts.in(1, "site", "ls ..")).isEqualTo("_data");

        assertThat(hosts.osmia("volume files site.1")).contains("4 B  /data/my photos/ä.txt", "symlink  /data/link");
        assertThat(cluster.osmia("volume", "cat", "site.1", "site/my photos/ä.txt")).isEqualToIgnoringNewLines("one");
        assertThat(hosts
                .script("osmia volume cat site.1 '/data/my photos' | tar -tv --numeric-owner --quoting-style=literal"))
                .contains("70/71", " ./ä.txt", " ./old/");
        assertThat(hosts.refusal("volume cat site.1 /data/link")).contains("is a symlink");
        assertThat(hosts.refusal("volume cat site.1 /data/none")).contains("has no file or folder /data/none");
        assertThat(hosts.osmia("audit")).contains("ReadBackupFile");

        String path = hosts.in(1, "site", "pwd");
        assertThat(restic("snapshots --tag volume=site")).contains(path);
        assertThat(restic("dump --tag osmia-volume latest " + path + "/hard")).isEqualTo("one");

        Path folder = hosts.ownFolder().resolve("staging");
        cluster.hosts().sh(2, "mkdir " + folder);
        hosts.create("staging", "--stop-signal KILL --constraint node.hostname==n2 --bind " + folder + ":/data",
                "echo test >/data/test; sleep 100000");
        hosts.task("staging");
        hosts.osmia("service stop --wait staging.1");
        assertThat(hosts.osmia("volume restore --overwrite --into staging.1 site.1"))
                .contains("staging.1 is restored on n2", "was stopped before");
        assertThat(cluster.hosts().sh(2, "cd " + folder + "; " + tree).strip()).isEqualTo(before);
    }

    @Test
    void aFolderHasTheVolumesThatAreMountedInItAndOtherPathsAreNotFilled() throws Exception {
        Path file = Files.writeString(dir.resolve("settings"), "bound");
        create("nested", 1, "--volume inner:/data/inner --bind " + file + ":/data/settings");
        cluster.osmia("task", "exec", "nested.1", "sh", "-c", "echo outer >/data/a; echo inner >/data/inner/b");
        hosts.osmia("volume backup nested.1");

        assertThat(hosts.osmia("volume files nested.1 /data").lines().map(line -> line.replaceAll(".* ", "")))
                .containsExactlyInAnyOrder("/data", "/data/a", "/data/inner", "/data/inner/b", "/data/settings");
        assertThat(hosts.script("cd $(mktemp -d); osmia volume cat nested.1 /data | tar -x; cat a inner/b settings"))
                .isEqualTo("outer\ninner\nbound");

        hosts.create("other", "--stop-signal KILL --volume other:/srv", "touch /srv/file; sleep 100000");
        hosts.task("other");
        assertThat(hosts.refusal("volume restore --overwrite --into other.1 nested.1")).contains("at the same paths");
        hosts.osmia("service rm nested other");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void probesAndHealthChecksOutlastThePauseAndANodeThatDiesInItThawsTheTask(int host) throws Exception {
        String name = "probed" + host;
        Task task =
                create(name, host, "--health-cmd true --health-interval 200ms --health-timeout 1s --health-retries 1"
                        + " --container-label osmia.ready=exec:true --probe-period 1s");
        hosts.in(host, name, MANY_FILES);
        await("readiness", () -> ProbeResults.isReady(hosts.task(name).getStatus()));
        long version = hosts.task(name).getMeta().getVersion().getIndex();
        assertThat(hosts.osmia("volume backup " + name + ".1")).contains("was paused");
        assertThat(hosts.task(name).getMeta().getVersion().getIndex()).as("the task has no new status")
                .isEqualTo(version);

        Thread backup = Thread.startVirtualThread(() -> cluster.manager().cli("volume", "backup", name + ".1"));
        Awaitility.await("the pause").atMost(Node.SOON).pollInterval(Duration.ofMillis(10))
                .until(() -> isPaused(host, task));
        cluster.on(host).kill();
        assertThat(isPaused(host, task)).isTrue();
        cluster.on(host).launch();
        await("the thaw", () -> !isPaused(host, task));
        backup.join();
        awaitEndOfBackups();
        assertThat(hosts.task(name).getId()).isEqualTo(task.getId());
        assertThat(hosts.osmia("volume backup " + name + ".1")).contains("was paused");
        assertThat(hosts.in(host, name, "ls ..")).isEqualTo("_data");
        hosts.osmia("service rm " + name);
    }

    @Test
    void aProxyDoesNotSeeTheUnhealthyStatusThatDockerGivesAfterAPause() throws Exception {
        Images images = new Images(hosts.engine(1), dir);
        images.build("curl", images.with("curl", "curl"), "sleep", "100000");
        hosts.create("proxy",
                "--stop-signal KILL --constraint node.hostname==n1 --label osmia.docker-socket=swarm --bind /var/run/docker.sock:/var/run/docker.sock",
                "curl", "sleep 100000");
        String container = create("checked", 1, "--health-cmd true --health-interval 40s").getStatus().getContainer()
                .getContainerId();
        hosts.task("proxy");

        hosts.osmia("volume backup checked.1");

        assertThat(hosts.engine(1).get("/containers/" + container + "/json")).contains("\"Status\":\"unhealthy\"");
        assertThat(cluster.osmia("task", "exec", "proxy.1", "curl", "-sS", "--unix-socket", "/var/run/docker.sock",
                "http://engine/containers/" + container + "/json"))
                .contains("\"Status\":\"healthy\"");
        String list = "curl -gsS --unix-socket /var/run/docker.sock 'http://engine/containers/json%s'";
        assertThat(cluster.osmia("task", "exec", "proxy.1", "sh", "-c", list.formatted(""))).contains(container)
                .doesNotContain("unhealthy");
        assertThat(cluster.osmia("task", "exec", "proxy.1", "sh", "-c",
                list.formatted("?filters={\"health\":[\"unhealthy\"]}"))).doesNotContain(container);
        hosts.osmia("service rm proxy checked");
    }

    private boolean isPaused(int host, Task task) throws IOException {
        return hosts.engine(host).get("/containers/" + task.getStatus().getContainer().getContainerId() + "/json")
                .contains("\"Paused\":true");
    }

    @Test
    void withoutRoomWritersStopOrLeaveADumpAndARestoreWaitsForIt() throws Exception {
        Task first = create("full", 1, "");
        try (SmallDisk disk = SmallDisk.under(hosts, "full", 8)) {
            hosts.in(1, "full", "head -c 5M /dev/urandom >rows");
            assertThat(hosts.osmia("volume backup full.1")).contains("full.1 was stopped during the backup",
                    "no room for a copy of volume full");
            hosts.awaitOutput("problem ls", "volume-backup-stops-tasks");
            Task second = hosts.task("full", first);

            cluster.osmia("service", "update", "--backup-command", "echo dumped >/data/dump", "full");
            assertThat(hosts.osmia("volume backup full.1")).contains("its other files are not consistent");
            assertThat(hosts.task("full").getId()).isEqualTo(second.getId());
            assertThat(hosts.osmia("volume backups full")).containsOnlyOnce("inconsistent");
            disk.grow();

            assertThat(hosts.osmia("volume restore --overwrite full.1")).contains("stays stopped",
                    "--empty full full.1", "full.1 /data/dump |");
            hosts.awaitOutput("problem ls", "dump-not-loaded");
            assertThat(cluster.running("full")).isEmpty();
            String consistent =
                    hosts.osmia("volume backups full").lines().skip(2).findFirst().orElseThrow().split(" ", 2)[0];
            hosts.osmia("volume restore --overwrite --from " + consistent + " full.1");
            hosts.task("full", second);
            hosts.osmia("service rm full");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void redisSavesBeforeThePauseOrIsStopped(int host) throws Exception {
        new Images(hosts.engine(host), Files.createDirectory(dir.resolve("redis" + host))).buildRedis();
        assertThat(backUpRedis("locked", host, "--requirepass", "word")).contains("was paused");
        assertThat(hosts.script("osmia volume cat locked" + host + ".1 /data/dump.rdb | grep -ao confirmed"))
                .contains("confirmed");

        assertThat(backUpRedis("appends", host, "--requirepass", "word", "--appendonly", "yes")).contains("was paused");
        assertThat(hosts.osmia("volume files appends" + host + ".1")).contains(".aof").doesNotContain("dump.rdb");

        assertThat(backUpRedis("cache", host, "--requirepass", "word", "--save", "")).contains("was paused");
        assertThat(hosts.osmia("volume files cache" + host + ".1")).doesNotContain("dump.rdb");

        assertThat(backUpRedis("hidden", host, "--user", "default", "on", ">word", "~*", "+@all"))
                .contains("was stopped during the backup", "REDISCLI_AUTH");
        assertThat(hosts.script("osmia volume cat hidden" + host + ".1 /data/dump.rdb | grep -ao confirmed"))
                .contains("confirmed");
        hosts.osmia("service rm locked%1$d appends%1$d cache%1$d hidden%1$d".formatted(host));
    }

    private String backUpRedis(String kind, int host, String... options) throws Exception {
        String name = kind + host;
        cluster.osmia(Stream.concat(Stream.of("service", "create", "--name", name, "--no-resolve-image",
                "--volume", name + ":/data", "--constraint", "node.hostname==n" + host, "--image", "redis",
                "--args=redis-server", "--args=--dir", "--args=/data"),
                Stream.of(options).map(option -> "--args=" + option)).toArray(String[]::new));
        await("the write", () -> cluster.manager()
                .cli("task", "exec", name + ".1", "redis-cli", "-a", "word", "set", "row", "confirmed").out()
                .contains("OK"));
        return hosts.osmia("volume backup " + name + ".1");
    }

    @Test
    void aWriterThatIsNoTaskMakesTheBackupInconsistent() throws Exception {
        create("inbox", 1, "");
        hosts.in(1, "inbox", "echo kept >notes.osmia-incoming-mail");
        Process writer = new ProcessBuilder("nsenter", "-t", cluster.on(1).process().pid() + "", "-m", "sh", "-c",
                "while :; do echo row >$0/row; done", hosts.in(1, "inbox", "pwd")).start();
        try {
            assertThat(hosts.osmia("volume backup inbox.1"))
                    .contains("a program that was not paused wrote to volume inbox");
        } finally {
            writer.destroyForcibly().waitFor();
        }
        hosts.awaitOutput("problem ls", "volume-backup-suspect");
        assertThat(hosts.osmia("volume restore --overwrite inbox.1")).contains("stays stopped",
                "service start inbox.1");
        hosts.osmia("service start --wait inbox.1");

        assertThat(hosts.osmia("volume backup inbox.1")).doesNotContain("suspect");
        assertThat(hosts.osmia("volume backups inbox")).containsOnlyOnce("inconsistent");
        assertThat(hosts.osmia("volume cat inbox.1 /data/notes.osmia-incoming-mail")).isEqualTo("kept\n");
        hosts.osmia("service rm inbox");
    }

    @Test
    void aDamagedBackupOfTheClusterIsAProblemUntilTheNext() throws Exception {
        hosts.osmia("cluster backup now");
        cluster.hosts().sh(1,
                "truncate -s -9 $(ls %s/backups/*.age | tail -1)".formatted(cluster.manager().stateDir()));
        assertThat(hosts.refusal("cluster backup verify")).contains(".age");
        hosts.awaitOutput("problem ls", "backup-damaged");

        hosts.osmia("cluster backup now");
        await("the end of the problem", () -> !cluster.manager().cli("problem", "ls").out().contains("backup-damaged"));
    }

    private Task create(String name, int host, String flags) throws Exception {
        hosts.create(name, ("--backup @yearly --stop-signal KILL --volume %s:/data --constraint node.hostname==n%d %s")
                .formatted(name, host, flags).strip(), "sleep 100000");
        return hosts.task(name);
    }

    private String restic(String arguments) throws Exception {
        return cluster.hosts().sh(1, "set -a; . " + dir.resolve("restic.env") + "; restic " + arguments).strip();
    }
}
