package io.osmia.ca.internal;

import io.osmia.ca.CaException;
import java.io.IOException;
import java.security.PrivateKey;
import java.util.List;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.RSAPrivateKey;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/** Reads private keys of roots in any of the PEM formats that common tools write. */
public final class SigningKeys {

    private static final String EC_KEY = "EC PRIVATE KEY";
    private static final String RSA_KEY = "RSA PRIVATE KEY";
    private static final String EC_PARAMETERS = "EC PARAMETERS";

    private SigningKeys() {}

    /**
     * The first private key of a file. Blocks before it are skipped, such as the curve parameters that {@code openssl
     * ecparam -genkey} writes.
     *
     * @throws CaException {@code malformed private key} with the reason, or that the key is encrypted
     */
    public static PrivateKey parse(byte[] file) {
        try {
            List<Pem> blocks = Pem.parse(file);
            Pem key = blocks.stream()
                    .filter(block -> block.type().endsWith(Pem.PRIVATE_KEY))
                    .findFirst()
                    .orElseThrow(() -> new CaException("malformed private key: " + instead(blocks)));
            if (key.type().equals(Pem.ENCRYPTED_KEY)
                    || key.headers().getOrDefault("Proc-Type", "").contains("ENCRYPTED")) {
                throw new CaException("the private key is encrypted, and passphrases are not supported;"
                        + " 'openssl pkey -in FILE' writes it without");
            }
            return PrivateKeys.parse(pkcs8(key, blocks));
        } catch (IOException | IllegalArgumentException | IllegalStateException e) {
            // On malformed input the parser throws undeclared exceptions too.
            throw new CaException("malformed private key: " + e.getMessage(), e);
        }
    }

    private static String instead(List<Pem> blocks) {
        return blocks.isEmpty()
                ? "there is no PEM in it, which begins with -----BEGIN PRIVATE KEY-----"
                : "it holds " + blocks.stream().map(Pem::type).distinct().collect(Collectors.joining(", "));
    }

    private static byte[] pkcs8(Pem key, List<Pem> blocks) throws IOException {
        return switch (key.type()) {
            case EC_KEY -> {
                ECPrivateKey ec = ECPrivateKey.getInstance(key.der());
                yield wrapped(new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, curve(ec, blocks)), ec);
            }
            case RSA_KEY -> wrapped(
                    new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE),
                    RSAPrivateKey.getInstance(key.der()));
            default -> key.der();
        };
    }

    /** The curve is named by the key itself, or by the parameters block before it. */
    private static ASN1Encodable curve(ECPrivateKey key, List<Pem> blocks) throws IOException {
        ASN1Encodable own = key.getParametersObject();
        if (own != null) {
            return own;
        }
        Pem parameters = blocks.stream()
                .filter(block -> block.type().equals(EC_PARAMETERS))
                .findFirst()
                .orElseThrow(() -> new CaException("malformed private key: it does not name its curve"));
        return ASN1Primitive.fromByteArray(parameters.der());
    }

    private static byte[] wrapped(AlgorithmIdentifier algorithm, ASN1Encodable key) throws IOException {
        return new PrivateKeyInfo(algorithm, key).getEncoded();
    }
}
