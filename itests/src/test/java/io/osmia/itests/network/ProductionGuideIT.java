package io.osmia.itests.network;

import static org.assertj.core.api.Assertions.assertThat;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.manual.ReadersTerminal;
import io.osmia.itests.manual.Transcript;
import io.osmia.wire.swarmkit.Task;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of {@code doc/production.md}. The machines have neither apt nor systemd: dpkg installs the package into a folder,
 * and the test starts and restarts the nodes as the unit would. Local servers take the place of the public ones.
 * {@code MachinesIT} has the last sections, which need systemd.
 */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class ProductionGuideIT {

    private static final Pattern BLOCK = Pattern.compile("(?m)^```console\n([^`]*)```|(?:^    .*\n)+");
    private static final Path GUIDE = Path.of("../distribution/docs/production.md");
    /** The issuer of tokens and the receiver of alerts, on each machine. */
    private static final String SERVER = "http://127.0.0.1:8099";

    @TempDir(factory = OnDisk.class)
    Path dir;
    private HttpsCluster https;
    private HostCluster cluster;

    @Test
    void theCommandsLeadFromEmptyMachinesToAnUpgradedCluster() throws Exception {
        for (String program : List.of("dpkg", "restic", "age")) {
            Wanted.command(program, program);
        }
        String[] parts =
                Files.readString(GUIDE).split("## (Upgrade|Reboots.*)\n", 3);
        try (HttpsCluster machines = new HttpsCluster(dir)) {
            https = machines;
            cluster = machines.cluster.listeningEverywhere();
            cluster.hosts().addPublicInterfaces();
            cluster.hosts().closePublicPorts();
            https.prepareMachines(Duration.ofDays(1));
            startServers();
            Files.createDirectory(dir.resolve("backups"));
            for (int host = 1; host <= 3; host++) {
                cluster.addNode().of(root(host).resolve("usr/lib/osmia/bin/osmia"));
            }

            follow(parts[0]);

            assertThat(dir.resolve("requests")).content().contains("POST /ops");
            assertThat(https.sh("set -a; . ./restic.env; restic --no-cache dump --tag osmia-cluster latest cluster.age"
                    + " >copy; age -d -i key.txt -o plain copy; wc -c <plain")).asInt().isPositive();
            cluster.awaitRunning("shop_web", 3);
            List<String> tasks = cluster.running("shop_web").stream().map(Task::getId).toList();

            // upgrades.md has this step for nodes without systemd. These also lack class caches, so a restart can outlast three heartbeats.
            run(1, "osmia cluster update --heartbeat-period 40s");
            follow(parts[1]);

            assertThat(cluster.running("shop_web")).map(Task::getId).hasSameElementsAs(tasks);
            for (int host = 1; host <= 3; host++) {
                assertThat(https.get(host, "https://www.shop.test")).isEqualTo("2 10.0.0.2");
            }
        }
    }

    /** Runs each block of commands on the machines that its first line names. */
    private void follow(String text) throws Exception {
        for (MatchResult found : BLOCK.matcher(text).results().toList()) {
            if (found.group(1) != null) {
                new Transcript(GUIDE, new ReadersTerminal(cluster.on(1), dir, cluster.hosts().node(1)))
                        .playBlock(found.group(1));
                continue;
            }
            String block = found.group().indent(-4);
            assertThat(block).startsWith("# on ");
            String[] headAndScript = block.substring("# on ".length()).split("\n", 2);
            for (String name : headAndScript[0].split(" ", -1)) {
                int host = name.equals("runner") ? cluster.hosts().client() : Integer.parseInt(name.substring(1));
                for (String step : headAndScript[1].splitWithDelimiters("(?m)^(apt|systemctl) .*\n", 0)) {
                    if (step.matches("apt install .*\\./osmia.deb\n")) {
                        install(host);
                    } else if (step.equals("systemctl enable --now osmia\n")) {
                        start(host);
                    } else if (step.equals("systemctl stop osmia\n")) {
                        assertThat(cluster.on(host).terminate()).isZero();
                    } else if (step.equals("systemctl start osmia\n")) {
                        cluster.on(host).launch();
                    } else {
                        assertThat(step).doesNotStartWith("apt ").doesNotStartWith("systemctl ");
                        run(host, localised(host, step));
                    }
                }
            }
        }
    }

    private Path root(int host) {
        return dir.resolve("root" + host);
    }

    private void install(int host) throws Exception {
        run(host, """
                mkdir -p %1$s; cd %1$s
                mkdir -p etc/default var/lib/dpkg/updates var/lib/dpkg/info; touch var/lib/dpkg/status
                dpkg --root=%1$s --force-script-chrootless --force-depends --force-confold -i %2$s
                touch etc/default/osmia
                """.formatted(root(host), Distribution.HOME.resolveSibling("osmia.deb")));
        Node node = cluster.on(host);
        if (node.isAlive()) {
            assertThat(node.terminate()).isZero();
            node.launch();
        }
    }

    private void start(int host) throws Exception {
        Properties variables = new Properties();
        variables.load(new StringReader(Files.readString(root(host).resolve("etc/default/osmia"))));
        Node node = cluster.on(host);
        variables.stringPropertyNames().forEach(name -> node.environment(name, variables.getProperty(name)));
        String flags = variables.getProperty("OSMIA_FLAGS", "");
        if (!flags.isEmpty()) {
            node.flag(flags.split(" "));
        }
        node.launch();
    }

    private String localised(int host, String script) throws Exception {
        String routes = script.contains("route enable") ? https.prepareRoutes() : "";
        return script.replace("route enable", "route enable " + routes)
                .replace("/etc/", root(host) + "/etc/")
                .replace("/var/lib/osmia", cluster.on(1).stateDir().toString())
                .replace("nginx:alpine", "localhost/nginx")
                .replace("shop.example.org", "www.shop.test")
                .replace("curl ", https.curl(3))
                .replace("s3:https://s3.example.org", dir.toString())
                .replace("https://ntfy.example.org", SERVER)
                .replace("https://token.actions.githubusercontent.com", SERVER);
    }

    private void run(int host, String script) throws Exception {
        List<String> command = new ArrayList<>(cluster.hosts().node(host));
        command.addAll(List.of("timeout", "4m", "sh", "-ec", "cd " + dir + "\n" + script));
        Distribution.Result result = Distribution.run(
                Map.of("PATH", Distribution.HOME.resolve("bin") + ":" + System.getenv("PATH"),
                        "SWARM_SOCKET", dir.resolve("n" + host + "/osmia.sock").toString()),
                command, Duration.ofMinutes(5));
        assertThat(result.code()).as("on machine %d:%n%s%s%s", host, script, result.out(), result.err()).isZero();
    }

    private void startServers() throws Exception {
        RSAKey key = new RSAKeyGenerator(2048).generate();
        SignedJWT token = new SignedJWT(new JWSHeader(JWSAlgorithm.RS256),
                new JWTClaimsSet.Builder().issuer(SERVER).audience("osmia").subject("job")
                        .claim("repository_id", "123456").claim("ref", "refs/heads/main")
                        .expirationTime(Date.from(Instant.now().plusSeconds(3600))).build());
        token.sign(new RSASSASigner(key));
        Files.writeString(dir.resolve("id-token"), token.serialize());
        Files.writeString(dir.resolve("server.conf"), """
                events {}
                http { access_log requests; server {
                    listen 127.0.0.1:8099;
                    location /.well-known { return 200 '{"issuer": "%1$s", "jwks_uri": "%1$s/keys"}'; }
                    location /keys { return 200 '%2$s'; }
                    location /ops { return 200; }
                } }
                """.formatted(SERVER, new JWKSet(key)));
        for (int host = 1; host <= 3; host++) {
            run(host, "nginx -p $PWD -c server.conf -e server.log -g 'pid server" + host + ".pid;'");
        }
    }
}
