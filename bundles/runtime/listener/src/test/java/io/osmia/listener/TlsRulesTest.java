package io.osmia.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.common.net.HostAndPort;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rule 7.8.1, as a plain TLS client sees the remote API. */
class TlsRulesTest {

    private ListenerFixture node;
    private SSLContext client;

    @BeforeEach
    void start(@TempDir Path state) throws Exception {
        node = new ListenerFixture(state).start();
        client = SSLContext.getInstance("TLS");
        client.init(new KeyManager[] {node.certificates.keyManager()},
                new TrustManager[] {node.certificates.trustManager()}, null);
    }

    @AfterEach
    void stop() throws Exception {
        node.close();
    }

    /** Reads the server's first byte of HTTP/2, which follows any session ticket. */
    private SSLSession connect(Consumer<SSLParameters> change) throws IOException {
        HostAndPort address = HostAndPort.fromString(node.bound().selfAddress());
        try (SSLSocket socket =
                (SSLSocket) client.getSocketFactory().createSocket(address.getHost(), address.getPort())) {
            socket.setSoTimeout(30_000);
            SSLParameters parameters = socket.getSSLParameters();
            change.accept(parameters);
            socket.setSSLParameters(parameters);
            assertThat(socket.getInputStream().read()).isNotNegative();
            return socket.getSession();
        }
    }

    private SSLSession connect(String protocol, String suite) throws IOException {
        return connect(parameters -> {
            parameters.setProtocols(new String[] {protocol});
            parameters.setCipherSuites(new String[] {suite});
        });
    }

    @Test
    void bothVersionsWorkButNoCipherOutsideTheRules() throws Exception {
        assertThat(connect("TLSv1.3", "TLS_AES_128_GCM_SHA256").getProtocol()).isEqualTo("TLSv1.3");
        assertThat(connect("TLSv1.2", "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256").getProtocol())
                .isEqualTo("TLSv1.2");
        assertThatThrownBy(() -> connect("TLSv1.2", "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA"))
                .isInstanceOf(IOException.class);
    }

    @Test
    void aServerNameOfGoThatIsNoHostNameIsIgnored() throws Exception {
        byte[] name = "%2Fsomewhere%2Fdeep".repeat(5).getBytes(StandardCharsets.US_ASCII);

        SSLSession session = connect(parameters -> parameters.setServerNames(List.of(new SNIServerName(0, name) {})));

        assertThat(session.getPeerPrincipal().getName()).contains(ListenerFixture.NODE);
    }

    @Test
    void aClientThatKeepsSessionsSeesTheNewCertificateAndIsAskedForOneOfTheNewRoot() throws Exception {
        for (String protocol : List.of("TLSv1.3", "TLSv1.2")) {
            Consumer<SSLParameters> version = parameters -> parameters.setProtocols(new String[] {protocol});
            SSLSession before = connect(version);
            assertThat(connect(version).getCreationTime()).as("a resumed session keeps its time")
                    .isNotEqualTo(before.getCreationTime());

            node.certificates.foundAnew(Instant::now);

            SSLSession after = connect(version);
            assertThat(after.getPeerCertificates()).isNotEqualTo(before.getPeerCertificates());
            assertThat(after.getLocalCertificates()).isEqualTo(after.getPeerCertificates());
        }
    }
}
