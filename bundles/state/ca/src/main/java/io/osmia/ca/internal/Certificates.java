package io.osmia.ca.internal;

import io.osmia.ca.CaException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** X.509 certificates and keys, using the JDK only. */
public final class Certificates {

    private Certificates() {}

    /**
     * The certificates of a PEM bundle, in order; headers and text between the blocks are dropped (rule 7.3.4).
     *
     * @throws CaException when a block is not a certificate
     */
    public static List<X509Certificate> parse(byte[] bundle) {
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            List<X509Certificate> certificates = new ArrayList<>();
            for (Pem block : Pem.parse(bundle)) {
                if (!block.type().equals(Pem.CERTIFICATE)) {
                    throw new CaException("not a certificate but a " + block.type());
                }
                certificates.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block.der())));
            }
            return List.copyOf(certificates);
        } catch (CertificateException | IllegalArgumentException e) {
            throw new CaException("not a certificate: " + e.getMessage(), e);
        }
    }

    public static byte[] pem(List<X509Certificate> certificates) {
        ByteArrayOutputStream bundle = new ByteArrayOutputStream();
        for (X509Certificate certificate : certificates) {
            try {
                bundle.writeBytes(new Pem(Pem.CERTIFICATE, certificate.getEncoded()).encode());
            } catch (CertificateEncodingException e) {
                throw new CaException("certificate without encoding: " + certificate.getSubjectX500Principal(), e);
            }
        }
        return bundle.toByteArray();
    }

    /** Whether the private key belongs to the public key; checked by signing and verifying. */
    public static boolean match(PublicKey publicKey, PrivateKey privateKey) {
        Optional<KeyKind> kind = KeyKind.of(privateKey);
        if (kind.isEmpty() || !kind.equals(KeyKind.of(publicKey))) {
            return false;
        }
        try {
            Signature signature = Signature.getInstance(kind.get().signature());
            byte[] probe = {1};
            signature.initSign(privateKey);
            signature.update(probe);
            byte[] signed = signature.sign();
            signature.initVerify(publicKey);
            signature.update(probe);
            return signature.verify(signed);
        } catch (GeneralSecurityException notForThisKey) {
            return false;
        }
    }

    /** Whether two keys are equal, even if different security providers created the objects. */
    public static boolean same(PublicKey one, PublicKey other) {
        return Arrays.equals(one.getEncoded(), other.getEncoded());
    }

    /** Whether the issuer's key has signed the certificate. */
    public static boolean isSignedBy(X509Certificate certificate, X509Certificate issuer) {
        if (!certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException notItsSignature) {
            return false;
        }
    }
}
