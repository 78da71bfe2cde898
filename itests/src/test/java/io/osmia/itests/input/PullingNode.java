package io.osmia.itests.input;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.BusyboxRoot;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivateEngine;
import io.osmia.engines.PrivateRegistry;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.problems.Operator;
import io.osmia.wire.osmia.LoginRequest;
import io.osmia.wire.osmia.RegistriesGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** A cluster of one node with an engine and a registry of its own. */
final class PullingNode implements AutoCloseable {

    private final Path dir;
    private final PrivateEngine engine;
    private final PrivateRegistry registry;
    private final Cluster cluster;
    private final Node node;

    /** @param stateDirs the parent of the node's state directory */
    PullingNode(Path dir, Path stateDirs, PrivateEngine engine, String spaceSettings) throws Exception {
        this.dir = dir;
        this.engine = engine;
        registry = PrivateRegistry.withPassword(dir.resolve("registry"));
        registry.serve(engine);
        Files.copy(BusyboxRoot.archive(dir.resolve("root")), dir.resolve("base.tar"));
        boolean docker = engine instanceof PrivateDocker;
        Path none = dir.resolve("none");
        Path conf = Files.createDirectories(stateDirs.resolve("n/conf"));
        Files.writeString(conf.resolve("io.osmia.executor.docker.cfg"),
                "host = unix://" + (docker ? engine.socket() : none));
        Files.writeString(conf.resolve("io.osmia.executor.podman.cfg"),
                "socket = " + (docker ? none : engine.socket()));
        Files.writeString(conf.resolve("io.osmia.space.cfg"), spaceSettings);
        cluster = Cluster.in(stateDirs);
        node = cluster.found("n", "--executor", docker ? "docker" : "podman");
        RegistriesGrpc.newBlockingStub(node.channel()).login(LoginRequest.newBuilder().setRegistry(registry.address())
                .setRegistryAuth(Base64.getUrlEncoder().encodeToString(
                        "{\"username\":\"%s\",\"password\":\"%s\"}"
                                .formatted(PrivateRegistry.USER, PrivateRegistry.PASSWORD).getBytes(UTF_8)))
                .build());
        osmia("cluster update --task-history 1");
    }

    Node node() {
        return node;
    }

    /** Pushes an image with a layer of its own, and returns its name with the digest. */
    String push(String repository, int version, int fillerBytes) throws Exception {
        Files.write(dir.resolve("filler"), Arrays.copyOf((repository + version).getBytes(UTF_8), fillerBytes));
        Path layer = Files.copy(dir.resolve("base.tar"), dir.resolve("layer.tar"), StandardCopyOption.REPLACE_EXISTING);
        assertThat(Distribution.run(Map.of(), List.of("tar", "-rf", layer.toString(), "-C", dir.toString(), "filler"))
                .code()).isZero();
        return registry.address() + "/" + repository + "@"
                + registry.images().push(repository, Files.readAllBytes(layer), "" + version);
    }

    void freezeRegistry() throws IOException, InterruptedException {
        registry.freeze();
    }

    void dropFromRegistry(String repository) throws IOException {
        Files.move(registry.images().data().resolve("docker/registry/v2/repositories/" + repository),
                dir.resolve(repository));
    }

    boolean has(String image) throws IOException {
        return engine.get("/images/json").contains(image.substring(image.indexOf('@')));
    }

    void create(String service, String image, String script) {
        osmia("service create --stop-signal KILL --update-monitor 100ms --rollback-monitor 100ms --wait --name "
                + service + " "
                + image + " sh -c", script);
    }

    String osmia(String words, String... more) {
        return new Operator(node).runs(words, more);
    }

    String docker(String words) throws Exception {
        Distribution.Result result =
                Distribution.run(Map.of("DOCKER_HOST", "unix://" + node.stateDir().resolve("docker.sock")),
                        List.of(("docker " + words).split(" ")));
        assertThat(result.code()).as("%s: %s", words, result.err()).isZero();
        return result.out().strip();
    }

    @Override
    public void close() {
        Closing.all(List.of(cluster, registry));
    }
}
