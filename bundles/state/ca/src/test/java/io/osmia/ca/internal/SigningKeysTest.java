package io.osmia.ca.internal;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.ca.CaException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.util.Map;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.junit.jupiter.api.Test;

/** Keys of roots in the formats of common tools, with changes that editors make. */
class SigningKeysTest {

    private static final KeyPair EC = PrivateKeys.generate();

    private static String text(String type, byte[] der) {
        return new String(new Pem(type, der).encode(), US_ASCII);
    }

    private static String pkcs8() {
        return text("PRIVATE KEY", EC.getPrivate().getEncoded());
    }

    /** The format of {@code openssl ecparam -genkey}; without parameters the key does not name its curve. */
    private static String sec1(boolean parameters) throws Exception {
        ECPrivateKey inner = ECPrivateKey.getInstance(
                PrivateKeyInfo.getInstance(EC.getPrivate().getEncoded()).parsePrivateKey());
        ECPrivateKey key = parameters
                ? new ECPrivateKey(256, inner.getKey(), X9ObjectIdentifiers.prime256v1)
                : new ECPrivateKey(256, inner.getKey());
        return text("EC PRIVATE KEY", key.getEncoded());
    }

    private static String curve() throws Exception {
        return text("EC PARAMETERS", X9ObjectIdentifiers.prime256v1.getEncoded());
    }

    private static void reads(byte[] file) {
        assertThat(Certificates.match(EC.getPublic(), SigningKeys.parse(file))).isTrue();
    }

    private static void reads(String file) {
        reads(file.getBytes(UTF_8));
    }

    @Test
    void theCurveMayStandBeforeTheKey() throws Exception {
        reads(curve() + sec1(true));
        reads(curve() + sec1(false));
        reads(sec1(true));
        reads(pkcs8());
    }

    @Test
    void rsaKeysHaveTwoForms() throws Exception {
        KeyPairGenerator rsa = KeyPairGenerator.getInstance("RSA");
        rsa.initialize(2048);
        KeyPair pair = rsa.generateKeyPair();
        byte[] whole = pair.getPrivate().getEncoded();
        byte[] inner = PrivateKeyInfo.getInstance(whole).getPrivateKey().getOctets();

        for (String form : new String[] {text("PRIVATE KEY", whole), text("RSA PRIVATE KEY", inner)}) {
            PrivateKey key = SigningKeys.parse(form.getBytes(US_ASCII));
            assertThat(Certificates.match(pair.getPublic(), key)).isTrue();
        }
    }

    @Test
    void whatCopyingAddsIsNoPartOfTheKey() {
        reads("\uFEFF" + pkcs8());
        reads(pkcs8().replace("\n", "\r\n"));
        reads(pkcs8().replace("\n", "\u00A0\n"));
        reads(pkcs8().replace("BEGIN PRIVATE", "BEGIN\u00A0PRIVATE").replace("M", "\u200BM"));
        reads(pkcs8().replace("\n", " "));
        reads(pkcs8().getBytes(UTF_16));
    }

    @Test
    void anEncryptedKeyIsCalledSo() throws Exception {
        String old = new String(
                new Pem("EC PRIVATE KEY", Map.of("Proc-Type", "4,ENCRYPTED"), new byte[64]).encode(), US_ASCII);

        refuses(text("ENCRYPTED PRIVATE KEY", new byte[64]), "the private key is encrypted");
        refuses(curve() + old, "the private key is encrypted");
    }

    @Test
    void whatIsNoKeyIsRefusedWithTheReason() throws Exception {
        refuses("x", "malformed private key: there is no PEM in it");
        refuses(text("CERTIFICATE", new byte[3]), "malformed private key: it holds CERTIFICATE");
        refuses(sec1(false), "malformed private key: it does not name its curve");
        refuses(text("EC PRIVATE KEY", new byte[3]), "malformed private key");
        refuses(text("PRIVATE KEY", new byte[3]), "malformed private key");
    }

    private static void refuses(String file, String why) {
        assertThatThrownBy(() -> SigningKeys.parse(file.getBytes(US_ASCII)))
                .isInstanceOf(CaException.class)
                .hasMessageStartingWith(why);
    }
}
