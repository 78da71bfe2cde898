package io.osmia.raft;

import java.security.cert.X509Certificate;
import java.util.Optional;

/** Nodes that may not use the raft port although they have a manager's certificate of this cluster. */
@FunctionalInterface
public interface Exclusion {

    Exclusion NOBODY = (nodeId, certificate) -> Optional.empty();

    /**
     * Why a node is kept out, as the rest of a sentence about it: "was removed from the cluster". Empty when it may use the
     * port. Called at each handshake and each call on the raft port, on a thread that must not be blocked.
     *
     * @param nodeId the node id in the certificate
     */
    Optional<String> reason(String nodeId, X509Certificate certificate);
}
