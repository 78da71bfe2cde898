package io.osmia.ca.internal;

import io.osmia.ca.CaException;
import io.osmia.model.Gcm;
import java.security.PrivateKey;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The content of a key file (rules 7.12.2 to 7.12.4). Immutable.
 *
 * @param journalKey encrypts the task journal; null in a file of 1.3.0 or earlier
 * @param others unknown headers, which are preserved
 */
public record NodeKey(PrivateKey key, Kek kek, LogKeyRing logKeys, @Nullable SecretKey journalKey,
        Map<String, String> others) {

    private static final String KEK_VERSION = "kek-version";
    private static final String JOURNAL_KEY = "osmia-journal-key";
    private static final String LOCKED = "node is locked, and needs a valid unlock key";
    private static final String REMEDY =
            "; give the one that 'osmia cluster unlock-key' printed when it was locked, with --unlock-key";

    public NodeKey(PrivateKey key, Kek kek) {
        this(key, kek, LogKeyRing.EMPTY, Gcm.newKey(), Map.of());
    }

    public NodeKey {
        others = new LinkedHashMap<>(others);
    }

    public NodeKey with(PrivateKey newKey) {
        return new NodeKey(newKey, kek, logKeys, journalKey, others);
    }

    public NodeKey with(Kek newKek) {
        return new NodeKey(key, newKek, logKeys, journalKey, others);
    }

    NodeKey with(LogKeyRing newLogKeys) {
        return new NodeKey(key, kek, newLogKeys, journalKey, others);
    }

    public NodeKey withJournalKey() {
        return journalKey == null ? new NodeKey(key, kek, logKeys, Gcm.newKey(), others) : this;
    }

    /** The same key for a worker: without the secrets of managers (rule 7.5.5). */
    public NodeKey ofWorker() {
        return new NodeKey(key, Kek.NONE, LogKeyRing.EMPTY, journalKey, others);
    }

    /** The bytes of the file. */
    public byte[] encode() {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put(KEK_VERSION, Long.toString(kek.version()));
        headers.putAll(logKeys.headers(kek.key()));
        if (journalKey != null) {
            headers.put(JOURNAL_KEY, KeyHeader.encode(JOURNAL_KEY, journalKey.getEncoded(), kek.key()));
        }
        headers.putAll(others);
        byte[] pkcs8 = key.getEncoded();
        Pem block = kek.key()
                .map(secret -> new Pem(Pem.ENCRYPTED_KEY, headers, KeyEncryption.encrypt(pkcs8, secret)))
                .orElseGet(() -> new Pem(Pem.PRIVATE_KEY, headers, pkcs8));
        return block.encode();
    }

    /**
     * Parses the PEM block of a key file.
     *
     * @param unlockKey needed when the block is encrypted, ignored otherwise
     * @throws CaException with the problem
     */
    public static NodeKey parse(Pem block, Optional<byte[]> unlockKey) {
        boolean encrypted = block.type().equals(Pem.ENCRYPTED_KEY);
        if (!encrypted && !block.type().equals(Pem.PRIVATE_KEY)) {
            throw new CaException("a PRIVATE KEY is wanted, it holds a " + block.type());
        }
        Optional<byte[]> kek = encrypted ? unlockKey : Optional.empty();
        PrivateKey key = encrypted
                ? unlock(block.der(), unlockKey.orElseThrow(() -> new CaException(LOCKED + REMEDY)))
                : PrivateKeys.parse(block.der());
        Map<String, String> others = new LinkedHashMap<>(block.headers());
        String version = others.remove(KEK_VERSION);
        String journalKey = others.remove(JOURNAL_KEY);
        others.keySet().removeIf(name -> name.startsWith(LogKeyRing.PREFIX));
        return new NodeKey(
                key, new Kek(kek, version(version == null ? "0" : version)), LogKeyRing.parse(block.headers(), kek),
                journalKey == null ? null : new SecretKeySpec(KeyHeader.parse(JOURNAL_KEY, journalKey, kek), "AES"),
                others);
    }

    private static PrivateKey unlock(byte[] der, byte[] unlockKey) {
        try {
            return PrivateKeys.parse(KeyEncryption.decrypt(der, unlockKey));
        } catch (CaException e) {
            throw new CaException(LOCKED + ", and the given key is a different one (" + e.getMessage() + ")" + REMEDY,
                    e);
        }
    }

    private static long version(String digits) {
        try {
            return Long.parseUnsignedLong(digits.strip());
        } catch (NumberFormatException e) {
            throw new CaException("its " + KEK_VERSION + " is no number: " + digits, e);
        }
    }
}
