package io.osmia.itests.network;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.cluster.PluginJars;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.wire.swarmkit.Task;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Routes and certificates with a real Traefik, CA and name server, on Docker and Podman. */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HttpsIT {

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private static HttpsCluster https;
    private static HostCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        https = new HttpsCluster(dir);
        cluster = https.cluster;
        cluster.hosts().addIpv6();
        https.start(Duration.ofMinutes(3));
        https.site("web",
                "--replicas 2 --update-order blue-green --min-running 1 --route www.shop.test:80 --preview-route next.shop.test:80");
        for (int host = 1; host <= 3; host++) {
            awaitAnswer(host, "https://www.shop.test", "web 10.0.0.2");
        }
    }

    @AfterAll
    static void end() {
        if (https != null) {
            https.close();
        }
    }

    private static void awaitAnswer(int host, String url, String text) {
        eventually(() -> assertThat(https.get(host, url)).as(() -> https.osmia("route ls")).startsWith(text));
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Node.SOON).pollInterval(Duration.ofSeconds(1)).untilAsserted(assertion);
    }

    @Test
    @Order(1)
    void aRunningServiceGetsPathsWildcardsAndLocalNames() throws Exception {
        https.site("api", "--wait");
        https.osmia(
                "service update api --route www.shop.test/api:80 --route *.dns.test:80 --route api.localhost:80 --wait");

        awaitAnswer(1, "http://www.shop.test/api/x", "api");
        awaitAnswer(2, "https://any.dns.test", "api");
        awaitAnswer(3, "https://api.localhost", "api");
        assertThat(https.get(1, "https://www.shop.test/apiary")).startsWith("web");
        assertThat(connects("routes_proxy", "web")).isTrue();
        assertThat(connects("api", "web")).isFalse();
        https.osmia("service rm api");
    }

    private static boolean connects(String from, String to) throws Exception {
        return Distribution.run(Map.of(),
                List.of("nsenter", "--net", "--target",
                        Integer.toString(cluster.running(from).getFirst().getStatus().getContainer().getPid()),
                        "curl", "--noproxy", "*", "--connect-timeout", "3",
                        HostCluster.address(cluster.running(to).getFirst())))
                .code() == 0;
    }

    @Test
    @Order(2)
    void mistakesAreNamedAndTouchNoOtherRoute() throws Exception {
        assertThat(cluster.manager()
                .cli("service", "create", "--name", "twin", "--route", "WWW.shop.test:81", "localhost/nginx").err())
                .contains("belongs to another service");
        https.site("bad",
                "--route blocked.shop.test:80 --route absent.shop.test:80 --route *.shop.test:80 --route port.localhost:81");

        eventually(() -> assertThat(https.osmia("route ls")).contains("the CA refused",
                "absent.shop.test does not resolve", "a wildcard needs the DNS challenge",
                "no task answers HTTP on port 81"));
        eventually(() -> assertThat(cluster.manager().cli("status").out()).contains("osmia route ls"));
        assertThat(https.get(2, "https://www.shop.test")).startsWith("web");
        https.osmia("service rm bad");
    }

    @Test
    @Order(3)
    void traefiksLabelsAndNginxGetCertificates() throws Exception {
        https.site("old",
                "--network routes_default -l traefik.enable=true -l traefik.http.routers.old.rule=Host(`old.shop.test`)"
                        + " -l traefik.http.routers.old.tls.certresolver=le -l traefik.http.services.old.loadbalancer.server.port=80");
        String example = Files.readString(Path.of("../distribution/examples/https-nginx.yml"))
                .replaceAll("image: nginx.*", "image: localhost/nginx")
                .replace("shop.example.org", "own.shop.test").replace("443:443", "8443:443")
                .replace("80:80", "8080:80");
        https.osmia("stack deploy --detach -c " + Files.writeString(dir.resolve("nginx.yml"), example) + " own");

        awaitAnswer(1, "https://old.shop.test", "old");
        awaitAnswer(1, "https://own.shop.test:8443", "hello");
        https.osmia("service rm old");
    }

    @Test
    @Order(3)
    void aUserBringsACertificateAndAVendorItsNameServer() throws Exception {
        https.sh(
                "openssl req -x509 -newkey rsa:2048 -nodes -keyout mine.key -out mine.crt -set_serial 77 -subj /CN=mine"
                        + " -addext subjectAltName=DNS:mine.test; cat mine.crt >>roots.crt; sed 's/$/\\r/' mine.crt mine.key >mine.pem");
        https.osmia("secret create mine " + dir.resolve("mine.pem"));
        https.osmia("plugin set routes certificates=secret:mine");
        byte[] component = KnotRecords.COMPONENT.formatted(dir.resolve("knot.sock")).getBytes(StandardCharsets.UTF_8);
        byte[] jar = PluginJars.with(PluginJars.shipped("osmia-strategy-random.jar"),
                Map.of("Bundle-SymbolicName", "knot", "Osmia-Plugin", "dns;name=knot", "Osmia-Spi", "[1.0,2)",
                        "Service-Component", "knot.xml", "DynamicImport-Package", "*"),
                Map.of("knot.xml", component, PluginJars.entry(KnotRecords.class), PluginJars.code(KnotRecords.class)));
        https.osmia("plugin install --all " + Files.write(dir.resolve("knot.jar"), jar));
        https.site("mine", "--route mine.test:80 --route *.vendor.test:80");

        awaitAnswer(2, "https://mine.test", "mine");
        assertThat(serial("mine.test", 443)).startsWith("serial=4D");
        awaitAnswer(3, "https://any.vendor.test", "mine");
        https.osmia("service rm mine");
    }

    @Test
    @Order(4)
    void noRequestFailsOverUpdatesADrainARenewalAndRestarts() throws Throwable {
        String first = serial("www.shop.test", 443);
        String ofNginx = serial("own.shop.test", 8443);
        // With HTTP/2, curl 7.88 may fail a request that meets the GOAWAY of a stopping proxy; curl 8.14 reconnects.
        https.sh("(until [ -e stop ]; do "
                + IntStream.rangeClosed(1, 3)
                        .mapToObj(host -> https.curl(host) + "--http1.1 --rate "
                                + Integer.getInteger("osmia.https.rate", 20) + "/s 'https://www.shop.test/[1-200]' & ")
                        .collect(Collectors.joining())
                + "wait; done; touch stopped) >answers 2>&1 &");

        https.osmia("service update web --env VERSION=green --wait");
        awaitAnswer(2, "https://next.shop.test", "green");
        assertThat(dir.resolve("answers")).content().doesNotContain("green");
        https.osmia("service promote web");
        awaitAnswer(2, "https://www.shop.test", "green");
        cluster.awaitUpdate("web", "update completed");

        https.osmia("service update web --update-order start-first --update-canary 1 --env VERSION=canary --wait");
        awaitAnswer(3, "https://next.shop.test", "canary");
        https.osmia("service promote web");
        cluster.awaitUpdate("web", "update completed");
        String node = cluster.running("web").getFirst().getNodeId();
        https.osmia("node drain --wait " + node);
        https.osmia("node activate " + node);
        // A stopped node would not learn the address of the new proxy.
        cluster.awaitRunning("routes_proxy", 3);

        int leader = IntStream.rangeClosed(1, 3).filter(host -> cluster.on(host) == cluster.leader()).findFirst()
                .orElseThrow();
        cluster.whileStopped(leader,
                () -> eventually(() -> assertThat(serial("www.shop.test", 443)).isNotEqualTo(first)));
        for (int step = 0; step < 2; step++) {
            cluster.whileStopped((leader + step) % 3 + 1, cluster::leader);
        }
        eventually(() -> assertThat(serial("own.shop.test", 8443)).isNotEqualTo(ofNginx));

        Files.createFile(dir.resolve("stop"));
        await("the client has ended", () -> Files.exists(dir.resolve("stopped")));
        List<String> answers = Files.readAllLines(dir.resolve("answers"));
        System.out.println("HttpsIT: " + answers.size() + " requests");
        assertThat(new TreeSet<>(answers)).containsExactly("canary 10.0.0.2", "green 10.0.0.2", "web 10.0.0.2");
        eventually(() -> assertThat(https.sh("grep -c 'Added order' pebble.log"))
                .as("an order for each certificate: %s",
                        https.sh("grep -E 'order \"|Issued|INVALID|validate' pebble.log"))
                .isEqualTo(https.sh("grep -c 'Issued certificate' pebble.log")));
        assertThat(cluster.on(1).logText() + cluster.on(2).logText() + cluster.on(3).logText())
                .doesNotContain("PRIVATE KEY");
    }

    @Test
    @Order(5)
    void theExampleOfTheReadmeAnswersAndKeepsItsData() throws Exception {
        String stack = HttpsCluster.exampleOfTheReadme();
        https.osmia("secret create db-password " + Files.writeString(dir.resolve("password"), "x"));
        https.osmia("stack deploy --wait -c " + Files.writeString(dir.resolve("shop.yml"), stack) + " shop");
        awaitAnswer(1, "https://shop.localhost", "10.0.0.2");
        Task db = cluster.running("shop_db").getFirst();
        Files.writeString(dataOf(db), "rows");

        ProcessHandle.of(db.getStatus().getContainer().getPid()).orElseThrow().destroyForcibly();

        await("a new task runs",
                () -> cluster.running("shop_db").stream().anyMatch(task -> !task.getId().equals(db.getId())));
        assertThat(dataOf(cluster.running("shop_db").getFirst())).hasContent("rows");
    }

    /** Comes last, because it turns a firewall on. */
    @Test
    @Order(6)
    void aNameWithOnlyIpv6GetsItsCertificateAndTheRouteSeesTheVisitorsAddress() throws Exception {
        Hosts hosts = cluster.hosts();
        String curl = "curl -sS -m 10 --noproxy '*' --cacert roots.crt --connect-to '::[2001:db8::1]:' ";
        String url = " https://six.shop.test 2>&1 || true";
        String seen = "six 2001:db8::" + hosts.client();
        https.sh("""
                for step in 'zone-begin shop.test' 'zone-set shop.test six 1 AAAA 2001:db8::1' 'zone-commit shop.test'; do
                    knotc -c knot.conf $step
                done
                echo 2001:db8::1 six.shop.test >>hosts
                """);
        https.site("six", "--route six.shop.test:80");
        eventually(() -> assertThat(https.osmia("route ls")).contains("osmia cluster update --publish-ipv6"));

        https.osmia("cluster update --publish-ipv6");

        eventually(() -> assertThat(https.sh(curl + url)).isEqualTo(seen));
        assertThat(https.get(1, "https://six.shop.test")).isEqualTo("six 10.0.0.2");
        assertThat(https.sh(curl + "--haproxy-protocol" + url)).as("a visitor's own header").startsWith("curl: ");
        assertThat(hosts.sh(1, https.curl(1).replace("10.0.5.1", "127.0.0.1") + "--haproxy-protocol" + url))
                .as("the header of a program on the machine").doesNotContain("six 127.0.0.1");

        // The stack as 1.0.0 has deployed it.
        https.sh("sed -i /proxyProtocol/d routes.yml");
        https.osmia("stack deploy --wait -c " + dir.resolve("routes.yml") + " routes");
        eventually(() -> assertThat(https.sh(curl + url)).startsWith("six 240.110."));
        eventually(() -> assertThat(https.status()).contains("does not see the addresses of IPv6 clients"));
        https.osmia("route enable");
        eventually(() -> assertThat(https.sh(curl + url)).isEqualTo(seen));

        hosts.installUfw(1);
        hosts.sh(1, "ufw allow from 10.0.5.0/24; ufw --force enable");
        assertThat(cluster.doctor(1).out()).contains("no firewall rule lets IPv6 clients reach port 443/tcp",
                "ufw allow 80/tcp");
    }

    private static Path dataOf(Task task) {
        return Path.of("/proc/" + task.getStatus().getContainer().getPid() + "/root/var/lib/postgresql/data/table");
    }

    private static String serial(String name, int port) throws Exception {
        return https.sh("openssl s_client -connect 10.0.5.1:" + port + " -servername " + name
                + " </dev/null | openssl x509 -noout -serial");
    }
}
