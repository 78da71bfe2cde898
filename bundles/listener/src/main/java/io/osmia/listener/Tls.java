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
import java.util.List;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The TLS configuration of a listener (rule 7.8). It is created for the first connection. Renewed certificates take
 * effect through the mutable managers of {@link Credentials}.
 */
final class Tls {

    /**
     * System property: extensions that TLS servers of this JVM ignore. The JDK reads it once, when its TLS is first
     * used.
     */
    private static final String UNREAD_EXTENSIONS = "jdk.tls.server.disableExtensions";

    private static final String SERVER_NAME = "server_name";

    /** System property: number of session tickets after each handshake. Also read only once. */
    private static final String TICKETS = "jdk.tls.server.newSessionTicketCount";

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

    /**
     * Makes TLS servers of this JVM ignore the server name that clients send. Go clients use the escaped path of the
     * unix socket as server name (rule 10.1.2), which the JDK rejects as an invalid host name. Nothing is lost, because
     * each node has only one certificate.
     */
    static void overlookServerNames() {
        String unread = System.getProperty(UNREAD_EXTENSIONS, "");
        if (!List.of(unread.split(",")).contains(SERVER_NAME)) {
            System.setProperty(UNREAD_EXTENSIONS, unread.isEmpty() ? SERVER_NAME : unread + "," + SERVER_NAME);
        }
    }

    /**
     * Turns off session tickets for TLS servers of this JVM, unless the property is set already. Nodes never resume
     * sessions, because each handshake has to present and verify the newest certificates; tickets would only cost time
     * and memory.
     */
    static void issueNoTickets() {
        if (System.getProperty(TICKETS) == null) {
            System.setProperty(TICKETS, "0");
        }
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
