package io.osmia.model;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * AES-256-GCM with a random nonce of 96 bits before the ciphertext. The associated data ("bound" to it) is needed to open it,
 * and is not stored with it.
 */
public final class Gcm {

    public static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;
    public static final int OVERHEAD = NONCE_BYTES + TAG_BYTES;

    /** The JDK uses the processor's instructions for GCM only after thousands of calls, which few large entries never make. */
    private static final int PIECE_BYTES = 2048;

    private static final SecureRandom RANDOM = new SecureRandom();

    private Gcm() {}

    public static SecretKey newKey() {
        byte[] key = new byte[KEY_BYTES];
        RANDOM.nextBytes(key);
        return new SecretKeySpec(key, "AES");
    }

    public static byte[] seal(SecretKey key, byte[] bound, byte[] clear) {
        byte[] sealed = new byte[clear.length + OVERHEAD];
        seal(key, bound, clear, clear.length, sealed, 0);
        return sealed;
    }

    /** Writes nonce, ciphertext and tag into {@code out} from {@code at} on; there must be room. */
    public static void seal(SecretKey key, byte[] bound, byte[] clear, int length, byte[] out, int at) {
        byte[] nonce = new byte[NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        System.arraycopy(nonce, 0, out, at, NONCE_BYTES);
        try {
            Cipher cipher = cipher(Cipher.ENCRYPT_MODE, key, nonce, bound);
            int read = 0;
            int written = at + NONCE_BYTES;
            for (; length - read > PIECE_BYTES; read += PIECE_BYTES) {
                written += cipher.update(clear, read, PIECE_BYTES, out, written);
            }
            cipher.doFinal(clear, read, length - read, out, written);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a JDK without AES-GCM, or an invalid key", e);
        }
    }

    /** @throws AEADBadTagException when it was sealed with another key or other associated data, or was changed since */
    public static byte[] open(SecretKey key, byte[] bound, ByteBuffer sealed) throws AEADBadTagException {
        if (sealed.remaining() < OVERHEAD) {
            throw new AEADBadTagException("too short");
        }
        byte[] nonce = new byte[NONCE_BYTES];
        byte[] rest = new byte[sealed.remaining() - NONCE_BYTES];
        sealed.duplicate().get(nonce).get(rest);
        try {
            return cipher(Cipher.DECRYPT_MODE, key, nonce, bound).doFinal(rest);
        } catch (AEADBadTagException e) {
            throw e;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a JDK without AES-GCM, or an invalid key", e);
        }
    }

    private static Cipher cipher(int mode, SecretKey key, byte[] nonce, byte[] bound)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(8 * TAG_BYTES, nonce));
        cipher.updateAAD(bound);
        return cipher;
    }

    /** The associated data: kind of record, cluster, key version. */
    public static byte[] bound(String kind, String clusterId, int version) {
        byte[] text = (kind + '\0' + clusterId + '\0').getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(text.length + Integer.BYTES).put(text).putInt(version).array();
    }
}
