package io.osmia.ca.internal;

import io.osmia.ca.CaException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Requirements for the roots and signing keys of a cluster (rule 7.2.2). */
public final class RootRules {

    /**
     * RSA and ECDSA, each with SHA-256, SHA-384 and SHA-512. These are OIDs, since the names depend on the security
     * provider.
     */
    private static final Set<String> SIGNATURES = Set.of(
            "1.2.840.113549.1.1.11", "1.2.840.113549.1.1.12", "1.2.840.113549.1.1.13",
            "1.2.840.10045.4.3.2", "1.2.840.10045.4.3.3", "1.2.840.10045.4.3.4");
    private static final Set<Integer> CURVES = Set.of(256, 384, 521);
    static final int LEAST_RSA_BITS = 2048;

    private RootRules() {}

    /** Parses the certificates of a root bundle; each one must be self-signed. */
    public static List<X509Certificate> parse(byte[] bundle) {
        List<X509Certificate> roots;
        try {
            roots = Certificates.parse(bundle);
        } catch (CaException e) {
            throw new CaException("invalid root certificates: " + e.getMessage(), e);
        }
        if (roots.isEmpty()) {
            throw new CaException("no valid root CA certificates found: there is no PEM, which begins with"
                    + " -----BEGIN CERTIFICATE-----");
        }
        roots.forEach(RootRules::checkRoot);
        return roots;
    }

    private static void checkRoot(X509Certificate root) {
        if (!SIGNATURES.contains(root.getSigAlgOID())) {
            throw new CaException("unsupported signature algorithm: " + root.getSigAlgName());
        }
        if (!Certificates.isSignedBy(root, root)) {
            throw new CaException("error while validating Root CA Certificate");
        }
    }

    /**
     * Why this root cannot be used for a new cluster now; empty if it can. Many clients check the validity period of
     * roots, so no node could join.
     */
    public static Optional<String> untimely(List<X509Certificate> roots, Instant now) {
        return roots.stream().flatMap(root -> Chain.outOfTime(root, now).stream()).findFirst();
    }

    /** Checks that the key may sign certificates for a root. */
    public static void checkSigner(X509Certificate root, PrivateKey key) {
        PublicKey publicKey = root.getPublicKey();
        if (publicKey instanceof RSAPublicKey rsa && rsa.getModulus().bitLength() < LEAST_RSA_BITS) {
            throw new CaException("unsupported RSA key parameters");
        }
        if (publicKey instanceof ECPublicKey ec
                && !CURVES.contains(ec.getParams().getCurve().getField().getFieldSize())) {
            throw new CaException("unsupported ECDSA key parameters");
        }
        if (!Certificates.match(publicKey, key)) {
            throw new CaException("certificate key mismatch");
        }
    }
}
