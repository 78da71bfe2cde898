package io.osmia.itests.updates;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.client.engine.NodeEngines;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivateRegistry;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.problems.Operator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A commit respects the data and the images that only the engine of a node has. */
@LongTest
class GitEngineIT {

    private static final String PROJECT =
            "services: {web: {image: '%s', volumes: ['./uploads:/uploads'], deploy: {replicas: 0}}}";

    @TempDir(factory = OnDisk.class)
    Path dir;

    @Test
    void aProjectKeepsItsFolderAndItsLocalImage() throws Exception {
        try (PrivateDocker engine = PrivateDocker.start();
                PrivateRegistry registry = PrivateRegistry.withPassword(dir.resolve("registry"));
                GitServer git = new GitServer(dir.resolve("git"));
                Cluster cluster = Cluster.in(dir)) {
            Files.writeString(Files.createDirectories(dir.resolve("m1/conf")).resolve("io.osmia.executor.docker.cfg"),
                    "pull = never\nhost = " + engine.host());
            Node node = cluster.found("m1", "--executor", "docker");
            cluster.await("has an engine", node, object -> !NodeEngines.kind(object).isEmpty());
            Operator osmia = new Operator(node);
            osmia.runs("secret create token " + git.file("token"));
            osmia.runs("team create shop");
            git.commit("shop", "compose.yaml", PROJECT.formatted(engine.image()));
            Path project = Files.createDirectory(dir.resolve("shop"));
            Path file = Files.writeString(project.resolve("compose.yaml"), PROJECT.formatted(engine.image()));
            Files.writeString(Files.createDirectory(project.resolve("uploads")).resolve("photo"), "\0");
            engine.post("/networks/create", """
                    {"Name": "shop_default", "Internal": true, "Labels": {"com.docker.compose.project": "shop"}}""");

            String add = "git add shop " + git.source("shop");
            for (String flags : List.of("", " --team shop")) {
                assertThat(osmia.tries(add + flags).err())
                        .contains("an empty /uploads", "m1 has the Compose project shop", "'osmia stack up'");
            }
            Distribution.Result up = Distribution.run(Map.of("DOCKER_HOST", engine.host().toString()),
                    List.of(Distribution.launcher(),
                            "--socket", node.socket().toString(), "stack", "up", "--detach", "-c", file.toString(),
                            "--compose",
                            "shop"));
            assertThat(up.code()).as("%s", up).isZero();
            osmia.runs(add);
            assertThat(osmia.runs("git ls --mounts")).contains("stays in " + project.resolve("uploads"));

            GitIT.logIn(node, registry);
            String image = registry.address() + "/local";
            git.commit("shop", "compose.yaml", PROJECT.formatted(image));
            assertThat(osmia.tries("git sync shop").err()).contains("waits for the image");
            engine.post("/images/" + engine.image() + "/tag?tag=latest&repo=" + image, "");
            osmia.runs("git sync shop");
            assertThat(osmia.runs("service inspect shop_web")).contains(image);
        }
    }
}
