package io.osmia.ca.internal.client;

import com.google.common.net.HostAndPort;
import com.google.protobuf.ByteString;
import io.osmia.ca.CaException;
import io.osmia.ca.Join;
import io.osmia.ca.internal.CertificateSet;
import io.osmia.ca.internal.Certificates;
import io.osmia.ca.internal.Identity;
import io.osmia.ca.internal.Issuer;
import io.osmia.ca.internal.Kek;
import io.osmia.ca.internal.NodeKey;
import io.osmia.ca.internal.OwnKeyManager;
import io.osmia.ca.internal.OwnTrustManager;
import io.osmia.ca.internal.PrivateKeys;
import io.osmia.ca.root.JoinToken;
import io.osmia.ca.root.RootCa;
import io.osmia.roles.Channels;
import io.osmia.roles.Clock;
import io.osmia.roles.Credentials;
import io.osmia.roles.Remotes;
import io.osmia.wire.swarmkit.IssueNodeCertificateRequest;
import io.osmia.wire.swarmkit.NodeSpec;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Obtains an identity from a cluster for a node that has none (rules 7.5.1 to 7.5.5). */
public final class JoiningNode {

    private static final Logger LOG = LoggerFactory.getLogger(JoiningNode.class);

    private final Join join;
    private final Remotes remotes;
    private final Clock clock;
    private final CaClient client;

    public JoiningNode(Join join, Remotes remotes, Clock clock, CaClient client) {
        this.join = join;
        this.remotes = remotes;
        this.clock = clock;
        this.client = client;
    }

    /**
     * Joins the cluster; writes nothing to disk.
     *
     * @param rootFile path of the trust bundle, for messages
     * @param root the trust bundle if there is one, which is then not fetched
     * @throws CaException with the address and what to do
     */
    public CertificateSet join(Path rootFile, Optional<byte[]> root) {
        Optional<JoinToken> token = join.token().map(JoinToken::parse);
        NodeSpec.Availability availability = availability();
        checkAddress();
        remotes.observe(new Remotes.Remote("", join.address()), Remotes.SERVED);
        try {
            RootCa trusted = root.isPresent() ? known(rootFile, root.get(), token) : fetched(token);
            return certified(trusted, availability);
        } catch (CaCallException e) {
            throw new CaException(explanation(e), e);
        }
    }

    /**
     * Whether the token belongs to another root than this one, and the manager has that root. The token alone proves nothing,
     * since it may be from before a rotation.
     *
     * @throws CaException if the token has another root, and the manager does not confirm it
     */
    public boolean leadsAwayFrom(RootCa own) {
        Optional<JoinToken> token = join.token().map(JoinToken::parse).filter(given -> !matches(own, given));
        if (token.isPresent()) {
            remotes.observe(new Remotes.Remote("", join.address()), Remotes.SERVED);
            try {
                fetched(token);
            } catch (CaCallException e) {
                throw new CaException(explanation(e), e);
            }
        }
        return token.isPresent();
    }

    private void checkAddress() {
        try {
            if (HostAndPort.fromString(join.address()).hasPort()) {
                return;
            }
        } catch (IllegalArgumentException e) {
            LOG.debug("no address: {}", e.getMessage());
        }
        throw new CaException("the address to join through is host:port of a manager, such as 10.0.0.1:4242, not "
                + join.address());
    }

    private NodeSpec.Availability availability() {
        try {
            return NodeSpec.Availability.valueOf(join.availability().toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw new CaException("availability is active, pause or drain, not " + join.availability(), e);
        }
    }

    private RootCa fetched(Optional<JoinToken> token) {
        RootCa root = RootCa.trusting(client.root(connector(TlsChannels.unverified())));
        if (token.isPresent() && !matches(root, token.get())) {
            throw new CaException("remote CA does not match fingerprint. Expected: " + token.get().rootDigest()
                    + "; the manager at " + join.address()
                    + " belongs to a different cluster than the join token: check both");
        }
        return root;
    }

    private static RootCa known(Path file, byte[] pem, Optional<JoinToken> token) {
        RootCa root = RootCa.trusting(pem);
        if (token.isPresent() && !matches(root, token.get())) {
            throw new CaException("remote CA does not match fingerprint. Expected: " + token.get().rootDigest() + "; "
                    + file
                    + " is the root of another cluster than the join token: remove that file or check the token");
        }
        return root;
    }

    private static boolean matches(RootCa root, JoinToken token) {
        return root.hash().equals("sha256:" + token.rootDigest());
    }

    private CaConnector connector(Channels channels) {
        return new CaConnector(Optional.empty(), remotes, channels);
    }

    private CertificateSet certified(RootCa root, NodeSpec.Availability availability) {
        KeyPair pair = PrivateKeys.generate();
        OwnTrustManager trust = new OwnTrustManager(root.certificates());
        byte[] chainPem = client.certificate(
                connector(TlsChannels.anonymous(trust)),
                IssueNodeCertificateRequest.newBuilder()
                        .setCsr(ByteString.copyFrom(Issuer.request(pair)))
                        .setToken(join.token().orElse(""))
                        .setAvailability(availability)
                        .build());
        Identity identity = new Identity(
                root.certificatePem(), root.certificates(), Certificates.parse(chainPem), pair.getPrivate());
        identity.check(clock.now());
        return new CertificateSet(identity, new NodeKey(pair.getPrivate(), kek(identity, trust)));
    }

    private Kek kek(Identity identity, OwnTrustManager trust) {
        if (!identity.subject().unit().equals(Credentials.MANAGER_NAME)) {
            return Kek.NONE;
        }
        return client.unlockKey(connector(TlsChannels.mutual(new OwnKeyManager(identity), trust)));
    }

    private static String explanation(CaCallException failure) {
        String manager = "the manager at " + failure.address();
        return switch (failure.code()) {
            case INVALID_ARGUMENT -> manager + " refuses this node: " + failure.reason()
                    + "; copy the complete current token from 'osmia cluster join-token' there";
            case FAILED_PRECONDITION ->
                manager + " refuses this node: " + failure.reason().replaceFirst("^FAILED_PRECONDITION: ", "");
            case UNAVAILABLE, DEADLINE_EXCEEDED -> failure.isOutOfTime()
                    ? manager + " cannot be trusted at this time: " + failure.reason()
                    : failure.isDistrust()
                            ? manager + " belongs to a different cluster than the root that is trusted: "
                                    + failure.reason()
                            : "no manager answers at " + failure.address() + " (" + failure.reason() + "), tried "
                                    + CaClient.TRIES
                                    + " times: check that a manager listens there and can be reached from here";
            default -> manager + " refuses to let this node join: " + failure.code() + " " + failure.reason();
        };
    }
}
