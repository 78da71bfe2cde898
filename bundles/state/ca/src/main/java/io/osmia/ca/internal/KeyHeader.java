package io.osmia.ca.internal;

import io.osmia.ca.CaException;
import io.osmia.model.Gcm;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.spec.SecretKeySpec;

/** An AES-256 key as a header of the key file. When there is an unlock key, it is wrapped with AES-256-GCM under that. */
final class KeyHeader {

    private KeyHeader() {}

    static String encode(String name, byte[] key, Optional<byte[]> kek) {
        return Base64.getEncoder().encodeToString(
                kek.map(under -> Gcm.seal(new SecretKeySpec(under, "AES"), bound(name), key)).orElse(key));
    }

    /** @throws CaException when the header is damaged or wrapped with another key */
    static byte[] parse(String name, String value, Optional<byte[]> kek) {
        byte[] key;
        try {
            key = Base64.getDecoder().decode(value);
            if (kek.isPresent()) {
                key = Gcm.open(new SecretKeySpec(kek.get(), "AES"), bound(name), ByteBuffer.wrap(key));
            }
        } catch (IllegalArgumentException e) {
            throw new CaException(name + " is not base 64", e);
        } catch (AEADBadTagException e) {
            throw new CaException(name + " is not sealed with the unlock key", e);
        }
        if (key.length != Gcm.KEY_BYTES) {
            throw new CaException(name + " is no AES-256 key");
        }
        return key;
    }

    private static byte[] bound(String name) {
        return name.getBytes(StandardCharsets.US_ASCII);
    }
}
