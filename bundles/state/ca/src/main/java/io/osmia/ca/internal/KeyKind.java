package io.osmia.ca.internal;

import java.security.Key;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.util.Optional;

/**
 * The kinds of keys that certificates use. Determined by the interface of the key, because the algorithm name depends
 * on the security provider.
 */
enum KeyKind {
    EC("SHA256withECDSA"), RSA("SHA256withRSA");

    private final String signature;

    KeyKind(String signature) {
        this.signature = signature;
    }

    static Optional<KeyKind> of(Key key) {
        return switch (key) {
            case ECKey _ -> Optional.of(EC);
            case RSAKey _ -> Optional.of(RSA);
            default -> Optional.empty();
        };
    }

    /** A signature algorithm that every key of this kind supports. */
    String signature() {
        return signature;
    }
}
