package io.osmia.raft.internal.transport;

import io.osmia.roles.Credentials;
import io.osmia.transport.TlsRules;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2SecurityUtil;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ApplicationProtocolConfig;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ApplicationProtocolNames;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ApplicationProtocolNegotiator;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ClientAuth;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.JdkSslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SupportedCipherSuiteFilter;

/**
 * Mutual TLS without resumed sessions: each connection gets a context of its own, which knows no session and no ticket of
 * another. So every handshake goes through {@link ManagerGate} and shows the newest certificate. That costs little, since
 * there are few connections between managers.
 */
final class UnresumedTls extends SslContext {

    private static final ApplicationProtocolConfig HTTP2 = new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_2);

    private final Credentials credentials;
    private final ManagerGate gate;
    private final boolean client;
    /** A context for the properties that do not depend on a connection. */
    private final SslContext sample;

    private UnresumedTls(Credentials credentials, ManagerGate gate, boolean client) {
        this.credentials = credentials;
        this.gate = gate;
        this.client = client;
        this.sample = fresh();
    }

    static SslContext server(Credentials credentials, ManagerGate gate) {
        return new UnresumedTls(credentials, gate, false);
    }

    static SslContext client(Credentials credentials, ManagerGate gate) {
        return new UnresumedTls(credentials, gate, true);
    }

    /** Not by SslContextBuilder, whose first server context runs a self-test of a quarter of a second. */
    private SslContext fresh() {
        SSLContext jdk = TlsRules.context(credentials.keyManager(), gate);
        return new JdkSslContext(jdk, client, Http2SecurityUtil.CIPHERS, SupportedCipherSuiteFilter.INSTANCE, HTTP2,
                client ? ClientAuth.NONE : ClientAuth.REQUIRE, TlsRules.PROTOCOLS.toArray(String[]::new), false);
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator buffers) {
        return fresh().newEngine(buffers);
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator buffers, String host, int port) {
        return fresh().newEngine(buffers, host, port);
    }

    @Override
    public boolean isClient() {
        return client;
    }

    @Override
    public List<String> cipherSuites() {
        return sample.cipherSuites();
    }

    @Override
    public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
        return sample.applicationProtocolNegotiator();
    }

    @Override
    public SSLSessionContext sessionContext() {
        return sample.sessionContext();
    }
}
