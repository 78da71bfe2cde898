package io.osmia.addon.routes;

import java.io.IOException;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** The CA for trials. Users add its root to their browsers, so the root is valid for names below {@code localhost} alone. */
record LocalCa(String key, String root) {

    private static final X500Name NAME = new X500Name("CN=Osmia CA for localhost");

    static boolean serves(List<String> names) {
        return names.stream().allMatch(name -> name.endsWith(".localhost"));
    }

    static LocalCa create() throws IOException {
        return withKey(Pem.newKey());
    }

    /** A root from the future is signed again. It keeps key and name, and so its certificates. */
    LocalCa validNow() throws IOException, CertificateException {
        return Issued.of(root).begin().isAfter(Instant.now()) ? withKey(key) : this;
    }

    private static LocalCa withKey(String key) throws IOException {
        GeneralSubtree[] names = {new GeneralSubtree(new GeneralName(GeneralName.dNSName, "localhost"))};
        // An address and a mask of zeros exclude all of IPv4, and of IPv6.
        GeneralSubtree[] addresses = Stream.of(new byte[8], new byte[32])
                .map(all -> new GeneralSubtree(new GeneralName(GeneralName.iPAddress, new DEROctetString(all))))
                .toArray(GeneralSubtree[]::new);
        // The root has no real beginning, so it is valid even if the clock is ahead now.
        return new LocalCa(key, sign(key, certificate(NAME, key, Instant.EPOCH, Duration.ofDays(3650))
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign))
                .addExtension(Extension.nameConstraints, true, new NameConstraints(names, addresses))));
    }

    /** A new key with its certificate. */
    String issue(List<String> names) throws IOException {
        String own = Pem.newKey();
        Instant begin = Instant.now().minus(Duration.ofHours(1));
        return Pem.bundle(own, sign(key, certificate(new X500Name("O=Osmia"), own, begin, Duration.ofDays(90))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth))
                .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names.stream()
                        .map(name -> new GeneralName(GeneralName.dNSName, name)).toArray(GeneralName[]::new)))));
    }

    private static X509v3CertificateBuilder certificate(X500Name subject, String key, Instant begin,
            Duration lifetime) {
        return new JcaX509v3CertificateBuilder(NAME, new BigInteger(127, new SecureRandom()), Date.from(begin),
                Date.from(Instant.now().plus(lifetime)), subject, Pem.key(key).getPublic());
    }

    private static String sign(String key, X509v3CertificateBuilder certificate) throws IOException {
        try {
            return Pem.block("CERTIFICATE",
                    certificate.build(new JcaContentSignerBuilder("SHA256withECDSA").build(Pem.key(key).getPrivate()))
                            .getEncoded());
        } catch (OperatorCreationException e) {
            throw new IOException(e);
        }
    }
}
