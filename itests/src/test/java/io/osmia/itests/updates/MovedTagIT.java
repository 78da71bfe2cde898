package io.osmia.itests.updates;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.BusyboxRoot;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivateRegistry;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.problems.Operator;
import io.osmia.model.RegistryAuth;
import io.osmia.wire.osmia.LoginRequest;
import io.osmia.wire.osmia.RegistriesGrpc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A Compose project keeps the version of its tag, and {@code stack up} says when the registry has another. */
@LongTest
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class MovedTagIT {

    @TempDir(factory = OnDisk.class)
    private Path dir;

    @Test
    void stackUpNamesAMovedTagAndDoesNotWaitForASilentRegistry() throws Exception {
        try (PrivateRegistry registry = PrivateRegistry.withPassword(dir.resolve("registry"));
                PrivateDocker docker = PrivateDocker.start();
                Cluster cluster = Cluster.inJvm(dir)) {
            registry.serve(docker);
            Files.writeString(Files.createDirectories(dir.resolve("m1/conf")).resolve("io.osmia.executor.docker.cfg"),
                    "host = " + docker.host() + "\n");
            Operator osmia = new Operator(cluster.found("m1", "--executor", "docker"));
            logIn(osmia, registry.address());
            byte[] busybox = Files.readAllBytes(BusyboxRoot.archive(dir.resolve("root")));
            String up = "stack up --detach --compose -p shop -f " + Files.writeString(dir.resolve("compose.yaml"), """
                    services:
                      web: {image: "%s/app:latest", command: sleep 9999, stop_signal: KILL, network_mode: host}
                    """.formatted(registry.address()));
            String first = registry.images().push("app", busybox, "1");
            osmia.runs(up);
            osmia.awaits("service ls", "1/1");
            assertThat(osmia.tries(up).err()).doesNotContain("has a newer image");

            String second = registry.images().push("app", busybox, "2");
            // On a busy machine, an answer can come too late.
            Awaitility.await().atMost(Node.SOON).untilAsserted(
                    () -> assertThat(osmia.tries(up).err()).contains("app:latest has a newer image", "shop_web",
                            "--pull always"));
            assertThat(osmia.runs("service inspect shop_web")).contains(first);
            assertThat(osmia.tries(up + " --pull never").err()).doesNotContain("has a newer image");

            registry.hold();
            Instant start = Instant.now();
            assertThat(osmia.runs(up)).contains("up to date");
            assertThat(start.until(Instant.now())).isLessThan(Duration.ofSeconds(8));
            registry.release();

            assertThat(osmia.tries(up + " --pull always").err()).doesNotContain("has a newer image");
            assertThat(osmia.runs("service inspect shop_web")).contains(second);
        }
    }

    private static void logIn(Operator osmia, String registry) {
        String auth = new RegistryAuth(PrivateRegistry.USER, PrivateRegistry.PASSWORD, "").encode(registry);
        RegistriesGrpc.newBlockingStub(osmia.manager().channel())
                .login(LoginRequest.newBuilder().setRegistry(registry).setRegistryAuth(auth).build());
    }
}
