package io.osmia.itests.network;

import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivatePodman;
import io.osmia.itests.harness.AskingAgain;
import io.osmia.itests.harness.Prepared;
import io.osmia.itests.harness.Wanted;
import io.osmia.wire.swarmkit.JoinTokens;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;

/** Three managers with the stack of {@code osmia route}. The client's machine has the CA Pebble and the name server Knot. */
public final class HttpsCluster implements AutoCloseable {

    /** {@code HttpsIT} needs three. The third machine has Podman. */
    static final int MACHINES = Integer.getInteger("osmia.https.machines", 3);
    /** The node to which the names lead. */
    static final String NAMED = "10.0.5." + MACHINES;

    private static final String KEY = "c2VjcmV0LW9mLXRoZS10ZXN0LXdpdGgtMzMtYnl0ZXMh";

    /** Names below shop.test lead to the last node, and are proved by HTTP; those below dns.test and vendor.test by DNS. */
    private static final String SERVERS = """
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout ca.key -out ca.crt \\
            -subj /CN=pebble -addext subjectAltName=IP:10.0.0.2
        for zone in shop dns vendor; do
            printf '@ 1 SOA ns hostmaster 1 60 60 60 1\\n@ 1 NS ns\\nns 1 A 10.0.0.2\\n* 1 A %3$s\\n' >$zone.test.zone
        done
        cat >knot.conf <<END
        server:
          listen: 10.0.0.2@5300
          rundir: $PWD
        database:
          storage: $PWD
        key:
          - id: osmia
            algorithm: hmac-sha256
            secret: %1$s
        acl:
          - id: updates
            key: osmia
            action: update
        zone:
          - domain: shop.test
            storage: $PWD
          - domain: vendor.test
            storage: $PWD
          - domain: dns.test
            storage: $PWD
            acl: updates
        END
        echo '{"pebble": {"listenAddress": ":14000", "managementListenAddress": ":15000", "httpPort": 80,
            "certificate": "ca.crt", "privateKey": "ca.key", "certificateValidityPeriod": %2$d,
            "externalAccountBindingRequired": true, "externalAccountMACKeys": {"shop": "%1$s"},
            "domainBlocklist": ["blocked.shop.test"]}}' >pebble.json
        knotd -c knot.conf >knot.log 2>&1 &
        PEBBLE_VA_NOSLEEP=1 pebble -config pebble.json -dnsserver 10.0.0.2:5300 >pebble.log 2>&1 &
        curl -sS --retry 60 --retry-delay 1 --retry-connrefused --cacert ca.crt https://10.0.0.2:15000/roots/0 >roots.crt
        """;

    /** Answers with its version and the client's address. */
    private static final String SITE = "echo \"daemon off; user root; events {} http { access_log off;"
            + " server { return 200 '$VERSION \\$http_x_forwarded_for\\n'; } }\" >/tmp/conf; exec nginx -c /tmp/conf";

    final HostCluster cluster;
    private final Path dir;

    public HttpsCluster(Path dir) throws IOException, InterruptedException {
        Wanted.command("pebble", "pebble");
        Wanted.command("knotd", "knot");
        Wanted.command("nginx", "nginx-light");
        this.dir = dir;
        this.cluster = new HostCluster(dir, MACHINES);
    }

    public void start(Duration lifetimeOfCertificates) throws Exception {
        prepareMachines(lifetimeOfCertificates);
        cluster.start(JoinTokens::getManager);
        osmia("cluster update --heartbeat-period 40s");
        osmia("route enable --email ops@shop.test " + prepareRoutes());
        cluster.awaitRunning("routes_proxy", MACHINES);
        cluster.awaitRunning("routes_challenge", 2);
        Files.writeString(dir.resolve("roots.crt"), osmia("route ca"), StandardOpenOption.APPEND);
    }

    /** Starts the CA, the name server and the engines, but no node. */
    void prepareMachines(Duration lifetimeOfCertificates) throws Exception {
        sh(SERVERS.formatted(KEY, lifetimeOfCertificates.toSeconds(), NAMED));
        Files.writeString(dir.resolve("hosts"),
                "127.0.0.1 localhost\n" + NAMED
                        + " www.shop.test next.shop.test old.shop.test blocked.shop.test own.shop.test\n");
        for (int host = 1; host <= MACHINES; host++) {
            cluster.hosts().sh(host, "mount --bind " + dir.resolve("hosts") + " /etc/hosts");
        }
        PrivateDocker docker = cluster.own(PrivateDocker.start());

        Path root = new Images(docker, dir).with("nginx", "nginx");
        sh("cd nginx; mkdir -p etc run var/lib/nginx var/log/nginx; printf 'root:x:0:0::/:\\nnobody:x:9:9::/:\\n' >etc/passwd; printf 'root:x:0:\\nnogroup:x:9:\\n' >etc/group; mkdir -p bin; ln -s /usr/sbin/nginx bin/");
        new Images(docker, dir).build("localhost/nginx", root, "sh", "-c", SITE);
        for (int host = 1; host <= Math.min(2, MACHINES); host++) {
            cluster.with(host, "io.osmia.executor.docker.cfg", "host = " + docker.host() + "\npull = never\n")
                    .withoutPodman(host);
        }
        if (MACHINES == 3) {
            PrivatePodman podman = cluster.own(PrivatePodman.startOn(cluster.hosts().node(3)));
            new Images(podman, dir).build("localhost/nginx", root, "sh", "-c", SITE);
            cluster.with(3, "io.osmia.executor.podman.cfg", "socket = " + podman.socket() + "\n").withoutDocker(3);
        }
        cluster
                .with("io.osmia.network.cfg", "drain.timeout = 120\n");
    }

    /** Returns the flags with which {@code route enable} uses the test's CA and images. */
    String prepareRoutes() throws IOException {
        osmia("secret create ca " + dir.resolve("ca.crt"));
        osmia("secret create binding " + Files.writeString(dir.resolve("binding"), KEY));
        osmia("secret create tsig " + Files.writeString(dir.resolve("tsig"), "hmac-sha256:osmia:" + KEY + "\n"));
        osmia("plugin set routes directory.root=secret:ca binding.id=shop binding.key=secret:binding dns.server=10.0.0.2:5300"
                + " dns.zones=dns.test dns.key=secret:tsig dns.delay=0");
        Path traefik = Prepared.traefik();
        String stack = osmia("route stack").replaceFirst("image: nginx.*", "image: localhost/nginx")
                .replaceFirst("image: traefik.*", "image: localhost/nginx\n    entrypoint: /traefik")
                .replace("volumes: [", "volumes: ['" + traefik + ":/traefik:ro', ");
        return "--directory https://10.0.0.2:14000/dir --stack "
                + Files.writeString(dir.resolve("routes.yml"), stack);
    }

    /** The stack file of the README, with the test's image. */
    static String exampleOfTheReadme() throws IOException {
        return Files.readString(Path.of("../README.md")).split("```(yaml)?", -1)[1].replaceAll("image: .*",
                "image: localhost/nginx");
    }

    /** Runs a command that has to succeed. */
    public String osmia(String line) {
        return AskingAgain.cli(cluster.manager(), line.split(" ")).out();
    }

    public void site(String name, String flags) {
        osmia("service create --name " + name + " --env VERSION=" + name + " --health-cmd wget\t-qO-\t127.0.0.1"
                + " --health-interval 2s --health-start-period 2m --stop-signal SIGQUIT --update-monitor 1s " + flags
                + " localhost/nginx");
    }

    /** Runs a script on the client's machine, in the test's folder. */
    String sh(String script) throws IOException, InterruptedException {
        return cluster.hosts().sh(cluster.hosts().client(), "cd " + dir + "\n" + script);
    }

    /** The start of a command that asks this node, and verifies the chain. */
    String curl(int host) {
        return "curl -sS -m 30 --noproxy '*' --cacert " + dir.resolve("roots.crt") + " --connect-to ::10.0.5." + host
                + ": ";
    }

    /** The processes that carry a change of routes to a client. */
    public Map<String, ProcessHandle> processes() {
        return Map.of("the leader", cluster.leader().process().toHandle(), "one proxy",
                ProcessHandle.of(cluster.running("routes_proxy").getFirst().getStatus().getContainer().getPid())
                        .orElseThrow());
    }

    public String status() {
        return cluster.manager().cli("status").out();
    }

    /** The answer, or the error. */
    public String get(int host, String url) throws IOException, InterruptedException {
        return sh(curl(host) + "-L " + url + " 2>&1 || true");
    }

    @Override
    public void close() {
        cluster.close();
    }
}
