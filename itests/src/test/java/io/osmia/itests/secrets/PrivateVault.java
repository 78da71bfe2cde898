package io.osmia.itests.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Ports;
import io.osmia.itests.harness.Prepared;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** A real Vault in development mode, with TLS, on the loopback interface. */
final class PrivateVault implements AutoCloseable {

    private final Path program = Prepared.conda().resolve("bin/vault");
    private final String address = "127.0.0.1:" + Ports.free();
    private final Path home;
    private final Process server;

    PrivateVault(Path folder) throws IOException {
        home = Files.createDirectories(folder);
        ProcessBuilder builder =
                new ProcessBuilder(program.toString(), "server", "-dev-tls", "-dev-tls-cert-dir=" + home,
                        "-dev-root-token-id=root", "-dev-no-store-token", "-dev-listen-address=" + address);
        builder.environment().put("HOME", home.toString());
        server = builder.redirectErrorStream(true).redirectOutput(home.resolve("log").toFile()).start();
    }

    String url() {
        return "https://" + address;
    }

    Path authority() {
        return home.resolve("vault-ca.pem");
    }

    /** Runs the command {@code vault} with the root token. */
    String command(String line) throws IOException, InterruptedException {
        Distribution.Result result = Distribution.run(
                Map.of("HOME", home.toString(), "VAULT_ADDR", url(), "VAULT_TOKEN", "root", "VAULT_CACERT",
                        authority().toString()),
                Stream.concat(Stream.of(program.toString()), Stream.of(line.split(" "))).toList());
        assertThat(result.code()).as(result.err()).isZero();
        return result.out().strip();
    }

    @Override
    public void close() {
        server.destroyForcibly().onExit().join();
    }
}
