package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(NodeLogs.class)
class RehearsalIT {

    @TempDir(factory = OnDisk.class)
    private Path dir;

    @Test
    void aRehearsalCallsNoReceiverAndNoCaUntilItIsEnded() throws Exception {
        Set<String> called = ConcurrentHashMap.newKeySet();
        HttpServer outside =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
                    called.add(exchange.getRequestURI().getPath());
                    HttpHandlers.of(503, Headers.of(), "").handle(exchange);
                });
        outside.start();
        String url = "http://127.0.0.1:" + outside.getAddress().getPort();
        try (Cluster cluster = Cluster.inJvm(dir)) {
            Node real = cluster.found("real");
            osmia(real, "plugin set routes dns.zones=shop.test directory=" + url + "/ca");
            osmia(real, "route enable --no-proxy --email ops@shop.test");
            osmia(real, "alert add alive " + url + "/ping --preset ping");
            osmia(real, "cluster backup --plain " + dir.resolve("backup"));
            real.terminate();
            assertThat(Distribution
                    .osmia("cluster", "restore", "--rehearsal", "--state-dir", dir.resolve("drill").toString(),
                            dir.resolve("backup").toString())
                    .out()).contains("this is a rehearsal");
            called.clear();

            Node drill = cluster.add("drill").start();
            osmia(drill, "secret create --driver acme --opt names=shop.test shop");
            Awaitility.await().atMost(Node.SOON).pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertThat(drill.cli("status").out().replaceAll("\\s+", " "))
                            .contains("orders no certificates", "--label-rm osmia.rehearsal"));
            assertThat(drill.cli("alert", "test", "alive").err()).contains("sends no alerts");
            assertThat(drill.cli("cluster", "backup", "now").err()).contains("writes no backups");
            assertThat(called).isEmpty();

            osmia(drill, "cluster update --label-rm osmia.rehearsal");
            osmia(drill, "cluster backup now");
            Awaitility.await().atMost(Node.SOON).untilAsserted(() -> assertThat(called).contains("/ca", "/ping"));
        } finally {
            outside.stop(0);
        }
    }

    private static void osmia(Node node, String line) {
        Distribution.Result result = node.cli(line.split(" "));
        assertThat(result.code()).as("%s: %s", line, result.err()).isZero();
    }
}
