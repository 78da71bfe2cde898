package io.osmia.listener;

import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.osmia.roles.Credentials;
import io.osmia.transport.OptionalAlpn;
import io.osmia.transport.TlsRules;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The TLS configuration of a listener (rule 7.8). It is created for the first connection. Renewed certificates take
 * effect through the mutable managers of {@link Credentials}.
 */
final class Tls {

    private final Credentials credentials;
    private final ClientAuth clientAuth;
    private @Nullable SslContext context; // guarded by this

    /**
     * @param reach on TCP a client certificate is requested, and verified if there is one (rule 7.8.2); on the local
     *     socket it is not requested
     */
    Tls(Credentials credentials, ListenerKind reach) {
        this.credentials = credentials;
        this.clientAuth = reach == ListenerKind.REMOTE ? ClientAuth.OPTIONAL : ClientAuth.NONE;
    }

    synchronized SslContext context() {
        SslContext made = context;
        if (made == null) {
            made = make();
            context = made;
        }
        return made;
    }

    private SslContext make() {
        try {
            return OptionalAlpn.of(GrpcSslContexts.configure(
                    SslContextBuilder.forServer(credentials.keyManager()), SslProvider.JDK)
                    .trustManager(credentials.renewalTrustManager())
                    .clientAuth(clientAuth)
                    .protocols(TlsRules.PROTOCOLS)
                    .ciphers(TlsRules.SUITES, SupportedCipherSuiteFilter.INSTANCE)
                    .build());
        } catch (SSLException e) {
            throw new IllegalStateException("TLS of the gRPC servers cannot be set up", e);
        }
    }
}
