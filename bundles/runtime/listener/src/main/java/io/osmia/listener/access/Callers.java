package io.osmia.listener.access;

import io.grpc.Attributes;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Grpc;
import io.grpc.ServerCall;
import io.grpc.ServerTransportFilter;
import io.osmia.listener.server.Addresses;
import io.osmia.roles.ApiUser;
import io.osmia.roles.Clock;
import io.osmia.roles.Credentials;
import io.osmia.transport.Caller;
import io.osmia.transport.Handshakes;
import io.osmia.wire.ClientRole;
import io.osmia.wire.osmia.AuditRecord;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Identifies callers. The result is a set of attributes, made once for each connection or in-process channel. */
public final class Callers {

    public static final Attributes.Key<Caller> CALLER = Attributes.Key.create("osmia-caller");

    /** The caller's name, role, way and address, as audit records show them. */
    public static final Attributes.Key<AuditRecord> AUDITED = Attributes.Key.create("osmia-audited");

    /** The certificate of the peer; absent if it presented none. */
    static final Attributes.Key<X509Certificate> CERTIFICATE = Attributes.Key.create("osmia-certificate");

    /** Present together with the certificate. */
    static final Attributes.Key<PeerChain> CHAIN = Attributes.Key.create("osmia-chain");

    /** The name in audit records of an administrator who has given none. */
    private static final String ADMINISTRATOR = "administrator";

    private final Credentials credentials;
    private final Clock clock;
    private final Supplier<String> ownAddress;

    /**
     * @param clock for certificates that are not valid yet
     * @param ownAddress the address by which other nodes know this manager
     */
    public Callers(Credentials credentials, Clock clock, Supplier<String> ownAddress) {
        this.credentials = credentials;
        this.clock = clock;
        this.ownAddress = ownAddress;
    }

    /**
     * For TCP: identifies callers by their certificate.
     *
     * @param handshakes told of each finished handshake
     */
    public ServerTransportFilter byCertificate(Handshakes handshakes) {
        return identifying(connection -> {
            SocketAddress peer = connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
            handshakes.finished(peer);
            return new ApiUser.Certified(
                    List.of(chain(connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION))), "tls", address(peer));
        });
    }

    /** For the control socket, which its file permissions protect. */
    public ServerTransportFilter administrators() {
        return identifying(connection -> ApiUser.LOCAL);
    }

    private ServerTransportFilter identifying(Function<Attributes, ApiUser> user) {
        return new ServerTransportFilter() {
            @Override
            public Attributes transportReady(Attributes connection) {
                return connection.toBuilder().setAll(of(user.apply(connection))).build();
            }
        };
    }

    public Attributes of(ApiUser user) {
        return switch (user) {
            case ApiUser.Administrator administrator -> administrator(administrator);
            case ApiUser.Certified certified -> certified(certified);
            case ApiUser.Named named -> named(named);
        };
    }

    /** The call with this caller in place of that of its connection. */
    static <Q, A> ServerCall<Q, A> madeBy(Attributes caller, ServerCall<Q, A> call) {
        Attributes all = call.getAttributes().toBuilder().setAll(caller).build();
        return new SimpleForwardingServerCall<>(call) {
            @Override
            public Attributes getAttributes() {
                return all;
            }
        };
    }

    /** An administrator counts as this manager (rule 0.9). */
    private Attributes administrator(ApiUser.Administrator user) {
        Caller manager =
                new Caller(credentials.nodeId(), Credentials.MANAGER_NAME, credentials.clusterId(), ownAddress.get(),
                        true);
        return user.name().isEmpty() ? attributes(manager, user, ADMINISTRATOR, "").build()
                : attributes(manager, user, user.name(), ClientRole.OPERATOR.word()).build();
    }

    /** Without a certificate, all parts of the identity are empty. */
    private Attributes certified(ApiUser.Certified user) {
        if (user.chain().isEmpty()) {
            return attributes(new Caller("", "", "", user.address(), false), user, "", "").build();
        }
        Caller caller = holder(user);
        return attributes(caller, user, caller.nodeId(), caller.role())
                .set(CERTIFICATE, user.chain().getFirst())
                .set(CHAIN, new PeerChain(user.chain().toArray(X509Certificate[]::new), credentials))
                .build();
    }

    /**
     * The id has a colon, which names in certificates never have, so the user shares neither a quota nor a revocation
     * with a certificate. It is encoded because forwarding puts it into an ASCII header.
     */
    private Attributes named(ApiUser.Named user) {
        String id = user.way() + ":" + URLEncoder.encode(user.name(), StandardCharsets.UTF_8).replace("%40", "@");
        Caller caller =
                new Caller(id, user.role().inCertificate(user.teams()), credentials.clusterId(), user.address(), false);
        return attributes(caller, user, user.name(), user.role().word()).build();
    }

    private static Attributes.Builder attributes(Caller caller, ApiUser user, String name, String role) {
        AuditRecord audited =
                AuditRecord.newBuilder().setName(name).setRole(role).setWay(user.way()).setAddress(user.address())
                        .build();
        return Attributes.newBuilder().set(CALLER, caller).set(AUDITED, audited).set(Caller.USER, user);
    }

    /**
     * A client whose certificate is not valid yet is admitted only to renew it, so it is marked as expired. This is
     * checked only when the connection begins: if the clock is set back later, existing connections keep their rights.
     */
    private Caller holder(ApiUser.Certified user) {
        boolean early = clock.now().isBefore(user.chain().getFirst().getNotBefore().toInstant());
        Map<String, String> subject = user.subject();
        return new Caller(subject.getOrDefault("CN", ""), subject.getOrDefault("OU", ""), subject.getOrDefault("O", ""),
                user.address(), false, early,
                false);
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

    private static String address(@Nullable SocketAddress address) {
        return address instanceof InetSocketAddress tcp ? Addresses.format(tcp) : "";
    }
}
