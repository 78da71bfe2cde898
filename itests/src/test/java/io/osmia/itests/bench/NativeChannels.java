package io.osmia.itests.bench;

import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.osmia.ca.internal.client.TlsChannels;
import java.io.UncheckedIOException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLException;

/**
 * The connections of simulated agents. They share the CPUs with the managers, so they use BoringSSL and do not verify the manager's
 * certificate. A manager has the same work as for a real node. Only {@code itests/bench} puts BoringSSL on the class path.
 */
final class NativeChannels {

    private NativeChannels() {}

    static TlsChannels anonymous() {
        return of(SslContextBuilder.forClient());
    }

    static TlsChannels presenting(KeyManager keys) {
        return of(SslContextBuilder.forClient().keyManager(keys));
    }

    private static TlsChannels of(SslContextBuilder client) {
        try {
            return new TlsChannels(GrpcSslContexts.configure(client, SslProvider.OPENSSL)
                    .trustManager(InsecureTrustManagerFactory.INSTANCE)
                    .endpointIdentificationAlgorithm(null)
                    // These are the JDK's first groups. Go would choose a costlier post-quantum one.
                    .option(OpenSslContextOption.GROUPS, new String[] {"x25519", "secp256r1"})
                    .build());
        } catch (SSLException e) {
            throw new UncheckedIOException(e);
        }
    }
}
