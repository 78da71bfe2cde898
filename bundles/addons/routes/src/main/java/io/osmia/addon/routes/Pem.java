package io.osmia.addon.routes;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Keys and certificates as text. */
final class Pem {

    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

    private Pem() {}

    static String newKey() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair pair = generator.generateKeyPair();
            // The JDK cannot derive the public key again.
            return block("PRIVATE KEY", pair.getPrivate().getEncoded())
                    + block("PUBLIC KEY", pair.getPublic().getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK has no elliptic curves", e);
        }
    }

    /** @param text a result of {@link #newKey} */
    static KeyPair key(String text) {
        String[] parts = text.split("-----[A-Z ]+-----", -1);
        try {
            KeyFactory keys = KeyFactory.getInstance("EC");
            return new KeyPair(keys.generatePublic(new X509EncodedKeySpec(Base64.getMimeDecoder().decode(parts[3]))),
                    keys.generatePrivate(new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(parts[1]))));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a stored key is damaged", e);
        }
    }

    /** The file for a proxy. */
    static String bundle(String key, String chain) {
        return key.substring(0, key.indexOf("-----BEGIN PUBLIC")) + chain;
    }

    static String block(String type, byte[] content) {
        return "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content)
                + "\n-----END " + type + "-----\n";
    }

    /** The blocks of a text whose type ends with these words. */
    static String blocks(String text, String type) {
        StringBuilder found = new StringBuilder();
        for (int begin = text.indexOf("-----BEGIN "), next; begin >= 0; begin = next) {
            next = text.indexOf("-----BEGIN ", begin + 1);
            String block = text.substring(begin, next < 0 ? text.length() : next);
            int end = block.lastIndexOf(type + "-----");
            if (end >= 0) {
                found.append(block, 0, end).append(type).append("-----\n");
            }
        }
        return found.toString();
    }

    /** At least one. */
    static List<X509Certificate> certificates(String text) throws CertificateException {
        List<X509Certificate> all = new ArrayList<>();
        for (Matcher found = CERTIFICATE.matcher(text); found.find();) {
            all.add((X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(found.group().getBytes(StandardCharsets.US_ASCII))));
        }
        if (all.isEmpty()) {
            throw new CertificateException("the text has no certificate in PEM");
        }
        return all;
    }

    /** A client context that trusts the certificates in the text, and no others. */
    static SSLContext trusting(String text) throws GeneralSecurityException, IOException {
        KeyStore anchors = KeyStore.getInstance("PKCS12");
        anchors.load(null, null);
        for (X509Certificate certificate : certificates(text)) {
            anchors.setCertificateEntry("anchor" + anchors.size(), certificate);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(anchors);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
