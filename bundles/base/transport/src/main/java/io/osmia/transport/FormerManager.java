package io.osmia.transport;

import io.osmia.roles.Membership;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Detects nodes that are no longer managers although their manager certificate is still valid (rule 8.7): in the
 * cluster both their observed and their desired role is worker.
 */
public final class FormerManager {

    private FormerManager() {}

    /**
     * Whether a node that presents a manager's certificate is no longer a manager.
     *
     * @param node the node object in this manager's store; null when there is none, and then the answer is false
     * @param shown the presented certificate; null when another manager has verified it
     * @param membership the raft group as this manager sees it: its members are managers, even if the store does not
     *     say so yet
     */
    public static boolean is(
            @Nullable Node node, @Nullable X509Certificate shown, Optional<? extends Membership> membership) {
        if (node == null || node.getRole() != NodeRole.WORKER || node.getSpec().getDesiredRole() != NodeRole.WORKER) {
            return false;
        }
        if (membership.isEmpty()) {
            return true;
        }
        var members = membership.get().members();
        if (members.stream().anyMatch(member -> member.nodeId().equals(node.getId()))) {
            return false;
        }
        boolean current = members.stream().anyMatch(member -> member.leader() && member.reachable());
        return current || shown == null || !isNewer(shown, node);
    }

    /**
     * Whether the certificate is newer than the one in the store. A manager without a leader may have an old state, and
     * the unknown manager may be the very leader that it has to accept. That leader then has a newer certificate.
     */
    private static boolean isNewer(X509Certificate shown, Node node) {
        try {
            var known = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(
                            new ByteArrayInputStream(node.getCertificate().getCertificate().toByteArray()));
            return shown.getNotBefore().after(known.getNotBefore());
        } catch (CertificateException nothingKnown) {
            return false;
        }
    }
}
