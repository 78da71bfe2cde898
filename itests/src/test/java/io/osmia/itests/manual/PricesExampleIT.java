package io.osmia.itests.manual;

import static org.assertj.core.api.Assertions.assertThat;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.osmia.itests.LongTest;
import io.osmia.itests.cluster.PluginJars;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.ExampleProject;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Ports;
import io.osmia.itests.problems.Operator;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The example of a plugin with outside data. */
@LongTest
@ExtendWith(NodeLogs.class)
class PricesExampleIT {

    private static final String CREATE = "service create --strategy cheapest --label prices.max=0.2 --name ";
    private static final String SLEEP = " osmia/host sleep 1000";

    private volatile String prices = "m1 0.5\nm2 0.4\nm3 0.3\n";

    @Test
    void itFollowsItsPricesAcrossANewLeaderAndItsOwnUpdate(@TempDir(factory = OnDisk.class) Path dir) throws Exception {
        Path jar = ExampleProject.jar("prices", dir);
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", this::answer);
        server.start();
        int metrics = Ports.free();
        try (Cluster cluster = Cluster.in(dir)) {
            Operator operator = new Operator(cluster.found("m1"));
            Node second = cluster.joinManager("m2", "--listen-metrics", ":" + metrics);
            cluster.joinManager("m3");
            cluster.awaitAllReady();
            operator.runs("plugin install --all " + jar);
            operator.runs("secret create key " + Files.writeString(dir.resolve("key"), "open\n"));
            operator.runs(
                    "plugin set prices period=1 key=secret:key url=http://127.0.0.1:" + server.getAddress().getPort());

            operator.runs(CREATE + "one" + SLEEP);
            operator.awaits("task why one.1", "price above 0.2");
            prices = "m1 0.5\nm2 0.1\nm3 0.3\n";
            operator.awaits("task why one.1", "RUNNING .* on m2");

            prices = "m1 0.05\nm2 0.15\nm3 0.3\n";
            cluster.leadBy(second);
            operator.runs(CREATE + "two" + SLEEP);
            operator.awaits("task why two.1", "RUNNING .* on m1");
            try (InputStream page = URI.create("http://127.0.0.1:" + metrics + "/metrics").toURL().openStream()) {
                assertThat(page).asString(StandardCharsets.UTF_8).contains(
                        "osmia_plugin_prices_price{node=\"m1\"} 0.05",
                        "osmia_plugins_metrics_up{plugin=\"prices\"} 1");
            }

            prices = "m1 0.15\nm2 0.15\nm3 0.01\n";
            Path next = Files.write(dir.resolve("next.jar"), PluginJars.withVersion(jar, "2.0.0"));
            Distribution.Result update = operator.tries("plugin update --all " + next);
            assertThat(update.code()).as(update.err()).isZero();
            assertThat(update.err()).contains("would wait at a restart", "not loaded yet");
            operator.runs(CREATE + "three" + SLEEP);
            operator.awaits("task why three.1", "RUNNING .* on m3");
        } finally {
            server.stop(0);
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            boolean knowsKey = "Bearer open".equals(exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(knowsKey ? 200 : 403, 0);
            exchange.getResponseBody().write(prices.getBytes(StandardCharsets.UTF_8));
        }
    }
}
