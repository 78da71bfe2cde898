package io.osmia.ca.node;

import com.google.protobuf.ByteString;
import io.osmia.ca.internal.Certificates;
import io.osmia.ca.internal.Identity;
import io.osmia.ca.internal.Issuer;
import io.osmia.ca.internal.Kek;
import io.osmia.ca.internal.PrivateKeys;
import io.osmia.ca.internal.UnknownAuthorityException;
import io.osmia.ca.internal.client.CaCallException;
import io.osmia.ca.internal.client.CaClient;
import io.osmia.ca.internal.client.CaConnector;
import io.osmia.ca.root.RootCa;
import io.osmia.roles.Clock;
import io.osmia.roles.Credentials;
import io.osmia.roles.Remotes;
import io.osmia.wire.swarmkit.IssueNodeCertificateRequest;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One renewal of a node's certificate (rule 7.6.4). */
final class Renewal {

    private static final Logger LOG = LoggerFactory.getLogger(Renewal.class);

    private final NodeCertificates certificates;
    private final Remotes remotes;
    private final Clock clock;
    private final CaClient client;

    Renewal(NodeCertificates certificates, Remotes remotes, Clock clock, CaClient client) {
        this.certificates = certificates;
        this.remotes = remotes;
        this.clock = clock;
        this.client = client;
    }

    /**
     * Renews the certificate. If a worker's new certificate has an unknown issuer, the worker fetches the root once and
     * tries again (rule 7.6.6).
     *
     * @throws CaException why there is no new certificate; the current one stays in use
     */
    void carryOut(Optional<Path> controlSocket) {
        CaConnector connector = new CaConnector(controlSocket, remotes, certificates.channels(), certificates.nodeId());
        try {
            renewInRole(connector);
        } catch (UnknownAuthorityException e) {
            if (!certificates.role().equals(Credentials.WORKER_NAME)) {
                throw e;
            }
            LOG.warn("this node's new certificate is signed by an unknown CA; downloading the cluster's root"
                    + " certificate again: {}", e.getMessage());
            certificates.trust(client.root(CaConnector.unverified(remotes)));
            renew(connector);
        }
    }

    /**
     * A manager may be demoted after it has requested a certificate and before it asks for the unlock key. It then
     * starts again as a worker.
     */
    private void renewInRole(CaConnector connector) {
        try {
            renew(connector);
        } catch (CaCallException e) {
            if (!e.isPermissionDenied()) {
                throw e;
            }
            renew(connector);
        }
    }

    private void renew(CaConnector connector) {
        KeyPair pair = PrivateKeys.generate();
        byte[] chain = client.certificate(
                connector,
                IssueNodeCertificateRequest.newBuilder()
                        .setCsr(ByteString.copyFrom(Issuer.request(pair)))
                        .build());
        byte[] root = certificates.rootPem();
        Identity next = new Identity(
                root, RootCa.trusting(root).certificates(), Certificates.parse(chain), pair.getPrivate());
        next.check(clock.now());
        certificates.renewed(pair, chain, kek(connector, next));
    }

    private Kek kek(CaConnector connector, Identity next) {
        return next.subject().unit().equals(Credentials.MANAGER_NAME)
                ? client.unlockKey(connector.as(next))
                : Kek.NONE;
    }
}
