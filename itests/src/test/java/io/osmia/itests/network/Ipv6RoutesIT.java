package io.osmia.itests.network;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A name that only has an IPv6 address, with a real Traefik and CA. */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class Ipv6RoutesIT {

    private static final String CURL =
            "curl -sS -m 10 --noproxy '*' --cacert roots.crt --connect-to '::[2001:db8::1]:' ";
    private static final String URL = " https://six.shop.test 2>&1 || true";

    @Test
    void theCaAndVisitorsArriveAndTheRouteSeesTheirOwnAddress(@TempDir(factory = OnDisk.class) Path dir)
            throws Exception {
        try (HttpsCluster https = new HttpsCluster(dir)) {
            Hosts hosts = https.cluster.hosts();
            String seen = "six 2001:db8::" + hosts.client();
            hosts.addIpv6();
            https.start(Duration.ofHours(1));
            https.sh("""
                    for step in 'zone-begin shop.test' 'zone-set shop.test six 1 AAAA 2001:db8::1' 'zone-commit shop.test'; do
                        knotc -c knot.conf $step
                    done
                    echo 2001:db8::1 six.shop.test >>hosts
                    """);
            https.site("six", "--route six.shop.test:80");
            eventually(() -> assertThat(https.osmia("route ls")).contains("osmia cluster update --publish-ipv6"));

            https.osmia("cluster update --publish-ipv6");

            eventually(() -> assertThat(https.sh(CURL + URL)).isEqualTo(seen));
            assertThat(https.get(1, "https://six.shop.test")).isEqualTo("six 10.0.0.2");
            assertThat(https.sh(CURL + "--haproxy-protocol" + URL)).as("a visitor's own header").startsWith("curl: ");
            assertThat(hosts.sh(1, https.curl(1).replace("10.0.5.1", "127.0.0.1") + "--haproxy-protocol" + URL))
                    .as("the header of a program on the machine").doesNotContain("six 127.0.0.1");

            // The stack as 1.0.0 has deployed it.
            https.sh("sed -i /proxyProtocol/d routes.yml");
            https.osmia("stack deploy --wait -c " + dir.resolve("routes.yml") + " routes");
            eventually(() -> assertThat(https.sh(CURL + URL)).startsWith("six 240.110."));
            eventually(() -> assertThat(https.status()).contains("does not see the addresses of IPv6 clients"));
            https.osmia("route enable");
            eventually(() -> assertThat(https.sh(CURL + URL)).isEqualTo(seen));

            hosts.installUfw(1);
            hosts.sh(1, "ufw allow from 10.0.5.0/24; ufw --force enable");
            assertThat(https.cluster.doctor(1).out()).contains("no rule lets IPv6 clients reach port 443/tcp",
                    "ufw allow 80/tcp");
        }
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofSeconds(2)).untilAsserted(assertion);
    }
}
