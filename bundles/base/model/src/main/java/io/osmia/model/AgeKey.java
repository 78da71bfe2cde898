package io.osmia.model;

import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.bech32.Bech32;
import com.exceptionfactory.jagged.x25519.X25519KeyFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** An X25519 key of <a href="https://age-encryption.org/v1">age</a>: a recipient, which is public, or an identity. Immutable. */
public final class AgeKey {

    private static final int BYTES = 32;
    private static final String RECIPIENT = "age";
    private static final String IDENTITY = "AGE-SECRET-KEY-";

    private final String text;

    private AgeKey(String text) {
        this.text = text;
    }

    public static AgeKey newIdentity() {
        byte[] random = new byte[BYTES];
        new SecureRandom().nextBytes(random);
        return identity(random);
    }

    /** The identity that seals the backups of locked managers. */
    public static AgeKey ofUnlockKey(byte[] unlockKey) {
        try {
            return identity(KDF.getInstance("HKDF-SHA256").deriveData(HKDFParameterSpec.ofExtract().addIKM(unlockKey)
                    .addSalt(new byte[BYTES]).thenExpand("osmia backup".getBytes(StandardCharsets.US_ASCII), BYTES)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a JDK without HKDF", e);
        }
    }

    private static AgeKey identity(byte[] bytes) {
        return new AgeKey(Bech32.getEncoder().encode(IDENTITY, bytes).toString());
    }

    /** @throws IllegalArgumentException without the text, which may be a secret key */
    public static AgeKey recipient(String text) {
        return parse(RECIPIENT, text.strip()).orElseThrow(() -> new IllegalArgumentException(
                "this is not a public key of age; give the 'age1...' that age-keygen prints"));
    }

    /** @throws IllegalArgumentException if no line of the key file is an identity */
    public static List<AgeKey> identities(String keyFile) {
        List<AgeKey> keys = keyFile.lines().flatMap(line -> parse(IDENTITY, line.strip()).stream()).toList();
        if (keys.isEmpty()) {
            throw new IllegalArgumentException(
                    "the key file has no valid line 'AGE-SECRET-KEY-1...', as age-keygen writes it");
        }
        return keys;
    }

    private static Optional<AgeKey> parse(String prefix, String text) {
        try {
            return Optional.of(Bech32.getDecoder().decode(text))
                    .filter(key -> prefix.contentEquals(key.getHumanReadablePart()) && key.getData().length == BYTES)
                    .map(_ -> new AgeKey(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The recipient of this identity. */
    public AgeKey toRecipient() {
        try {
            return new AgeKey(new X25519KeyFactory()
                    .translateKey(new SecretKeySpec(text.getBytes(StandardCharsets.US_ASCII), "X25519")).toString());
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("the age key is not a valid private key; create one with age-keygen", e);
        }
    }

    /** This identity as a line of a key file. */
    public String identityText() {
        return text;
    }

    RecipientStanzaWriter writer() throws GeneralSecurityException {
        return X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(text);
    }

    RecipientStanzaReader reader() throws GeneralSecurityException {
        return X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(text);
    }
}
