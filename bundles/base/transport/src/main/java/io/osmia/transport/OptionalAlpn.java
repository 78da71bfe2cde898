package io.osmia.transport;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ApplicationProtocolNegotiator;
import io.netty.handler.ssl.SslContext;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;
import org.jspecify.annotations.Nullable;

/**
 * TLS for gRPC that also accepts peers without ALPN. After the first renewal of their certificate, SwarmKit's nodes no
 * longer announce a protocol, neither as servers nor as clients, although they speak HTTP/2.
 */
public final class OptionalAlpn extends SslContext {

    /**
     * After a handshake without ALPN the protocol is null; gRPC accepts the connection only if null is in this list.
     */
    private static final List<@Nullable String> HTTP2_OR_NONE =
            Collections.unmodifiableList(Arrays.asList(ApplicationProtocolNames.HTTP_2, null));

    private final SslContext context;

    private OptionalAlpn(SslContext context) {
        this.context = context;
    }

    /**
     * @param context determines the protocols that are offered
     */
    public static SslContext of(SslContext context) {
        return new OptionalAlpn(context);
    }

    @Override
    public boolean isClient() {
        return context.isClient();
    }

    @Override
    public List<String> cipherSuites() {
        return context.cipherSuites();
    }

    @Override
    public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
        return () -> HTTP2_OR_NONE;
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator buffers) {
        return context.newEngine(buffers);
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator buffers, String host, int port) {
        return context.newEngine(buffers, host, port);
    }

    @Override
    public SSLSessionContext sessionContext() {
        return context.sessionContext();
    }
}
