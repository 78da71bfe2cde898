package io.osmia.ca.node;

import io.osmia.ca.root.JoinToken;
import io.osmia.ca.root.RootCa;
import java.security.SecureRandom;
import java.util.Optional;

/**
 * The root and the join tokens that this node uses if it founds a cluster.
 *
 * @param root has its key only when this node may found the cluster
 * @param chainPem the node's own certificate chain
 * @param workerToken empty without a key
 * @param managerToken empty without a key
 * @param unlockKey encrypts the key file
 */
record Founding(
        RootCa root, byte[] chainPem, String workerToken, String managerToken, Optional<byte[]> unlockKey) {

    private static final SecureRandom RANDOM = new SecureRandom();

    Founding(RootCa root, byte[] chainPem, Optional<byte[]> unlockKey) {
        this(root, chainPem, token(root), token(root), unlockKey);
    }

    private static String token(RootCa root) {
        if (!root.canSign()) {
            return "";
        }
        byte[] secret = new byte[16];
        RANDOM.nextBytes(secret);
        return JoinToken.of(root, secret).toString();
    }
}
