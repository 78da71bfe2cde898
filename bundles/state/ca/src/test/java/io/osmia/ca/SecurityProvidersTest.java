package io.osmia.ca;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.ca.internal.client.FakeCa;
import io.osmia.ca.internal.client.KnownRemotes;
import io.osmia.ca.node.NodeCertificates;
import io.osmia.ca.root.RootCa;
import io.osmia.roles.Ids;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The certificates must work whatever security providers the JVM has: the SSH server registers one, and plugins may
 * too.
 */
class SecurityProvidersTest {

    /** Position of another provider among those of the JDK. */
    enum Other {
        NONE, LAST, FIRST
    }

    @TempDir
    Path folder;

    private static void register(Other place) {
        switch (place) {
            case NONE -> {}
            case LAST -> Security.addProvider(new BouncyCastleProvider());
            case FIRST -> Security.insertProviderAt(new BouncyCastleProvider(), 1);
        }
    }

    @AfterEach
    void onlyThoseOfTheJdk() {
        Security.removeProvider(BouncyCastleProvider.PROVIDER_NAME);
    }

    private NodeCertificates founded() {
        Queue<String> ids = new ArrayDeque<>(List.of("manager1", "cluster1"));
        Ids next = ids::remove;
        return NodeCertificates.loadOrCreate(folder.resolve("manager1"), next, Instant::now, KeyOptions.PLAIN);
    }

    private static NodeCertificates joined(Path directory, FakeCa ca) {
        Join join = new Join(ca.address(), Optional.of(ca.token()), "active");
        return NodeCertificates.join(directory, join, new KnownRemotes(), Instant::now, KeyOptions.JOINED);
    }

    @ParameterizedTest
    @EnumSource
    void aWorkerJoinsWhateverIsRegisteredWhileTheManagerRuns(Other place) throws Exception {
        NodeCertificates manager = founded();
        register(place);

        try (FakeCa ca = new FakeCa(manager)) {
            assertThat(joined(folder.resolve("worker"), ca).nodeId()).isEqualTo("newcomer");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aClusterIsFoundedJoinedAndLoadedWhateverIsRegisteredBefore(Other place) throws Exception {
        register(place);

        try (FakeCa ca = new FakeCa(founded())) {
            joined(folder.resolve("worker"), ca);
        }
        assertThat(NodeCertificates.loadOrCreate(folder.resolve("worker"), () -> "", Instant::now, KeyOptions.PLAIN)
                .nodeId())
                .isEqualTo("newcomer");
        onlyThoseOfTheJdk();
        assertThat(NodeCertificates.loadOrCreate(folder.resolve("worker"), () -> "", Instant::now, KeyOptions.PLAIN)
                .nodeId())
                .isEqualTo("newcomer");
    }

    @ParameterizedTest
    @EnumSource
    void oneRootCertifiesAnotherWhateverIsRegistered(Other place) {
        RootCa old = RootCa.create(Instant.now());
        register(place);

        RootCa signer = RootCa.signing(old.certificatePem(), old.keyPem());
        RootCa next = RootCa.create(Instant.now());

        assertThat(signer.keyPem()).isNotEmpty();
        assertThat(signer.crossSign(next)).isNotEmpty();
        assertThat(next.sign(next.request(), "n", "swarm-worker", "c", Duration.ofDays(1), Instant.now())).isNotEmpty();
    }
}
