package io.osmia.listener.server;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.osmia.listener.services.ListenerKind;
import io.osmia.roles.Credentials;
import io.osmia.transport.OptionalAlpn;
import io.osmia.transport.TlsRules;
import javax.net.ssl.SSLContext;

/** The JDK's TLS for a listener (rule 7.8). Renewed certificates take effect through the mutable managers of {@link Credentials}. */
public final class Tls {

    private static final ApplicationProtocolConfig HTTP2 = new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_2);

    private final Credentials credentials;
    private final ClientAuth clientAuth;

    /**
     * @param reach on TCP a client certificate is requested, and verified if there is one (rule 7.8.2); on the local
     *     socket it is not requested
     */
    public Tls(Credentials credentials, ListenerKind reach) {
        this.credentials = credentials;
        this.clientAuth = reach == ListenerKind.REMOTE ? ClientAuth.OPTIONAL : ClientAuth.NONE;
    }

    /**
     * Each connection gets a context of its own, so that no session is resumed. It is not made by SslContextBuilder, whose first
     * server context runs a self-test of a quarter of a second.
     */
    public SslContext context() {
        SSLContext jdk = TlsRules.context(credentials.keyManager(), credentials.renewalTrustManager());
        return OptionalAlpn
                .of(new JdkSslContext(jdk, false, TlsRules.SUITES, SupportedCipherSuiteFilter.INSTANCE, HTTP2,
                        clientAuth, TlsRules.PROTOCOLS.toArray(String[]::new), false));
    }
}
