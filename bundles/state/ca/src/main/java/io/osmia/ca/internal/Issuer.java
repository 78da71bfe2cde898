package io.osmia.ca.internal;

import io.osmia.ca.CaException;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequest;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.bouncycastle.util.IPAddress;

/**
 * Creates and signs certificates, with Bouncy Castle. A node that only loads its own certificate never needs that
 * library.
 */
public final class Issuer {

    private static final Duration ROOT_VALIDITY = Duration.ofSeconds(630_720_000);
    private static final Duration ROOT_BACKDATE = Duration.ofMinutes(5);
    private static final Duration LEAF_BACKDATE = Duration.ofHours(1);
    private static final int SERIAL_BITS = 159;
    private static final SecureRandom RANDOM = new SecureRandom();

    private Issuer() {}

    /** A self-signed root (rule 7.2.1). */
    public static X509Certificate root(KeyPair pair, String commonName, Instant now) {
        X500Name name = new X500NameBuilder().addRDN(BCStyle.CN, commonName).build();
        Instant from = now.truncatedTo(ChronoUnit.SECONDS).minus(ROOT_BACKDATE);
        X509v3CertificateBuilder root = new JcaX509v3CertificateBuilder(
                name, serial(), Date.from(from), Date.from(from.plus(ROOT_VALIDITY)), name, pair.getPublic());
        try {
            root.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
            root.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            root.addExtension(
                    Extension.subjectKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils().createSubjectKeyIdentifier(pair.getPublic()));
        } catch (CertIOException | GeneralSecurityException e) {
            throw new IllegalStateException("extensions of a root certificate", e);
        }
        return sign(root, pair.getPrivate());
    }

    /**
     * A node certificate (rules 7.3.2, 7.3.3). Only the public key is taken from the request. It expires no later than
     * its issuer.
     */
    public static X509Certificate leaf(
            X509Certificate issuer, PrivateKey issuerKey, PublicKey key, Subject subject, Duration expiry,
            Instant now) {
        X509v3CertificateBuilder leaf = valid(issuer, key, subject, nearestMinute(now).plus(expiry), now);
        try {
            JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
            leaf.addExtension(Extension.keyUsage, true,
                    new KeyUsage(KeyUsage.digitalSignature | KeyUsage.keyEncipherment));
            leaf.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
                KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
            }));
            leaf.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            leaf.addExtension(Extension.subjectKeyIdentifier, false, identifiers.createSubjectKeyIdentifier(key));
            leaf.addExtension(Extension.authorityKeyIdentifier, false, authority(issuer));
            leaf.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(alternatives(subject)));
        } catch (CertIOException | GeneralSecurityException e) {
            throw new IllegalStateException("extensions of the certificate of " + subject.commonName(), e);
        }
        return sign(leaf, issuerKey);
    }

    /**
     * A certificate for a person or a program. It has neither the key usage nor the names of a server, so it cannot
     * pass as a node. It expires no later than its issuer.
     */
    public static X509Certificate client(
            X509Certificate issuer, PrivateKey issuerKey, PublicKey key, Subject subject, Instant until, Instant now) {
        X509v3CertificateBuilder client = valid(issuer, key, subject, until, now);
        try {
            client.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            client.addExtension(
                    Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth));
            client.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            client.addExtension(Extension.authorityKeyIdentifier, false, authority(issuer));
        } catch (CertIOException | GeneralSecurityException e) {
            throw new IllegalStateException("extensions of the certificate of " + subject.commonName(), e);
        }
        return sign(client, issuerKey);
    }

    /**
     * A certificate for a server that clients reach by the names of its machine. Without the purpose of a client, it gives no
     * access to the cluster.
     *
     * @param names host names and IP addresses; others are left out, since clients would reject the certificate
     */
    public static X509Certificate server(
            X509Certificate issuer, PrivateKey issuerKey, PublicKey key, Subject subject, Collection<String> names,
            Instant until, Instant now) {
        GeneralName[] alternatives = names.stream()
                .filter(name -> IPAddress.isValid(name) || name.matches("(\\*\\.)?[\\w-]+(\\.[\\w-]+)*"))
                .map(name -> new GeneralName(IPAddress.isValid(name) ? GeneralName.iPAddress : GeneralName.dNSName,
                        name))
                .toArray(GeneralName[]::new);
        X509v3CertificateBuilder server = valid(issuer, key, subject, until, now);
        try {
            server.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            server.addExtension(
                    Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
            server.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            server.addExtension(Extension.authorityKeyIdentifier, false, authority(issuer));
            server.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(alternatives));
        } catch (CertIOException | GeneralSecurityException e) {
            throw new IllegalStateException("extensions of the certificate of " + subject.commonName(), e);
        }
        return sign(server, issuerKey);
    }

    /** A certificate without extensions that is valid now, and no longer than its issuer. */
    private static X509v3CertificateBuilder valid(
            X509Certificate issuer, PublicKey key, Subject subject, Instant until, Instant now) {
        Instant from = nearestMinute(now).minus(LEAF_BACKDATE);
        Instant last = issuer.getNotAfter().toInstant();
        return new JcaX509v3CertificateBuilder(
                subjectOf(issuer), serial(), Date.from(from), Date.from(until.isBefore(last) ? until : last),
                name(subject), key);
    }

    private static Instant nearestMinute(Instant now) {
        return now.plusSeconds(30).truncatedTo(ChronoUnit.MINUTES);
    }

    /**
     * Cross-signs a root: subject, key, validity and extensions are kept (rule 7.10.4).
     *
     * @throws CaException when the certificate is not a CA certificate
     */
    public static X509Certificate crossSigned(X509Certificate root, X509Certificate issuer, PrivateKey issuerKey) {
        if (root.getBasicConstraints() < 0) {
            throw new CaException("the certificate of " + root.getSubjectX500Principal() + " is not a CA's");
        }
        X509v3CertificateBuilder crossed = new JcaX509v3CertificateBuilder(
                subjectOf(issuer), serial(), root.getNotBefore(), root.getNotAfter(), subjectOf(root),
                root.getPublicKey());
        try {
            Extensions extensions = new JcaX509CertificateHolder(root).getExtensions();
            for (ASN1ObjectIdentifier id : extensions.getExtensionOIDs()) {
                // This is the only extension that describes the issuer; it is replaced below.
                if (!id.equals(Extension.authorityKeyIdentifier)) {
                    crossed.addExtension(extensions.getExtension(id));
                }
            }
            crossed.addExtension(Extension.authorityKeyIdentifier, false, authority(issuer));
        } catch (CertIOException | GeneralSecurityException e) {
            throw new CaException("the extensions of " + root.getSubjectX500Principal() + " cannot be taken over", e);
        }
        return sign(crossed, issuerKey);
    }

    /**
     * Identifies the issuer by its key alone, without a serial number. During a root rotation two certificates have the
     * same key, the root and the cross-signed one; OpenSSL would reject the one whose serial number differs.
     */
    private static AuthorityKeyIdentifier authority(X509Certificate issuer) throws GeneralSecurityException {
        byte[] named = issuer.getExtensionValue(Extension.subjectKeyIdentifier.getId());
        return named == null
                ? new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(issuer.getPublicKey())
                : new AuthorityKeyIdentifier(
                        ASN1OctetString.getInstance(ASN1OctetString.getInstance(named).getOctets()).getOctets());
    }

    private static GeneralName[] alternatives(Subject subject) {
        List<GeneralName> names = new ArrayList<>();
        names.add(new GeneralName(GeneralName.dNSName, subject.unit()));
        names.add(new GeneralName(GeneralName.dNSName, subject.commonName()));
        if (subject.unit().equals("swarm-manager")) {
            names.add(new GeneralName(GeneralName.dNSName, "swarm-ca"));
        }
        return names.toArray(GeneralName[]::new);
    }

    private static X500Name name(Subject subject) {
        return new X500NameBuilder()
                .addRDN(BCStyle.O, subject.organization())
                .addRDN(BCStyle.OU, subject.unit())
                .addRDN(BCStyle.CN, subject.commonName())
                .build();
    }

    private static X500Name subjectOf(X509Certificate certificate) {
        return X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
    }

    private static X509Certificate sign(X509v3CertificateBuilder certificate, PrivateKey key) {
        try {
            JcaContentSignerBuilder signer = new JcaContentSignerBuilder(algorithm(key));
            return new JcaX509CertificateConverter().getCertificate(certificate.build(signer.build(key)));
        } catch (OperatorCreationException | GeneralSecurityException e) {
            throw new CaException("certificate could not be signed: " + e.getMessage(), e);
        }
    }

    private static String algorithm(PrivateKey key) {
        if (!(key instanceof ECKey ec)) {
            return "SHA256withRSA";
        }
        int bits = ec.getParams().getCurve().getField().getFieldSize();
        return bits <= 256 ? "SHA256withECDSA" : bits <= 384 ? "SHA384withECDSA" : "SHA512withECDSA";
    }

    private static BigInteger serial() {
        return new BigInteger(SERIAL_BITS, RANDOM).setBit(SERIAL_BITS - 1);
    }

    /** A signing request with an empty subject (rule 7.3.1), PEM. */
    public static byte[] request(KeyPair pair) {
        return request(new X500Principal(""), pair.getPublic(), pair.getPrivate());
    }

    /** A signing request with the subject and key of a certificate, PEM. */
    public static byte[] request(X509Certificate certificate, PrivateKey key) {
        return request(certificate.getSubjectX500Principal(), certificate.getPublicKey(), key);
    }

    private static byte[] request(X500Principal subject, PublicKey publicKey, PrivateKey key) {
        try {
            byte[] der = new JcaPKCS10CertificationRequestBuilder(subject, publicKey)
                    .build(new JcaContentSignerBuilder(algorithm(key)).build(key))
                    .getEncoded();
            return new Pem("CERTIFICATE REQUEST", der).encode();
        } catch (OperatorCreationException | IOException e) {
            throw new IllegalStateException("signing request", e);
        }
    }

    /**
     * The public key of a signing request, after checking that the sender has the private key.
     *
     * @throws CaException when the request is malformed, its signature is wrong, or the key is too weak
     */
    public static PublicKey requestedKey(byte[] csrPem) {
        try {
            List<Pem> blocks = Pem.parse(csrPem);
            if (blocks.size() != 1) {
                throw new CaException("a signing request is one PEM block, not " + blocks.size());
            }
            JcaPKCS10CertificationRequest request =
                    new JcaPKCS10CertificationRequest(blocks.getFirst().der());
            RequestedKeys.check(request.getSubjectPublicKeyInfo());
            PublicKey key = request.getPublicKey();
            if (!isSignedBy(request, key)) {
                throw new CaException("the signing request is not signed by its own key");
            }
            return key;
        } catch (CaException refused) {
            throw refused;
        } catch (IOException | GeneralSecurityException | OperatorCreationException | PKCSException
                | RuntimeException e) {
            // The request comes from an untrusted sender, and on malicious input the parser throws undeclared
            // exceptions too.
            throw new CaException("invalid signing request: " + e.getMessage(), e);
        }
    }

    /** Bouncy Castle's verifier checks an ECDSA signature twice, so the usual kind goes to the JDK directly. */
    private static boolean isSignedBy(JcaPKCS10CertificationRequest request, PublicKey key)
            throws OperatorCreationException, PKCSException, GeneralSecurityException, IOException {
        if (request.getSignatureAlgorithm().getAlgorithm().equals(X9ObjectIdentifiers.ecdsa_with_SHA256)) {
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initVerify(key);
            signature.update(request.toASN1Structure().getCertificationRequestInfo().getEncoded(ASN1Encoding.DER));
            return signature.verify(request.getSignature());
        }
        return request.isSignatureValid(new JcaContentVerifierProviderBuilder().build(key));
    }

    /**
     * A public key as a client sends it.
     *
     * @param der SubjectPublicKeyInfo
     * @throws CaException when it is malformed or too weak
     */
    public static PublicKey clientKey(byte[] der) {
        try {
            SubjectPublicKeyInfo info = SubjectPublicKeyInfo.getInstance(der);
            RequestedKeys.check(info);
            boolean rsa = info.getAlgorithm().getAlgorithm().equals(PKCSObjectIdentifiers.rsaEncryption);
            return KeyFactory.getInstance(rsa ? "RSA" : "EC").generatePublic(new X509EncodedKeySpec(der));
        } catch (CaException refused) {
            throw refused;
        } catch (IOException | GeneralSecurityException | RuntimeException e) { // the parser throws undeclared exceptions too
            throw new CaException("invalid public key: " + e.getMessage(), e);
        }
    }

    /**
     * The value of an extension of a certificate, DER.
     *
     * @throws CaException when the certificate does not have the extension
     */
    public static byte[] extension(X509Certificate certificate, String id) {
        byte[] wrapped = certificate.getExtensionValue(id);
        if (wrapped == null) {
            throw new CaException("the certificate of " + certificate.getSubjectX500Principal()
                    + " lacks the extension " + id);
        }
        return ASN1OctetString.getInstance(wrapped).getOctets();
    }
}
