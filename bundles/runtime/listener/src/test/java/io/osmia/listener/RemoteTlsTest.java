package io.osmia.listener;

import static org.assertj.core.api.Assertions.assertThat;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ReferenceCountedOpenSslContext;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.util.ReferenceCountUtil;
import io.osmia.ca.NodeCertificates;
import io.osmia.listener.server.NativeTls;
import io.osmia.listener.server.RemoteTls;
import io.osmia.transport.NativeCrypto;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import javax.net.ssl.SSLEngine;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which connections get native TLS, and when its memory is released. */
class RemoteTlsTest {

    private NodeCertificates certificates;
    private long nanos;

    @BeforeEach
    void found(@TempDir Path folder) {
        certificates = NodeCertificates.loadOrCreate(folder, () -> ListenerFixture.NODE, Instant::now);
    }

    private static boolean isNative(RemoteTls tls) {
        SSLEngine engine = tls.forNextConnection().newEngine(ByteBufAllocator.DEFAULT);
        ReferenceCountUtil.release(engine);
        return engine instanceof ReferenceCountedOpenSslEngine;
    }

    @Test
    void onlyTheConnectionsOfAWaveAreNative() {
        try (RemoteTls tls = new RemoteTls(certificates, "auto", () -> nanos)) {
            assertThat(IntStream.range(1, RemoteTls.WAVE)).noneMatch(connection -> isNative(tls));
            Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> isNative(tls));

            nanos += RemoteTls.WAVE_TIME.toNanos();

            assertThat(IntStream.range(1, RemoteTls.WAVE)).noneMatch(connection -> isNative(tls));
            assertThat(isNative(tls)).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"always, true", "never, false", "mistyped, false"})
    void theSettingOverridesTheRate(String setting, boolean expected) {
        try (RemoteTls tls = new RemoteTls(certificates, setting, () -> nanos)) {
            assertThat(IntStream.range(0, 2 * RemoteTls.WAVE)).allMatch(connection -> isNative(tls) == expected);
        }
    }

    @Test
    void aContextIsReleasedWhenItsRootIsReplacedAndItsLastConnectionEnds() {
        assertThat(NativeCrypto.load()).isEmpty();
        NativeTls tls = new NativeTls(certificates);
        ReferenceCountedOpenSslContext first = tls.current();
        SSLEngine connection = tls.newEngine(ByteBufAllocator.DEFAULT);

        certificates.foundAnew(Instant::now);
        ReferenceCountedOpenSslContext second = tls.current();

        assertThat(first.refCnt()).isOne();
        ReferenceCountUtil.release(connection);
        assertThat(first.refCnt()).isZero();
        tls.close();
        assertThat(second.refCnt()).isZero();
    }
}
