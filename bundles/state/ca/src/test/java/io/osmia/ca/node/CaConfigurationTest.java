package io.osmia.ca.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.protobuf.ByteString;
import io.osmia.ca.CaRefusedException;
import io.osmia.ca.KeyOptions;
import io.osmia.ca.root.RootCa;
import io.osmia.wire.swarmkit.CAConfig;
import io.osmia.wire.swarmkit.ExternalCA;
import io.osmia.wire.swarmkit.RootCA;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CaConfigurationTest {

    private static final Instant NOW = Instant.parse("2030-01-02T03:04:00Z");
    private static final RootCa ROOT = RootCa.create(NOW);
    private static final CAConfig NONE = CAConfig.getDefaultInstance();
    private static final RootCA CURRENT = RootCA.newBuilder()
            .setCaCert(ByteString.copyFrom(ROOT.certificatePem()))
            .setCaKey(ByteString.copyFrom(ROOT.keyPem()))
            .build();

    @TempDir
    Path folder;

    private CaConfiguration configuration;

    @BeforeEach
    void manager() {
        Queue<String> ids = new ArrayDeque<>(List.of("manager1", "cluster1"));
        configuration = new CaConfiguration(
                NodeCertificates.loadOrCreate(folder, ids::remove, () -> NOW, KeyOptions.PLAIN), () -> NOW);
    }

    private static CAConfig external(byte[] certificate) {
        return CAConfig.newBuilder()
                .addExternalCas(ExternalCA.newBuilder()
                        .setUrl("https://ca.example:8888")
                        .setCaCert(ByteString.copyFrom(certificate)))
                .build();
    }

    private void refuses(byte[] certificate, String why) {
        assertThatThrownBy(() -> configuration.next(CURRENT, NONE, external(certificate)))
                .isInstanceOf(CaRefusedException.class)
                .hasMessageStartingWith(
                        "the certificate (cacert) given for the external CA https://ca.example:8888 cannot be used: "
                                + why);
    }

    @Test
    void theCertificateOfAnExternalAuthorityIsOne() {
        refuses(new byte[] {1, 2, 3}, "no valid root CA certificates found");
        refuses(ROOT.keyPem(), "");

        assertThat(configuration.next(CURRENT, NONE, external(ROOT.certificatePem()))).isEqualTo(CURRENT);
    }

    /** An invalid setting that is stored already must not block other changes. */
    @Test
    void whatIsStoredStays() {
        CAConfig stored = external(new byte[] {1, 2, 3});

        assertThat(configuration.next(CURRENT, stored, stored)).isEqualTo(CURRENT);
    }
}
