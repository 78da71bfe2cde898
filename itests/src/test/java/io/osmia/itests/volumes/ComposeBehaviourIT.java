package io.osmia.itests.volumes;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Prepared;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.network.HostCluster;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What projects take for granted under Compose. They are deployed from the second machine, which has Docker; the first has Podman. */
@LongTest
@ExtendWith({NodeLogs.class, SharedCluster.class})
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ComposeBehaviourIT {

    private static final String UP = "up --wait --timeout 4m";
    private static final List<String> ENGINES = List.of("podman", "docker");

    @TempDir(factory = OnDisk.class)
    private static Path dir;
    private VolumeHosts hosts;
    private HostCluster cluster;

    @BeforeAll
    void start() throws Exception {
        hosts = new VolumeHosts(dir, 2, 1);
        cluster = hosts.cluster();
        cluster.hosts().sh(1, "mount -t tmpfs tmpfs " + Files.createDirectory(dir.resolve("projects")));
        hosts.start();
    }

    @AfterAll
    void stop() {
        hosts.close();
    }

    private Checkout project(String folder, String file) throws IOException {
        Checkout project = new Checkout(cluster.hosts(), 2, hosts.engine(2), dir, dir.resolve("projects/" + folder));
        project.write("compose.yaml", file.replace("BUSYBOX", PrivateDocker.IMAGE));
        return project;
    }

    private String docker(Checkout project, Task task, String command, String arguments) throws Exception {
        return project.sh("docker -H unix://%s %s %s %s".formatted(hosts.engine(cluster.hostOf(task)).socket(), command,
                task.getStatus().getContainer().getContainerId(), arguments));
    }

    @Test
    void aServerOutlastsItsFailedChecksUntilItsDependentHasSetItUp() throws Exception {
        Checkout project = project("slow", """
            services:
              podman: &server
                image: BUSYBOX
                command: sh -c 'echo start >>/data/starts; nc -l -p 80 -e touch /ready; exec sleep 9999'
                stop_signal: KILL
                healthcheck: {test: 'echo >>/checks; test -e /ready -a $$(wc -l </checks) -gt 2', interval: 3s, retries: 1}
                volumes: [/data, '%s:/labelled:Z']
                deploy: {placement: {constraints: [node.hostname==n1]}}
              docker: {<<: *server, deploy: {placement: {constraints: [node.hostname==n2]}}}
              setup:
                image: BUSYBOX
                command: sh -c 'for server in podman docker; do until nc -w 3 $$server 80; do sleep 1; done; done'
                depends_on: [podman, docker]
            """.formatted(hosts.ownFolder()));
        project.stack(UP);
        assertThat(docker(project, hosts.task("slow_docker"), "inspect", "")).contains(":/labelled:Z");
        for (String engine : ENGINES) {
            Task task = hosts.task("slow_" + engine);
            assertThat(docker(project, task, "exec", "sh -c 'cat /data/starts; rm /ready'")).isEqualTo("start");
            await("the unhealthy task is stopped", () -> cluster.running("slow_" + engine).isEmpty());
        }
        hosts.osmia("stack rm slow");
    }

    /** With {@code disposable}, the specs lack the image's volume as those of release 1.0.0 do. */
    @Test
    void theAnonymousVolumeOfARunningTaskIsTakenOverAndOutlastsTheStack() throws Exception {
        Checkout project = project("old", """
            services:
              podman: &server
                image: localhost/uploads
                pull_policy: never
                command: sleep 9999
                stop_signal: KILL
                deploy: {labels: [osmia.volumes=disposable], placement: {constraints: [node.hostname==n1]}}
              docker:
                <<: *server
                deploy: {labels: [osmia.volumes=disposable], placement: {constraints: [node.hostname==n2]}}
            """);
        project.write("Dockerfile", "FROM " + PrivateDocker.IMAGE + "\nVOLUME /uploads");
        project.sh(
                "docker build -t localhost/uploads .; docker tag localhost/uploads localhost/old-docker:0123456789ab");
        project.stack(UP);
        assertThat(hosts.engine(2).get("/images/json")).contains("old-docker:").doesNotContain("0123456789ab");
        List<Task> first = ENGINES.stream().map(engine -> hosts.task("old_" + engine)).toList();
        for (Task task : first) {
            docker(project, task, "exec", "touch /uploads/photo");
        }
        project.sh("sed -i s/osmia.volumes=disposable// compose.yaml");
        assertThat(project.stack(UP)).contains("loses the files in /uploads");
        assertThat(ENGINES).map(engine -> hosts.task("old_" + engine).getId())
                .isEqualTo(first.stream().map(Task::getId).toList());

        project.sh("sed -i 's/9999/8888/; s/node.hostname==n.//' compose.yaml");
        project.stack(UP);
        project.stack("rm --wait old");
        await("the containers are gone", () -> !(hosts.engine(1).get("/containers/json?all=1")
                + hosts.engine(2).get("/containers/json?all=1")).contains("/old_"));
        project.stack(UP);
        Task moved = hosts.task("old_docker");
        hosts.osmia("volume move old_docker.1 n1");
        assertThat(cluster.hostOf(hosts.task("old_docker", moved))).isEqualTo(1);
        for (String engine : ENGINES) {
            assertThat(docker(project, hosts.task("old_" + engine), "exec", "ls /uploads")).isEqualTo("photo");
        }
        assertThat(cluster.manager().cli("problem", "ls").out()).doesNotContain("old_");
    }

    @Test
    void traefikFindsTheContainersOfItsProjectAndATaskReachesItsMachine() throws Exception {
        Checkout project = project("proxy", """
            services:
              traefik:
                build: .
                command: /traefik --providers.docker --providers.docker.exposedbydefault=false --global.checknewversion=false
                ports: ["8080:80"]
                volumes: ["/var/run/docker.sock:/var/run/docker.sock", "%s:/traefik:ro"]
              web:
                build: .
                scale: 2
                command: sh -c 'echo hello >/index.html; exec httpd -f -h /'
                extra_hosts: ["machine:host-gateway"]
                labels: [traefik.enable=true, "traefik.http.routers.web.rule=PathPrefix(`/`)"]
            """.formatted(Prepared.traefik()));
        project.write("Dockerfile", "FROM " + PrivateDocker.IMAGE + "\nCOPY root /\nEXPOSE 80");
        project.sh("mkdir root; cp -L --parents $(ldd /bin/sh | grep -o '/[^ ]*') root");
        assertThat(project.stack(UP)).contains("service web is pinned to n2");
        assertThat(cluster.running("proxy_web")).map(cluster::hostOf).containsExactly(2, 2);
        await("Traefik has the route",
                () -> cluster.hosts().get("http://" + cluster.hosts().address(1) + ":8080/").contains("hello"));
        assertThat(docker(project, hosts.task("proxy_web"), "exec", "wget -qO- machine:8080")).isEqualTo("hello");
    }

    @Test
    void aPlanTakesMoreFilesThanFitIntoOneMessage() throws Exception {
        Checkout project =
                project("large", "services: {web: {image: BUSYBOX, volumes: [./a:/a:ro, ./b:/b:ro, ./c:/c:ro]}}");
        for (int file = 0; file < 12; file++) {
            project.write("abc".charAt(file % 3) + "/" + file, "x".repeat(470_000));
        }
        assertThat(project.sh("osmia stack up --plan || [ $? = 6 ]")).contains("./c is uploaded: 4 files", "large_web");
    }

    @Test
    void aSecondProjectOfTheSameNameAndAMissingExternalVolumeAreRefused() throws Exception {
        String file =
                "services: {db: {image: BUSYBOX, scale: 0, volumes: ['rows:/a']}}\nvolumes: {rows: {external: true}}";
        Checkout production = project("production/app", file);
        assertThat(production.sh("! osmia stack up")).contains("no node has the external volume rows");
        production.sh("docker volume create rows; osmia stack up -d");
        assertThat(project("staging/app", file).sh("echo STAGE=staging >.env; ! osmia stack up"))
                .contains("production/app on n2", "nothing was changed");
    }
}
