package io.osmia.listener;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerTransportFilter;
import io.osmia.roles.Clock;
import io.osmia.roles.Credentials;
import io.osmia.transport.Caller;
import io.osmia.transport.Handshakes;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.function.Consumer;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Identifies the caller once per connection. */
final class Callers extends ServerTransportFilter {

    static final Attributes.Key<Caller> CALLER = Attributes.Key.create("osmia-caller");

    /** The certificate of the peer; absent if it presented none. */
    static final Attributes.Key<X509Certificate> CERTIFICATE = Attributes.Key.create("osmia-certificate");

    /** Present together with the certificate. */
    static final Attributes.Key<PeerChain> CHAIN = Attributes.Key.create("osmia-chain");

    private final Credentials credentials;
    private final @Nullable Caller fixed;
    private final Consumer<@Nullable SocketAddress> ready;
    private final Clock clock;

    private Callers(Credentials credentials, @Nullable Caller fixed, Consumer<@Nullable SocketAddress> ready,
            Clock clock) {
        this.credentials = credentials;
        this.fixed = fixed;
        this.ready = ready;
        this.clock = clock;
    }

    /**
     * For TCP: identifies callers by their certificate. Without one, all parts of the identity are empty.
     *
     * @param handshakes told of each finished handshake
     * @param clock for certificates that are not valid yet
     */
    static Callers byCertificate(Credentials credentials, Handshakes handshakes, Clock clock) {
        return new Callers(credentials, null, handshakes::finished, clock);
    }

    /**
     * For the local socket: every caller counts as this manager (rule 0.9).
     *
     * @param address the address by which other nodes know this manager
     */
    static Callers thisManager(Credentials credentials, String address) {
        return new Callers(
                credentials,
                new Caller(credentials.nodeId(), credentials.role(), credentials.clusterId(), address, true),
                remote -> {},
                () -> Instant.MAX);
    }

    @Override
    public Attributes transportReady(Attributes attributes) {
        ready.accept(attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
        if (fixed != null) {
            return attributes.toBuilder().set(CALLER, fixed).build();
        }
        String address = address(attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
        X509Certificate[] chain = chain(attributes.get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
        if (chain.length == 0) {
            return attributes.toBuilder().set(CALLER, new Caller("", "", "", address, false)).build();
        }
        return attributes.toBuilder()
                .set(CALLER, remote(address, chain[0]))
                .set(CERTIFICATE, chain[0])
                .set(CHAIN, new PeerChain(chain, credentials))
                .build();
    }

    /**
     * A client whose certificate is not valid yet is admitted only to renew it, so it is marked as expired. This is
     * checked only when the connection begins: if the clock is set back later, existing connections keep their rights.
     */
    private Caller remote(String address, X509Certificate certificate) {
        boolean early = clock.now().isBefore(certificate.getNotBefore().toInstant());
        try {
            LdapName subject = new LdapName(certificate.getSubjectX500Principal().getName());
            return new Caller(
                    part(subject, "CN"), part(subject, "OU"), part(subject, "O"), address, false, early, false);
        } catch (InvalidNameException e) {
            throw new IllegalStateException("a subject that was verified is well formed", e);
        }
    }

    private static X509Certificate[] chain(@Nullable SSLSession session) {
        if (session == null) {
            return new X509Certificate[0];
        }
        try {
            Certificate[] chain = session.getPeerCertificates();
            return Arrays.copyOf(chain, chain.length, X509Certificate[].class);
        } catch (SSLPeerUnverifiedException withoutCertificate) {
            return new X509Certificate[0];
        }
    }

    private static String part(LdapName subject, String type) {
        for (Rdn rdn : subject.getRdns()) {
            if (rdn.getType().equalsIgnoreCase(type) && rdn.getValue() instanceof String value) {
                return value;
            }
        }
        return "";
    }

    private static String address(@Nullable SocketAddress address) {
        return address instanceof InetSocketAddress tcp ? Addresses.format(tcp) : "";
    }
}
