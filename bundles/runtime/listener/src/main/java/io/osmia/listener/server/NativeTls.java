package io.osmia.listener.server;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolNegotiator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.ReferenceCountedOpenSslContext;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.netty.internal.tcnative.SSL;
import io.osmia.roles.Credentials;
import io.osmia.transport.TlsRules;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSessionContext;

/**
 * BoringSSL for the remote API, configured like {@link Tls} and with the same key manager and trust manager. It does not accept
 * client keys on the curve P-521, and netty has no option for that: such clients present no certificate.
 */
public final class NativeTls extends SslContext implements AutoCloseable {

    /** The JDK's limit for a handshake message, in bytes. */
    private static final int LARGEST_CHAIN = 32 << 10;

    private final Credentials credentials;

    // guarded by this
    private X509Certificate[] roots;
    private ReferenceCountedOpenSslContext context;

    public NativeTls(Credentials credentials) {
        this.credentials = credentials;
        this.roots = credentials.renewalTrustManager().getAcceptedIssuers();
        this.context = make(credentials);
    }

    private static ReferenceCountedOpenSslContext make(Credentials credentials) {
        try {
            ReferenceCountedOpenSslContext made = (ReferenceCountedOpenSslContext) SslContextBuilder
                    .forServer(credentials.keyManager())
                    .sslProvider(SslProvider.OPENSSL_REFCNT)
                    .trustManager(credentials.renewalTrustManager())
                    .clientAuth(ClientAuth.OPTIONAL)
                    .protocols(TlsRules.PROTOCOLS)
                    .ciphers(TlsRules.SUITES, SupportedCipherSuiteFilter.INSTANCE)
                    .applicationProtocolConfig(Tls.HTTP2)
                    .option(OpenSslContextOption.GROUPS, new String[] {"x25519", "secp256r1", "secp384r1", "secp521r1"})
                    .option(OpenSslContextOption.MAX_CERTIFICATE_LIST_BYTES, LARGEST_CHAIN)
                    .option(OpenSslContextOption.USE_TASKS, false)
                    .build();
            made.sessionContext().setSessionCacheEnabled(false);
            return made;
        } catch (SSLException e) {
            throw new IllegalStateException("native TLS cannot be set up", e);
        }
    }

    /**
     * A context has a fixed list of the roots that it names to clients, so it is replaced when they change. Each engine keeps its
     * context alive until its connection is closed.
     */
    public synchronized ReferenceCountedOpenSslContext current() {
        X509Certificate[] trusted = credentials.renewalTrustManager().getAcceptedIssuers();
        if (!Arrays.equals(trusted, roots)) {
            ReferenceCountedOpenSslContext former = context;
            context = make(credentials);
            roots = trusted;
            former.release();
        }
        return context;
    }

    @Override
    public synchronized SSLEngine newEngine(ByteBufAllocator buffers) {
        ReferenceCountedOpenSslEngine engine = (ReferenceCountedOpenSslEngine) current().newEngine(buffers);
        // Netty turns tickets on for each engine. A resumed session would hide renewed certificates and rotated roots.
        SSL.setOptions(engine.sslPointer(), SSL.SSL_OP_NO_TICKET);
        return engine;
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator buffers, String host, int port) {
        return newEngine(buffers);
    }

    @Override
    public boolean isClient() {
        return false;
    }

    @Override
    public List<String> cipherSuites() {
        return current().cipherSuites();
    }

    @Override
    public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
        return current().applicationProtocolNegotiator();
    }

    @Override
    public SSLSessionContext sessionContext() {
        return current().sessionContext();
    }

    /** Call it once, after the last {@link #newEngine}. */
    @Override
    public synchronized void close() {
        context.release();
    }
}
