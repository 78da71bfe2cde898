package io.osmia.itests.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Services;
import io.osmia.itests.harness.SharedCluster;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Clients that share no code with Osmia, and know the protocol from the .proto files of the archive alone. */
@ExtendWith(SharedCluster.class)
class GrpcJsIT {

    private static final String[] STEPS = {"health", "cluster", "create", "list", "update", "remove"};

    @TempDir(factory = OnDisk.class)
    static Path dir;

    private static Node node;

    @BeforeAll
    static void startNode() throws Exception {
        node = new Node(dir.resolve("n")).start();
    }

    @AfterAll
    static void stopNode() throws Exception {
        node.close();
    }

    @Test
    void worksInPlaintext() throws Exception {
        assertAllSteps(GrpcJs.install().run(node.socket(), "plaintext", ""));
    }

    @Test
    void worksInPlaintextWithTheAuthorityOfGoClients() throws Exception {
        assertAllSteps(GrpcJs.install().run(node.socket(), "plaintext", escapedSocket()));
    }

    @Test
    void worksInTls() throws Exception {
        assertAllSteps(GrpcJs.install().run(node.socket(), "tls", ""));
    }

    @Test
    void worksInTlsWithTheAuthorityOfGoClients() throws Exception {
        assertAllSteps(GrpcJs.install().run(node.socket(), "tls", escapedSocket()));
    }

    @Test
    void aViewerReadsAndMayNotWriteInJavaAndJavaScript() throws Exception {
        Path certificates = dir.resolve("anna");
        assertThat(node.cli("cluster", "certificate", "anna", certificates.toString(), "--role", "viewer").code())
                .isZero();
        String seen = Services.create(node, "seen", 0, "true").getId();

        try (DynamicClient client = DynamicClient.of(dir, node.remoteAddress(), certificates)) {
            assertThat(client.call("ListServices", "")).contains("name: \"seen\"");
            assertThatThrownBy(() -> client.call("RemoveService", "service_id: \"" + seen + "\""))
                    .isInstanceOfSatisfying(
                            StatusRuntimeException.class,
                            e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED));
        }
        Distribution.Result result = GrpcJs.install().view(node.remoteAddress(), certificates);
        assertThat(result.err()).isEmpty();
        assertThat(result.lines()).containsExactly("seen", "PERMISSION_DENIED");

        assertThat(node.cli("service", "rm", "seen").code()).isZero();
    }

    /** The percent-encoded socket path as authority; with TLS it is also the server name. */
    private String escapedSocket() {
        return URLEncoder.encode(node.socket().toString(), StandardCharsets.UTF_8);
    }

    private static void assertAllSteps(Distribution.Result result) {
        assertThat(result.err()).isEmpty();
        assertThat(result.lines()).containsExactly(STEPS);
        assertThat(result.code()).isZero();
    }
}
