package io.osmia.itests.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The dashboard over TLS, on which a route gets its certificate. */
@LongTest
class DashboardHttpsIT {

    @Test
    void httpsIsEnabledOnADashboardWithTls(@TempDir(factory = OnDisk.class) Path dir) throws IOException {
        try (Cluster cluster = Cluster.in(dir); Browser browser = new Browser(dir.resolve("browser"))) {
            // As root, the node would set up a gateway for the route in the network of this machine.
            Node node = cluster.add("m1", "--listen-dashboard", "127.0.0.1:" + Ports.free(), "--dashboard-names",
                    "localhost").by(List.of("unshare", "--map-user=1000", "--map-group=1000")).start();
            Links.run(node, "service", "create", "--name", "web", "--replicas", "0", "--route", "shop.localhost:80",
                    "localhost/web");
            String link = Links.of(node);
            assertThat(link).startsWith("https://localhost:");
            // DashboardAccessIT checks the certificate against the cluster's root.
            browser.devTools("Security.setIgnoreCertificateErrors", Map.of("ignore", true));

            browser.open(link).click("Routes").await("shop.localhost").picture("routes-disabled").click("Enable HTTPS")
                    .click("I run my own proxy").confirm("Enable HTTPS");

            browser.await("names=shop.localhost");
            Links.run(node, "secret", "create", "--driver", "acme", "--opt", "names=shop.localhost", "certificate");

            browser.await("shop.localhost", "expires in").picture("routes");
            assertThat(browser.script("return document.querySelector('tbody a').href").getAsString())
                    .isEqualTo("https://shop.localhost/");
            browser.click("Sign out").await("You have signed out");
            assertThat(browser.errors()).isEmpty();
        }
    }
}
