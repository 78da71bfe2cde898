package io.osmia.itests.network;

import static io.osmia.itests.network.HttpsCluster.MACHINES;
import static io.osmia.itests.network.HttpsCluster.NAMED;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Prepared;
import io.osmia.itests.secrets.SecretNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

/** The team shop makes mistakes with a real Traefik, CA and Vault, while a client of the team bank keeps asking. */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TeamMistakesIT {

    /** The secret id allows one login before the restart, and one for each manager that leads after it. */
    private static final String VAULT = """
            vault server -dev -dev-root-token-id=root -dev-no-store-token -dev-listen-address=10.0.0.2:8200 >vault.log 2>&1 &
            timeout 50 sh -c 'until grep -q "Root Token" vault.log; do sleep 1; done'
            vault kv put secret/bank password=first
            echo 'path "secret/data/bank" { capabilities = ["read"] }' | vault policy write osmia -
            vault auth enable approle
            vault write auth/approle/role/osmia role_id=osmia token_policies=osmia secret_id_num_uses=4
            vault write -f -field=secret_id auth/approle/role/osmia/secret-id >vault-id
            """;

    /** Port 81 speaks only HTTP/2, as gRPC does. The task reads an upload whole before it answers. */
    private static final String STACK = """
            networks: {shared: {external: true, name: routes_default}}
            configs:
              nginx:
                content: |
                  daemon off; user root; events {}
                  http { access_log off; client_body_timeout 5m;
                    server { listen 80; listen 81 http2; location /upload { proxy_pass http://127.0.0.1/; }
                      location / { return 200 'TEAM $$http_x_forwarded_for\\n'; } } }
            services:
              db: {image: localhost/nginx, environment: {VERSION: db-of-TEAM}, networks: [%s]}
              web:
                image: localhost/nginx
                command: nginx -c /nginx
                configs: [nginx]
                networks: [default, shared]
                deploy:
                  labels:
            """;

    private static final String SHOP = "https://shop.shop.localhost";

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private static HttpsCluster https;
    private static HostCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        https = new HttpsCluster(dir);
        cluster = https.cluster;
        vault(VAULT);
        https.start(Duration.ofDays(1));
        Map.of("bank", "*.dns.test", "shop", "*.shop.test,*.shop.localhost,shop.localhost").forEach((team, hosts) -> {
            https.osmia("team create " + team + " --tasks 20 --networks routes_default --hosts " + hosts);
            https.osmia("cluster certificate " + team + " " + dir.resolve(team) + " --role deployer --team " + team);
        });
        https.osmia("secret create vault-id " + dir.resolve("vault-id"));
        https.osmia("plugin set vault address=http://10.0.0.2:8200 role=osmia token=secret:vault-id");
        Map.of("bank", "bank", "shop", "typo").forEach((team, path) -> {
            String owned = " --label com.docker.stack.namespace=" + team;
            https.osmia("secret create " + team + "_pw --driver vault --opt refresh=1s --opt path=" + path + owned);
            https.osmia(
                    "service create --name " + team + "_reader --secret " + team + "_pw" + owned + " localhost/nginx");
        });
        deploy("bank", "osmia.route: bank.dns.test:80");
        deploy("shop", example(0));
        awaitAnswer("https://bank.dns.test", "bank");
        https.sh("(until [ -e stop ]; do " + https.curl(1)
                + "--rate 2/s 'https://bank.dns.test/[1-10]' || true; done; touch stopped) >answers 2>&1 &");
        https.sh("(echo begin; sleep 70; echo end) 2>&- | " + https.curl(1)
                + "-m 200 -T - https://bank.dns.test/upload >upload 2>&1 &");
    }

    @AfterAll
    static void end() {
        if (https != null) {
            https.close();
        }
    }

    private static void vault(String script) throws Exception {
        https.sh("export HOME=$PWD NO_PROXY='*' VAULT_ADDR=http://10.0.0.2:8200 VAULT_TOKEN=root PATH=$PATH:"
                + Prepared.conda().resolve("bin") + "\n" + script);
    }

    /** The labels of an example in the manual. */
    private static String example(int number) throws IOException {
        return Files.readString(Path.of("../distribution/docs/https.md")).split("## Passwords", 2)[1]
                .split("```(yaml)?", -1)[2 * number + 1]
                .replace("example.org", "shop.localhost");
    }

    /** The output of a deployer's command, with "failed" at its end if it has failed. */
    private static String as(String team, String line) throws Exception {
        return https.sh(Distribution.launcher() + " --host 10.0.5.1:4242 --certificates " + team + " " + line
                + " 2>&1 || echo failed");
    }

    /** The administrator's command needs no JVM of its own. */
    private static void deploy(String team, String labels) throws IOException {
        https.osmia(deployment(team, labels));
    }

    private static String deployment(String team, String labels) throws IOException {
        return "stack deploy --detach --resolve-image never " + team + " -c " + Files.writeString(
                dir.resolve("stack.yml"),
                STACK.formatted(team.equals("shop") ? "shared" : "default").replace("TEAM", team) + labels.indent(8));
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Node.SOON).pollInterval(Duration.ofSeconds(1)).untilAsserted(assertion);
    }

    /** Connections go to the proxies in turn, and each learns of a change at its own time. */
    private static void awaitAnswer(String request, String text) {
        eventually(() -> {
            for (int i = 0; i < 3 * MACHINES; i++) {
                assertThat(https.get(1, request)).as(request).contains(text).doesNotContain("curl:");
            }
        });
    }

    private static void awaitStatus(String... texts) {
        eventually(() -> assertThat(https.status().replaceAll("\\s+", " ")).contains(texts));
    }

    @Test
    @Order(1)
    void theMiddlewaresOfTheManualWork() throws Exception {
        awaitAnswer("-u anna:secret " + SHOP + "/admin", "shop 10.0.0.2");
        assertThat(https.get(1, SHOP + "/admin/x")).startsWith("401");
        awaitAnswer("-i https://shop.localhost/a", "location: " + SHOP + "/a");
        assertThat(cluster.hosts().sh(MACHINES, https.curl(1) + SHOP)).isEqualTo("Forbidden");
        assertThat(as("shop", "route ca")).startsWith("-----BEGIN CERTIFICATE");
    }

    @Test
    @Order(2)
    void aRouteNeverServesTheRequestsOfABrokenRouterOrMiddleware() throws Exception {
        String labels = example(1) + """
                osmia.route: shop.shop.localhost:80, shop.shop.localhost/private:80, grpc.shop.localhost:81
                osmia.route.middlewares: shop.shop.localhost/private=missing@swarm
                traefik.http.middlewares.password.basicauth.users: "anna:{SHA}5en6G6MezRroT3XKqkdPOmY/BfQ="
                traefik.http.routers.admin.rule: Host(`shop.shop.localhost`) && (PathPrefix(`/admin`) || Path(`/{{\u00fc`))
                traefik.http.routers.admin.tls: "true"
                traefik.http.routers.admin.middlewares:\s""";
        assertThat(as("shop", deployment("shop", labels + "pasword"))).doesNotEndWith("failed");
        awaitAnswer(SHOP + "/admin", "no available server");
        assertThat(https.get(1, SHOP + "/private")).isEqualTo("no available server");
        assertThat(https.get(1, SHOP)).startsWith("shop");
        awaitStatus("3 routes fail", "in place of a router in Traefik's labels (admin)", "--route-scheme h2c");
        awaitAnswer("-i https://cart.shop.localhost", "set-cookie");

        deploy("shop", labels + "password");
        awaitAnswer(SHOP + "/admin", "401");
        assertThat(https.get(1, "-u anna:secret " + SHOP + "/admin")).startsWith("shop");

        deploy("shop", "osmia.route: grpc.shop.localhost:81\nosmia.route.scheme: h2c");
        awaitAnswer("https://grpc.shop.localhost", "shop 10.0.0.2");
    }

    @Test
    @Order(3)
    void namesAndSharedResourcesStayWithTheirOwners() throws Exception {
        cluster.awaitRunning("shop_db", 1);
        cluster.awaitRunning("bank_db", 1);
        assertThat(inTask("bank_web", "wget -qO- db")).startsWith("db-of-bank");

        String create = "service create --name shop_x --label com.docker.stack.namespace=shop ";
        assertThat(as("shop", create + "--network routes_default --hostname bank_db"
                + " -l 'traefik.http.routers.x.rule=Host(`a.shop.test`) && Host(`bank.dns.test`)'"
                + " -l 'traefik.http.routers.x.tls.domains[0].main=bank.dns.test a.shop.test' localhost/nginx"))
                .contains("rule aliases", "x.rule is not limited", "main is not limited");
        assertThat(as("shop", create + "--mode replicated-job --replicas 99980 --max-concurrent 1 localhost/nginx"))
                .contains("its share");
        assertThat(as("shop", create + "$(seq -f '--publish target=%g' 2768) localhost/nginx"))
                .contains("dynamic ports");
        Files.writeString(dir.resolve("large.env"), "A=" + "x".repeat(50_000));
        assertThat(as("shop", create
                + "--mode replicated-job --replicas 3500 --max-concurrent 1 --env-file large.env localhost/nginx"))
                .contains("KiB of the cluster's state");
        assertThat(cluster.manager().cli("plugin", "install", SecretNodes.providerJar(dir, "acme").toString()).err())
                .contains("is refused");
    }

    private static String inTask(String service, String script) throws Exception {
        return Distribution.run(Map.of(), List.of("nsenter", "--net", "--mount", "--target",
                Integer.toString(cluster.running(service).getFirst().getStatus().getContainer().getPid()), "/bin/sh",
                "-c", script)).out();
    }

    @Test
    @Order(4)
    void aCorrectedNameEndsThePauseOfItsOrder() throws Exception {
        String hosts = Files.readString(dir.resolve("hosts")) + NAMED + " six.shop.test\nfd00::1 six.shop.test\n";
        Files.writeString(dir.resolve("hosts"), hosts + "10.0.0.2 late.shop.test\n");
        changeZone("zone-set shop.test late 1 A 10.0.0.2");
        deploy("shop", "osmia.route: late.shop.test:80, six.shop.test:80");
        awaitStatus("which does not lead to a node", "the CA refused", "next attempt at");
        Instant planned = Instant.parse(https.osmia("route ls").replaceFirst("(?s).*next attempt at ([^,]+).*", "$1"));

        changeZone("zone-unset shop.test late");
        Files.writeString(dir.resolve("hosts"), hosts + NAMED + " late.shop.test\n");

        awaitAnswer("https://late.shop.test", "shop 10.0.0.2");
        assertThat(planned).isInTheFuture();
        awaitStatus("remove the AAAA record");
    }

    private static void changeZone(String change) throws Exception {
        https.sh("for step in 'zone-begin shop.test' '" + change
                + "' 'zone-commit shop.test'; do knotc -s knot.sock $step; done");
    }

    @Test
    @Order(5)
    void bankNoticesNothingAlsoOverARestartOfAllNodes() throws Throwable {
        String routes = IntStream.range(0, 22).mapToObj(service -> "  s" + service
                + ": {image: localhost/nginx, deploy: {replicas: 0, labels: {osmia.route: '"
                + IntStream.range(0, 100)
                        .mapToObj(path -> "shop.localhost/" + "x".repeat(190) + service + "-" + path + ":80")
                        .collect(Collectors.joining(","))
                + "'}}}\n").collect(Collectors.joining());
        Files.writeString(dir.resolve("many.yml"), "services:\n" + routes);
        assertThat(as("shop", "stack deploy --detach --resolve-image never -c many.yml shop")).contains("routes",
                "its share");
        https.osmia("plugin set routes certificates=secret:tsig");
        awaitStatus("setting certificates is invalid", "secret/typo: permission denied");
        eventually(() -> assertThat(dir.resolve("upload")).content().startsWith("bank"));

        cluster.whileStopped(1, () -> {
            for (int host = 2; host <= MACHINES; host++) {
                cluster.on(host).kill();
            }
            vault("vault kv put secret/bank password=second");
            for (int host = 2; host <= MACHINES; host++) {
                cluster.on(host).launch();
            }
        });

        eventually(() -> assertThat(inTask("bank_reader", "cat /run/secrets/bank_pw")).contains("second"));
        assertThat(as("bank", deployment("bank", "osmia.route: bank.dns.test:80, new.dns.test:80")))
                .doesNotEndWith("failed");
        awaitAnswer("https://new.dns.test", "bank 10.0.0.2");
        Files.createFile(dir.resolve("stop"));
        HostCluster.await("the client has ended", () -> Files.exists(dir.resolve("stopped")));
        assertThat(Set.copyOf(Files.readAllLines(dir.resolve("answers")))).containsExactly("bank 10.0.0.2");
    }

    @Test
    @Order(6)
    void aTrustedProxyMaySpeakPlainHttp() throws Exception {
        String request = "-H 'X-Forwarded-Proto: https' -H 'X-Forwarded-For: 192.0.2.7' http://bank.dns.test";

        https.osmia("route enable --trusted-proxies 10.0.0.2/32");
        cluster.awaitUpdate("routes_proxy", "update completed");

        eventually(() -> assertThat(https.sh(https.curl(1) + request)).isEqualTo("bank 192.0.2.7, 10.0.0.2"));
        assertThat(cluster.hosts().sh(MACHINES, https.curl(1) + request)).isEqualTo("Moved Permanently");
    }

    @Test
    @Order(7)
    void aDeployerSavesAndListsOnlyItsOwnVolumes() throws Exception {
        https.osmia("secret create restic " + Files.writeString(dir.resolve("restic"),
                "RESTIC_REPOSITORY=" + Files.createDirectory(dir.resolve("repository")) + "\nRESTIC_PASSWORD=test\n"));
        https.osmia("cluster update --autolock --backup-restic restic");
        https.site("bank_files",
                "--wait --label com.docker.stack.namespace=bank --constraint node.hostname==n" + MACHINES
                        + " --mount source=bank_files,target=/data");

        inTask("bank_files", "echo rows >/data/table");

        assertThat(as("bank", "volume backup bank_files.1")).doesNotEndWith("failed");

        assertThat(as("bank", "volume backups")).contains("bank_files.1");
        assertThat(as("shop", "volume backups")).doesNotContain("bank", "failed");
        assertThat(as("bank", "volume files bank_files.1")).contains("dir").doesNotEndWith("failed");
        assertThat(as("shop", "volume cat bank_files.1 .")).contains("not found").endsWith("failed");
    }
}
