package io.osmia.itests.volumes;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Prepared;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.network.HostCluster;
import io.osmia.itests.network.Images;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An application runs under Docker Compose on the second of three machines, and moves into their cluster by the manual's steps. */
@Timeout(value = 25, unit = TimeUnit.MINUTES)
abstract class ComposeMoveCase {

    private static final int SERVER = 2;
    private static final int LAPTOP = 4;
    private static final String UP = "osmia stack up --wait --timeout 4m";

    @TempDir(factory = OnDisk.class)
    private Path dir;

    private final VolumeHosts hosts;
    private final HostCluster cluster;

    ComposeMoveCase(VolumeHosts hosts) {
        this.hosts = hosts;
        this.cluster = hosts.cluster();
    }

    @Test
    void theRowsOutlastTheMoveACrashAnUpdateARollbackAndARestore() throws Exception {
        Wanted.command("nginx", "nginx-light");
        prepareMachines();
        underCompose();
        move();
        crash();
        updateFromTheLaptop();
        rollBack();
        filesTravelToBothEngines();
        composeAtTheSocketFindsAMountedFile();
        restore();
        removeAndDeployAgain();
    }

    private void prepareMachines() throws Exception {
        Path project = Path.of(getClass().getResource("/compose/shop").toURI());
        Path nginx = new Images(hosts.engine(1), dir).with("nginx", "nginx");
        Files.createDirectories(nginx.resolve("var/lib/nginx"));
        for (int host = 1; host <= 3; host++) {
            new Images(hosts.engine(host), dir).build("localhost/nginx", nginx, "/usr/sbin/nginx", "-e", "stderr", "-c",
                    "/etc/nginx.conf");
        }
        PostgresImage.build(hosts.engine(SERVER), dir);
        for (int host : List.of(SERVER, LAPTOP)) {
            cluster.hosts().sh(host, "cp -r %s %s; chmod 755 %2$s/scripts/migrate".formatted(project, folder(host)));
        }
        hosts.osmia("cluster certificate --role operator admin " + dir.resolve("me"));
    }

    private void underCompose() throws Exception {
        sh(SERVER, "docker-compose up -d");
        sh(SERVER,
                "docker-compose exec -T web sh -ec \"psql -c \\\"insert into orders values ('tea')\\\"; echo photo >/uploads/a\"");
        sh(SERVER, "docker-compose down; rmdir spool");
    }

    private void move() throws Exception {
        assertThat(sh(SERVER, "osmia stack up --plan || [ $? = 6 ]")).contains("mount ./nginx.conf is uploaded",
                "mount ./data stays in " + folder(SERVER) + "/data, found on n2", "/spool, new on n2");
        sh(SERVER, UP);

        hasData("tea");
        serves("1", "hello");
        assertThat(cluster.hosts().get("http://" + cluster.hosts().address(1) + ":8080/client"))
                .isEqualTo(cluster.hosts().address(LAPTOP));
        for (int host = 1; host <= 3; host++) {
            assertThat(cluster.hosts().sh(host, "curl -sS -m 20 --noproxy '*' 127.0.0.1:8080/greeting"))
                    .isEqualTo("hello");
        }
        assertThat(in("web", "echo $PATTERN $URL $PGPORT; touch /tmp/a; ! touch /a 2>&-"))
                .isEqualTo("{{ .Extension }} http://db.main/x 5432");
        assertThat(in("db-main", "df -m /dev/shm")).contains(" 128 ");
        in("worker", "test -c /dev/probe; pg_isready -h store; echo job >/spool/a");
        assertThat(sh(SERVER, "cat spool/a")).isEqualTo("job");
        assertThat(sh(SERVER, UP).lines()
                .filter(line -> line.matches("(service|secret|config|image) \\S+ (created|updated|copied.*)")))
                .containsExactly("service shop_migrate updated");
        assertThat(hosts.osmia("stack logs shop")).containsOnlyOnce("tuned for one").contains("CREATE TABLE");
        assertThat(cluster.manager().cli("problem", "ls").out()).doesNotContain("shop_");
        assertThat(hosts.osmia("stack export shop")).doesNotContain("not exported exactly", "proxy_pass");
    }

    private void crash() throws Exception {
        in("web", "psql -c \"insert into orders values ('milk')\"; echo kept >/sessions/a");
        for (String service : List.of("shop_db-main", "shop_web")) {
            Task task = hosts.task(service);
            hosts.engine(SERVER).post("/containers/" + task.getStatus().getContainer().getContainerId() + "/kill", "");
            hosts.task(service, task);
        }
        hasData("tea\nmilk");
        assertThat(in("web", "cat /sessions/a")).isEqualTo("kept");
    }

    private void updateFromTheLaptop() throws Exception {
        Task database = hosts.task("shop_db-main");
        String history = revisions();
        assertThat(sh(LAPTOP, "echo 'COPY none /' >>app/Dockerfile; osmia stack up || sed -i '$d' app/Dockerfile"))
                .contains("compose.yaml, line 5: the build has failed", "nothing was changed");
        assertThat(revisions()).isEqualTo(history);

        // With -c, only the stack itself tells the reading.
        sh(LAPTOP, "echo 2 >app/root/www/version; sed -i s/hello/welcome/ nginx.conf; RELEASE=two " + UP
                + " -c compose.yaml -c compose.override.yml shop");

        serves("2", "welcome");
        hasData("tea\nmilk");
        assertThat(hosts.task("shop_db-main").getId()).isEqualTo(database.getId());
    }

    private void rollBack() throws Exception {
        assertThat(sh(LAPTOP,
                "unshare --mount sh -ec 'mount -t tmpfs tmpfs /proc/$$/fd; exec osmia stack rollback --wait shop'"))
                .contains("is at revision");
        serves("1", "hello");
    }

    private void filesTravelToBothEngines() throws Exception {
        Files.writeString(dir.resolve("files.yaml"), """
                services:
                  podman: &check
                    build: app
                    restart: "no"
                    command: sh -ec 'test -x /scripts/migrate; test ! -e /scripts/of-the-image; touch /new/a; ! touch /scripts/a'
                    volumes: ["./scripts:/scripts:ro", "./new:/new"]
                    deploy: {placement: {constraints: [node.hostname==n3]}}
                  docker:
                    <<: *check
                    volumes: ["./scripts:/scripts:ro", /new]
                    deploy: {placement: {constraints: [node.hostname==n1]}}
                """);
        assertThat(sh(LAPTOP, UP + " --compose -c - files <" + dir.resolve("files.yaml")))
                .contains("the new volume files_folder-new");
    }

    private void composeAtTheSocketFindsAMountedFile() throws Exception {
        Files.writeString(dir.resolve("single.yaml"), """
                services:
                  reader: {image: "%s", scale: 4, network_mode: none, command: cat /a, volumes: ["./nginx.conf:/a"]}
                """.formatted(PrivateDocker.IMAGE));
        String compose = "DOCKER_HOST=unix://%s docker-compose --project-directory . -f %s "
                .formatted(cluster.on(1).stateDir().resolve("docker.sock"), dir.resolve("single.yaml"));

        sh(SERVER, compose + "up -d");
        await("each container has read the file",
                () -> sh(SERVER, compose + "logs").lines().filter(line -> line.contains("daemon off")).count() == 4);
        assertThat(sh(LAPTOP, "! " + compose + "up -d")).contains("no running node has the mounted file");
        sh(SERVER, compose + "rm --stop --force");
    }

    private void restore() throws Exception {
        Task database = hosts.task("shop_db-main");
        hosts.osmia("volume backup shop_db-main.1");
        assertThat(hosts.task("shop_db-main").getId()).isEqualTo(database.getId());
        hasData("tea\nmilk");
        in("web", "psql -c 'delete from orders'");
        hosts.osmia("volume restore --overwrite shop_db-main.1");
        hosts.task("shop_db-main", database);
        hasData("tea\nmilk");
    }

    private void removeAndDeployAgain() throws Exception {
        sh(LAPTOP, "osmia stack rm --wait shop; " + UP);
        hasData("tea\nmilk");
    }

    private void hasData(String rows) {
        assertThat(in("worker", "psql -Atc 'select item from orders'; cat /uploads/a")).isEqualTo(rows + "\nphoto");
    }

    private void serves(String version, String greeting) {
        String url = "http://" + cluster.hosts().address(1) + ":8080/";
        await("version " + version + " says " + greeting,
                () -> cluster.hosts().get(url + "version").strip().equals(version)
                        && cluster.hosts().get(url + "greeting").equals(greeting));
    }

    private String in(String service, String script) {
        Distribution.Result result =
                cluster.manager().cli("task", "exec", hosts.task("shop_" + service).getId(), "sh", "-ec", script);
        assertThat(result.code()).as("%s: %s", script, result.err()).isZero();
        return result.out().strip();
    }

    private Path folder(int host) {
        return hosts.ownFolder().resolve(host == SERVER ? "project" : "checkout");
    }

    /** Runs a script in the project's folder. The first of the two managers in its environment does not exist. */
    private String sh(int host, String script) throws Exception {
        Path output = dir.resolve("output");
        ProcessBuilder shell = new ProcessBuilder(Stream.concat(cluster.hosts().node(host).stream(),
                Stream.of("sh", "-ec", "cd " + folder(host) + "; " + script)).toList()).redirectErrorStream(true)
                .redirectOutput(output.toFile());
        shell.environment().putAll(Map.of(
                "PATH",
                Path.of(Distribution.launcher()).getParent() + ":" + System.getenv("PATH") + ":"
                        + Prepared.compose().getParent(),
                "DOCKER_HOST", "unix://" + hosts.engine(SERVER).socket(),
                "DOCKER_CONFIG", dir.resolve("docker").toString(),
                "DOCKER_BUILDKIT", "0",
                "OSMIA_HOST", "%s:1,%1$s:4242".formatted(cluster.hosts().address(1)),
                "OSMIA_CERTIFICATES", dir.resolve("me").toString()));
        Process process = shell.start();
        try {
            process.getOutputStream().close();
            boolean succeeded = process.waitFor(8, TimeUnit.MINUTES) && process.exitValue() == 0;
            assertThat(succeeded).as("%s: %s", script, Files.readString(output)).isTrue();
            return Files.readString(output).strip();
        } finally {
            process.destroyForcibly();
        }
    }

    /** Without the results of the deployments, which may still be observed. */
    private String revisions() throws Exception {
        return hosts.osmia("stack history --format json shop").replaceAll("(?s)\"result\": .*?\n    }", "");
    }
}
