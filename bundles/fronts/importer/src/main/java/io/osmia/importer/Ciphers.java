package io.osmia.importer;

import io.osmia.wire.swarmkit.MaybeEncryptedRecord;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.engines.XSalsa20Engine;
import org.bouncycastle.crypto.macs.Poly1305;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.ParametersWithIV;

/** Decrypts SwarmKit's records: NaCl secretboxes, and the Fernet tokens of FIPS nodes. */
final class Ciphers {

    static final int KEY_BYTES = 32;

    private static final int NONCE_BYTES = 24;
    private static final int TAG_BYTES = 16;

    /** A Fernet token is a version byte, 8 bytes of time, the IV, the ciphertext and an HMAC. */
    private static final int IV_OFFSET = 9;
    private static final int AES_BYTES = 16;
    private static final int HMAC_BYTES = 32;

    private Ciphers() {}

    /** The plaintext; empty if the key is wrong or the record is damaged. */
    static Optional<byte[]> decrypt(MaybeEncryptedRecord record, byte[] key) {
        byte[] data = record.getData().toByteArray();
        return switch (record.getAlgorithm()) {
            case NONE -> Optional.of(data);
            case SECRETBOX_SALSA20_POLY1305 -> secretbox(data, record.getNonce().toByteArray(), key);
            case FERNET_AES_128_CBC -> fernet(data, key);
            case UNRECOGNIZED -> Optional.empty();
        };
    }

    /** The first 32 bytes of the key stream are the key of the tag, which precedes the ciphertext. */
    private static Optional<byte[]> secretbox(byte[] box, byte[] nonce, byte[] key) {
        if (nonce.length != NONCE_BYTES || box.length < TAG_BYTES) {
            return Optional.empty();
        }
        XSalsa20Engine stream = new XSalsa20Engine();
        stream.init(false, new ParametersWithIV(new KeyParameter(key), nonce));
        byte[] tagKey = new byte[KEY_BYTES];
        stream.processBytes(tagKey, 0, KEY_BYTES, tagKey, 0);

        byte[] plain = new byte[box.length - TAG_BYTES];
        byte[] tag = new byte[TAG_BYTES];
        Poly1305 mac = new Poly1305();
        mac.init(new KeyParameter(tagKey));
        mac.update(box, TAG_BYTES, plain.length);
        mac.doFinal(tag, 0);
        if (!MessageDigest.isEqual(tag, Arrays.copyOf(box, TAG_BYTES))) {
            return Optional.empty();
        }
        stream.processBytes(box, TAG_BYTES, plain.length, plain, 0);
        return Optional.of(plain);
    }

    /** The first half of the key signs, the second half encrypts. */
    private static Optional<byte[]> fernet(byte[] base64, byte[] key) {
        try {
            byte[] token = Base64.getUrlDecoder().decode(base64);
            int start = IV_OFFSET + AES_BYTES;
            int end = token.length - HMAC_BYTES;
            if (end <= start) {
                return Optional.empty();
            }
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, 0, AES_BYTES, "HmacSHA256"));
            mac.update(token, 0, end);
            if (!MessageDigest.isEqual(mac.doFinal(), Arrays.copyOfRange(token, end, token.length))) {
                return Optional.empty();
            }
            Cipher aes = Cipher.getInstance("AES/CBC/PKCS5Padding");
            aes.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, AES_BYTES, AES_BYTES, "AES"),
                    new IvParameterSpec(token, IV_OFFSET, AES_BYTES));
            return Optional.of(aes.doFinal(token, start, end - start));
        } catch (IllegalArgumentException | GeneralSecurityException malformed) {
            return Optional.empty();
        }
    }
}
