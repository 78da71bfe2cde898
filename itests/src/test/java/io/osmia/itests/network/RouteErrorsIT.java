package io.osmia.itests.network;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.problems.Operator;
import io.osmia.wire.swarmkit.JoinTokens;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Deployments are judged by the counters of a real Traefik, with no flag and no label but the route. */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class RouteErrorsIT {

    private static final String STACK = """
            services:
              web:
                image: nginx:alpine
                command: nginx -c /web.conf
                configs: [{source: web, target: /web.conf}]
                healthcheck: {test: wget -qO- 127.0.0.1/health, interval: 2s}
                deploy:
                  labels: {osmia.route: "shop.localhost:80"}
            configs:
              web:
                content: |
                  daemon off;
                  events {}
                  http { access_log off; server {
                    location / { return %d '%s'; }
                    location /health { return 200; }
                    location /bug { return 500; }
                  } }
            """;

    private static final String CURL = "curl -sk -m 5 --noproxy '*' https://shop.localhost";

    @TempDir(factory = OnDisk.class)
    private Path dir;

    @Test
    void aVersionThatAnswers500GoesAndAGoodOneOutlastsACrawler() throws Exception {
        try (HostCluster cluster = new HostCluster(dir, 1);
                ScheduledExecutorService clients = Executors.newScheduledThreadPool(2)) {
            PrivateDocker docker = cluster.own(PrivateDocker.start());
            new Images(docker, dir).buildThoseOfTheManual();
            GuidesIT.importTraefik(cluster, docker, dir);
            cluster.with("io.osmia.executor.docker.cfg", "host = " + docker.host() + "\npull = never\n")
                    .withoutPodman(1)
                    .with("io.osmia.registries.cfg", "resolve = false\n").start(JoinTokens::getManager);
            Operator osmia = new Operator(cluster.manager());
            osmia.runs("route enable");
            deploy(osmia, 200, "first");
            Awaitility.await().atMost(Node.SOON).until(() -> get(cluster, "/").equals("first"));
            clients.scheduleAtFixedRate(() -> get(cluster, "/"), 0, 1, TimeUnit.SECONDS);
            awaitOutput(osmia, "route ls", "web:80 +1/1 +[3-9]\\d +\\d +\\d+ ms", Duration.ofMinutes(2));

            deploy(osmia, 500, "broken");
            assertThat(get(cluster, "/")).isEqualTo("broken");
            Awaitility.await().atMost(Duration.ofMinutes(5)).pollInterval(Duration.ofSeconds(5))
                    .until(() -> get(cluster, "/").equals("first"));
            osmia.awaits("status", "requests for shop.localhost in \\S+ got a 5xx.*deployment-failed");

            deploy(osmia, 200, "good");
            clients.scheduleAtFixedRate(() -> get(cluster, "/bug"), 0, 1, TimeUnit.SECONDS);
            awaitOutput(osmia, "stack history shop", "4 .current.* succeeded", Duration.ofMinutes(8));
            assertThat(get(cluster, "/")).isEqualTo("good");
            assertThat(osmia.tries("status").out()).doesNotContain("deployment-failed");
        }
    }

    private void deploy(Operator osmia, int status, String text) throws IOException {
        osmia.runs("stack deploy -c " + Files.writeString(dir.resolve("shop.yml"), STACK.formatted(status, text))
                + " shop");
    }

    private static void awaitOutput(Operator osmia, String line, String pattern, Duration limit) {
        Awaitility.await().atMost(limit).pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(osmia.runs(line)).containsPattern(pattern));
    }

    /** Empty without an answer. */
    private static String get(HostCluster cluster, String path) {
        try {
            return cluster.hosts().sh(1, CURL + path + " || true").strip();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
