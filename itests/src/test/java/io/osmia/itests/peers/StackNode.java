package io.osmia.itests.peers;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution.Result;
import io.osmia.itests.harness.Node;
import io.osmia.shell.Shell;
import io.osmia.shell.process.Surroundings;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.ConfigSpec;
import io.osmia.wire.swarmkit.ListConfigsRequest;
import io.osmia.wire.swarmkit.ListNetworksRequest;
import io.osmia.wire.swarmkit.ListSecretsRequest;
import io.osmia.wire.swarmkit.ListServicesRequest;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkSpec;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.SecretSpec;
import io.osmia.wire.swarmkit.Service;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** A manager in a network namespace of its own, and the command line within this process, which saves a start for each command. */
final class StackNode implements AutoCloseable {

    static final Map<String, String> ENVIRONMENT = Map.of("FROM_CALLER", "given", "HOME", "/nonexistent");

    private final Namespace namespace = Namespace.open();
    final Node node;

    StackNode(Path dir) throws IOException {
        Path noEngine = dir.resolve("none.sock");
        node = Settings.isolated(new Node(dir), noEngine, noEngine).by(namespace.apart());
    }

    /** @param line the words of the command, with blanks between them */
    Result osmia(String line) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = new Shell(
                new Surroundings(InputStream.nullInputStream(), new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8), ENVIRONMENT, "", InstantSource.system(),
                        pause -> LockSupport.parkNanos(pause.toNanos()), _ -> node.channel()))
                .run(("--socket " + node.socket() + " " + line).split(" "));
        return new Result(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    Result succeed(String line) {
        Result result = osmia(line);
        assertThat(result.code()).as("%s: %s", line, result.err()).isZero();
        return result;
    }

    /** All services by name. */
    Map<String, Service> services() {
        return node.control().listServices(ListServicesRequest.getDefaultInstance()).getServicesList().stream()
                .collect(Collectors.toMap(service -> service.getSpec().getAnnotations().getName(), service -> service));
    }

    List<NetworkSpec> networks() {
        return node.control().listNetworks(ListNetworksRequest.getDefaultInstance()).getNetworksList().stream()
                .map(Network::getSpec).filter(spec -> !spec.getIngress()).toList();
    }

    List<SecretSpec> secrets() {
        return node.control().listSecrets(ListSecretsRequest.getDefaultInstance()).getSecretsList().stream()
                .map(Secret::getSpec).toList();
    }

    List<ConfigSpec> configs() {
        return node.control().listConfigs(ListConfigsRequest.getDefaultInstance()).getConfigsList().stream()
                .map(Config::getSpec).toList();
    }

    @Override
    public void close() throws Exception {
        try (namespace) {
            node.close();
        }
    }
}
