package io.osmia.ca.internal;

import io.osmia.ca.CaException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * A node's certificate and key together with the roots that it trusts; one consistent set.
 *
 * @param rootPem the trust bundle, byte for byte
 * @param roots the certificates of the bundle
 * @param chain the node's certificate, then its intermediates
 * @param key private key of the node's certificate
 */
public record Identity(byte[] rootPem, List<X509Certificate> roots, List<X509Certificate> chain, PrivateKey key) {

    public Identity {
        roots = List.copyOf(roots);
        chain = List.copyOf(chain);
    }

    public Subject subject() {
        return Subject.of(chain.getFirst());
    }

    /**
     * Checks a certificate that another party has issued (rule 7.5.5).
     *
     * @throws UnknownAuthorityException when no trusted root has signed it
     * @throws CaException for any other problem
     */
    public void check(Instant now) {
        if (chain.isEmpty()) {
            throw new CaException("no certificates to validate");
        }
        if (!Certificates.match(chain.getFirst().getPublicKey(), key)) {
            throw new CaException("certificate key mismatch");
        }
        subject().requireNode();
        Chain.check(chain, roots, now);
    }

    /**
     * The trust anchors of this node: the roots, and the CA certificates in its own chain that a root has signed. With
     * those, a node that was off while one root rotation ended and the next began still trusts its managers.
     */
    public List<X509Certificate> anchors() {
        return Stream.concat(roots.stream(), chain.stream().skip(1)).toList();
    }

    /** The certificate whose key signed the node's certificate. */
    public X509Certificate issuer() {
        if (chain.size() > 1) {
            return chain.get(1);
        }
        return roots.stream()
                .filter(root -> Certificates.isSignedBy(chain.getFirst(), root))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("checked when it was loaded"));
    }
}
