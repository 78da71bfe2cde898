package io.osmia.ca.internal.server;

import com.google.protobuf.ByteString;
import io.osmia.roles.Credentials;
import io.osmia.wire.swarmkit.Certificate;
import io.osmia.wire.swarmkit.IssuanceStatus;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.NodeSpec;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A pending certificate request of a node (rule 7.7.7).
 *
 * @param nodeId common name
 * @param role role for the certificate; the node's role may have changed since
 * @param csr PKCS#10, PEM, as the node sent it
 */
record SigningOrder(String nodeId, NodeRole role, ByteString csr) {

    /** The pending request of a node; empty when it has none, or still has to be accepted. */
    static Optional<SigningOrder> of(@Nullable Node node) {
        if (node == null || !isOpen(node)) {
            return Optional.empty();
        }
        Certificate asked = node.getCertificate();
        return Optional.of(new SigningOrder(node.getId(), asked.getRole(), asked.getCsr()));
    }

    private static boolean isOpen(Node node) {
        IssuanceStatus.State state = node.getCertificate().getStatus().getState();
        return state == IssuanceStatus.State.RENEW
                || (state == IssuanceStatus.State.PENDING
                        && node.getSpec().getMembership() == NodeSpec.Membership.ACCEPTED);
    }

    /** The role as written in certificates (rule 7.1.1). */
    String unit() {
        return role == NodeRole.MANAGER ? Credentials.MANAGER_NAME : Credentials.WORKER_NAME;
    }
}
