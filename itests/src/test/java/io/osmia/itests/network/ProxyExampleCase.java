package io.osmia.itests.network;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Wanted;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The example {@code examples/proxy}, with an image that is made of the machine's nginx. */
abstract class ProxyExampleCase {

    private static final Path STACK = Distribution.HOME.resolve("examples/proxy/stack.yml");

    private final HostCluster cluster;
    private final Images images;

    ProxyExampleCase(HostCluster cluster, Images images) {
        this.cluster = cluster;
        this.images = images;
    }

    @Test
    void anUpdateOfTheProxyShiftsTheTrafficWithoutAFailedRequest() throws Exception {
        buildNginx();
        cluster.osmia("node", "pause", "n2", "n3"); // only the first machine has the image
        try {
            deploy("blue");
            cluster.awaitRunning("shift_proxy", 4);
            await("blue answers", () -> answer().equals("shift_blue"));

            deploy("green");
            List<String> answers = new ArrayList<>();
            await("only green answers", () -> {
                answers.add(answer());
                return answers.reversed().stream().takeWhile("shift_green"::equals).count() >= 8 && allAreGreen();
            });
            assertThat(answers).containsOnly("shift_blue", "shift_green");
        } finally {
            cluster.osmia("node", "activate", "n2", "n3");
            cluster.manager().cli("stack", "rm", "shift");
        }
    }

    private void buildNginx() throws Exception {
        Wanted.command("nginx", "nginx-light");
        Path root = images.with("nginx", "nginx");
        for (String folder : List.of("etc/nginx", "run", "var/lib/nginx", "var/log/nginx")) {
            Files.createDirectories(root.resolve(folder));
        }
        Files.writeString(root.resolve("etc/passwd"), "root:x:0:0::/:/bin/sh\nnobody:x:65534:65534::/:/bin/sh\n");
        Files.writeString(root.resolve("etc/group"), "root:x:0:\nnogroup:x:65534:\n");
        images.build("nginx", root, "/usr/sbin/nginx", "-g", "daemon off;");
    }

    private void deploy(String backend) throws Exception {
        Distribution.Result result = Distribution.run(
                Map.of("SWARM_SOCKET", cluster.manager().socket().toString(), "BACKEND", backend, "STEP", "0s"),
                List.of(Distribution.launcher(), "stack", "deploy", "--detach", "-c", STACK.toString(),
                        "--resolve-image", "never",
                        "shift"));
        assertThat(result.code()).as(result.err()).isZero();
    }

    private boolean allAreGreen() {
        return cluster.running("shift_proxy").stream()
                .allMatch(task -> task.getSpec().getContainer().getEnvList().contains("BACKEND=green"));
    }

    private String answer() throws Exception {
        Hosts hosts = cluster.hosts();
        return Perl.run(hosts.node(hosts.client()),
                "my $s = IO::Socket::INET->new(PeerAddr => $ARGV[0], Timeout => 5) or die $!;"
                        + " print $s qq(GET / HTTP/1.0\\r\\n\\r\\n); print((<$s>)[-1])",
                hosts.address(1) + ":8088").strip();
    }
}
