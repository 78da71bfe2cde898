package io.osmia.itests.secrets;

import static io.osmia.itests.secrets.SecretNodes.eventually;
import static io.osmia.itests.secrets.SecretNodes.run;
import static io.osmia.itests.secrets.SecretNodes.runningIds;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivatePodman;
import io.osmia.itests.LongTest;
import io.osmia.itests.docker.DockerHost;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.Wanted;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A password that changes in a real Vault reaches nginx in Docker and in Podman, and an isolated process. */
@LongTest
@ExtendWith(NodeLogs.class)
class VaultIT {

    private static final String NGINX = """
            user root root; daemon off; pid /nginx.pid; events {}
            http {
              access_log off;
              server { listen unix:/out/{{.Service.Name}}.sock; return 200 "password={{secret "db"}}"; }
            }
            """;

    @TempDir
    private Path dir;

    @Test
    void runningTasksGetEachPassword() throws Exception {
        Wanted.root("secrets are files in /run");
        Wanted.command("nginx", "nginx");
        try (PrivateVault vault = new PrivateVault(dir.resolve("vault"));
                PrivateDocker docker = PrivateDocker.start();
                PrivatePodman podman = PrivatePodman.start();
                Cluster cluster = Cluster.in(dir)) {
            SecretNodes.configure(dir.resolve("a"), "isolated", docker.socket(), dir.resolve("none"));
            SecretNodes.configure(dir.resolve("b"), "isolated", dir.resolve("none"), podman.socket());
            Node a = cluster.found("a", "--executor", "docker");
            Node b = cluster.joinManager("b", "--executor", "podman");
            run(a, "cluster update --heartbeat-period 40s"); // no node becomes DOWN during a slow restart
            connect(a, vault);
            deploy(a, b);
            awaitEverywhere(1);
            List<String> tasks = keptTasks(a);
            for (String nginx : List.of("docker", "podman")) {
                assertThat(DockerHost.of(a).attempt("docker inspect " + nginx + ".1." + runningIds(a, nginx).getFirst())
                        .out())
                        .contains("\"PW=\"").doesNotContain("hunter");
            }

            vault.command("kv put secret/shop/db password=hunter2");
            awaitEverywhere(2);

            cluster.leadBy(b);
            useAppRole(b, vault);
            vault.command("kv put secret/shop/db password=hunter3");
            awaitEverywhere(3);

            a.kill();
            b.kill();
            vault.command("kv put secret/shop/db password=hunter4");
            a.launch();
            b.start();
            awaitEverywhere(4);

            vault.command("operator seal");
            eventually(() -> assertThat(a.cli("status").out()).contains("sealed"));
            awaitEverywhere(4);
            assertThat(keptTasks(a)).isEqualTo(tasks);
            assertThat(a.logText() + b.logText()).doesNotContain("hunter");
            run(a, "service rm docker podman process restarted");
            eventually(() -> assertThat(tasks).noneMatch(id -> Files.exists(Path.of("/run/osmia/files", id))));
        }
    }

    private void connect(Node manager, PrivateVault vault) throws Exception {
        eventually(() -> vault.command("kv put secret/shop/db password=hunter1"));
        vault.command("policy write shop " + Files.writeString(dir.resolve("policy"),
                "path \"secret/data/shop/*\" { capabilities = [\"read\"] }"));
        String token = vault.command("token create -policy=shop -period=1h -field=token");
        run(manager, "secret create vault-token " + Files.writeString(dir.resolve("token"), token + "\n"));
        run(manager, "secret create vault-ca " + vault.authority());
        run(manager, "plugin set vault address=" + vault.url() + " token=secret:vault-token ca=secret:vault-ca");
        run(manager, "secret create db --driver vault --opt path=shop/db --opt field=password --opt refresh=1s");
    }

    private void useAppRole(Node manager, PrivateVault vault) throws Exception {
        vault.command("token revoke " + Files.readString(dir.resolve("token")).strip());
        vault.command("auth enable approle");
        vault.command("write auth/approle/role/osmia token_policies=shop");
        String id = vault.command("write -f -field=secret_id auth/approle/role/osmia/secret-id");
        run(manager, "secret create vault-id " + Files.writeString(dir.resolve("id"), id));
        run(manager, "plugin set vault token=secret:vault-id role="
                + vault.command("read -field=role_id auth/approle/role/osmia/role-id"));
    }

    private void deploy(Node a, Node b) throws IOException {
        String create = "service create --wait --update-monitor 1s --timeout 1m --stop-signal KILL --bind "
                + Files.createDirectory(dir.resolve("out")) + ":/out --name ";
        run(a, "config create --template-driver golang nginx " + Files.writeString(dir.resolve("nginx.conf"), NGINX));
        // The image has only busybox, so nginx comes from this machine.
        String machine = Stream.of("/usr", "/lib", "/lib64", "/etc/passwd", "/etc/group")
                .filter(path -> Files.exists(Path.of(path)))
                .map(path -> " --bind " + path + ":" + path + ":ro").collect(Collectors.joining());
        Map.of("docker", a, "podman", b).forEach((name, node) -> run(a, create + name + machine
                + " --constraint node.id==" + node.id().orElseThrow() + " --env-secret PW=db --on-secret-renewal SIGHUP"
                + " --config source=nginx,target=/etc/nginx.conf " + PrivateDocker.IMAGE + " sh -c",
                "mkdir -p /var/lib/nginx; exec /usr/sbin/nginx -e stderr -c /etc/nginx.conf"));
        run(a, create + "process --secret db --on-secret-renewal USR1 osmia/host sh -c",
                "show() { echo $(cat /run/secrets/db) >> /out/process; }; trap show USR1; show; while :; do sleep 1000 & wait; done");
        run(a, create + "restarted --on-secret-renewal restart --env", "PW={{secret \"db\"}}",
                "osmia/host", "sh", "-c",
                "echo $PW >> /out/restarted; exec sleep 100000");
    }

    private static List<String> keptTasks(Node manager) {
        return Stream.of("docker", "podman", "process").map(name -> runningIds(manager, name).getFirst()).toList();
    }

    /** Each password causes exactly one signal and one restart. */
    private void awaitEverywhere(int password) {
        List<String> all = IntStream.rangeClosed(1, password).mapToObj(number -> "hunter" + number).toList();
        eventually(() -> {
            assertThat(page("docker")).isEqualTo("password=" + all.getLast());
            assertThat(page("podman")).isEqualTo("password=" + all.getLast());
            assertThat(Files.readAllLines(dir.resolve("out/process"))).as("signals").isEqualTo(all);
            assertThat(Files.readAllLines(dir.resolve("out/restarted"))).as("restarts").isEqualTo(all);
        });
    }

    private String page(String service) throws IOException {
        try (SocketChannel nginx =
                SocketChannel.open(UnixDomainSocketAddress.of(dir.resolve("out/" + service + ".sock")))) {
            nginx.write(StandardCharsets.UTF_8.encode("GET /\r\n"));
            return new String(Channels.newInputStream(nginx).readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
