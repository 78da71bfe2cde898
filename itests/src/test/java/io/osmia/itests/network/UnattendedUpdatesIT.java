package io.osmia.itests.network;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.BusyboxRoot;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivateRegistry;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Prepared;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.problems.Operator;
import io.osmia.itests.updates.GitServer;
import io.osmia.wire.swarmkit.JoinTokens;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A client asks a replicated route while a commit, a moved tag and a newer proxy are deployed. */
@LongTest
@ExtendWith({NodeLogs.class, SharedCluster.class})
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UnattendedUpdatesIT {

    private static final String PROJECT = """
            services:
              web:
                image: %s/app
                command: sh -c 'echo $$(cat /site/text) $$VERSION >/tmp/index.html; exec httpd -f -h /tmp'
                volumes: ['./site:/site:ro']
                healthcheck: {test: 'test $$VERSION != bad && wget -qO- 127.0.0.1', interval: 3s}
                stop_grace_period: 2s
                deploy:
                  replicas: 2
                  update_config: {order: start-first, failure_action: rollback, monitor: 1s}
                  labels: {osmia.route: "shop.localhost:80", osmia.auto-update: deploy, osmia.update.observe: 2s}""";

    private static final String CURL = "curl -sSk -m 30 --noproxy '*' --http1.1 --connect-to ::10.0.5.1: ";

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private final List<AutoCloseable> open = new ArrayList<>();
    private HostCluster cluster;
    private PrivateRegistry registry;
    private Operator osmia;
    private Path traefik;
    private byte[] busybox;

    @BeforeAll
    void start() throws Exception {
        cluster = new HostCluster(dir, 1);
        open.addFirst(cluster);
        PrivateDocker docker = cluster.own(PrivateDocker.startOn(cluster.hosts().node(1)));
        registry = PrivateRegistry.withPassword(dir.resolve("registry"));
        open.addFirst(registry);
        registry.serve(docker);
        traefik = Prepared.traefik();
        Path root = Files.createDirectory(dir.resolve("root"));
        sh("cp -L --parents $(ldd /bin/sh | grep -o '/[^ ]*') " + root); // Traefik needs the dynamic loader
        busybox = Files.readAllBytes(BusyboxRoot.archive(root));
        cluster.with(1, "io.osmia.executor.docker.cfg", "host = " + docker.host() + "\n").withoutPodman(1)
                .start(JoinTokens::getManager).logIn(registry);
        osmia = new Operator(cluster.manager());
        osmia.runs("plugin set images seconds=3");
        osmia.runs("cluster update --heartbeat-period 40s --label-add", "osmia.auto-update.schedule=@every 1s");
        push("app", "1");
    }

    @AfterAll
    void stop() {
        Closing.drain(open);
    }

    @Test
    void noRequestFails() throws Exception {
        enableRoutesWithAnOlderStack();
        GitServer git = new GitServer(dir.resolve("git"));
        open.addFirst(git);
        git.serve(cluster.hosts().node(1));
        git.commit("shop", "site/text", "one");
        git.commit("shop", "compose.yaml", PROJECT.formatted(registry.address()));
        osmia.runs("secret create token " + git.file("token"));
        osmia.runs("git add shop " + git.source("shop"));
        osmia.awaits("git ls", "deployed");
        HostCluster.await("the route answers", () -> sh(CURL + "https://shop.localhost || true").contains("one 1"));
        sh("(until [ -e stop ]; do " + CURL
                + "--rate 10/s 'https://shop.localhost/?[1-30]' || true; done; touch stopped) >answers 2>&1 &");

        String commit = git.commit("shop", "site/text", "two");
        osmia.runs("git sync shop");
        osmia.awaits("git ls", commit + " +deployed");
        push("app", "bad");
        osmia.awaits("problem ls", "image-update-failed.*shop_web");
        awaitImage("shop_web", push("app", "2"));
        assertThat(osmia.runs("git ls")).doesNotContain("shop_web");
        String patched = push("proxy", "2");
        osmia.awaits("status", "'osmia route upgrade'");
        osmia.runs("route upgrade");
        awaitImage("routes_proxy", patched);

        Files.createFile(dir.resolve("stop"));
        HostCluster.await("the client has ended", () -> Files.exists(dir.resolve("stopped")));
        List<String> answers = Files.readAllLines(dir.resolve("answers"));
        System.out.println("UnattendedUpdatesIT: " + answers.size() + " requests");
        assertThat(new TreeSet<>(answers)).containsExactly("one 1", "two 1", "two 2");
    }

    private void enableRoutesWithAnOlderStack() throws IOException {
        push("proxy", "1");
        String stack = osmia.runs("route stack").replaceFirst("image: nginx.*", "image: localhost/unused")
                .replaceFirst("replicas: 2\n.*", "replicas: 0").replaceFirst("revision: \"\\d+\"", "revision: \"0\"")
                .replaceFirst("image: traefik.*", "image: " + registry.address() + "/proxy\n    entrypoint: /traefik")
                .replace("volumes: [", "volumes: ['" + traefik + ":/traefik:ro', ");
        osmia.runs("route enable --stack " + Files.writeString(dir.resolve("routes.yml"), stack));
        osmia.awaits("problem ls", "proxy-outdated.*newer stack");
        Files.writeString(dir.resolve("routes.yml"), stack.replace("revision: \"0\"", "revision: \"999\""));
        osmia.runs("route enable --stack " + dir.resolve("routes.yml"));
        osmia.awaits("problem ls", "(?s)\\A(?!.*proxy-outdated)");
    }

    @Test
    void aServiceWithBackupsIsUpdatedOnlyAfterAGoodOne() throws Exception {
        Wanted.command("restic", "restic");
        Wanted.command("age-keygen", "age");
        osmia.runs("secret create backups " + Files.writeString(dir.resolve("restic.env"),
                "RESTIC_PASSWORD=x\nRESTIC_REPOSITORY=" + Files.createDirectory(dir.resolve("backups")) + "\n"));
        osmia.runs("cluster update --backup-restic backups --backup-age "
                + sh("age-keygen -o key.txt; age-keygen -y key.txt"));
        osmia.runs("cluster backup now");
        push("db", "1");
        osmia.runs("service create --name db --wait --auto-update deploy --stop-signal KILL --backup @yearly"
                + " --mount type=volume,src=data,dst=/data --backup-command", "cp /tmp/dump /data",
                registry.address() + "/db", "sleep", "9999");

        String next = push("db", "2");
        osmia.awaits("image outdated --cached", "postponed: it has no good backup");
        assertThat(osmia.runs("service inspect db")).doesNotContain(next);
        osmia.runs("task exec db.1 cp /etc/passwd /tmp/dump");

        awaitImage("db", next);
        assertThat(osmia.runs("volume backups db")).contains("db.1");

        push("files", "1");
        osmia.runs("service create --name files --wait --auto-update deploy --stop-signal KILL --backup @yearly"
                + " --mount type=volume,src=files,dst=/data " + registry.address() + "/files", "sh", "-c",
                "cp /etc/passwd /data; exec sleep 9999");
        awaitImage("files", push("files", "2"));
        assertThat(osmia.runs("volume backups files")).contains("files.1");
    }

    private void awaitImage(String service, String digest) {
        HostCluster.await(service + " runs " + digest, () -> cluster.running(service).stream()
                .map(task -> task.getSpec().getContainer().getImage().endsWith(digest)).distinct().toList()
                .equals(List.of(true)));
    }

    private String push(String repository, String version) throws IOException {
        return registry.images().push(repository, busybox, version);
    }

    private String sh(String script) throws IOException, InterruptedException {
        return cluster.hosts().sh(cluster.hosts().client(), "cd " + dir + "\n" + script);
    }
}
