package io.osmia.ca.internal;

import io.osmia.ca.CaException;
import io.osmia.model.UnlockKey;
import java.util.Arrays;
import java.util.Optional;

/**
 * The key encryption key: it encrypts the key file (rule 7.12.3). Immutable.
 *
 * @param key 32 bytes; empty when the file is not encrypted
 * @param version version of the cluster object that the key comes from; 0 initially
 */
public record Kek(Optional<byte[]> key, long version) {

    /** The initial state: no unlock key was ever set (rule 7.12.2). */
    public static final Kek NONE = new Kek(Optional.empty(), 0);

    /** @throws CaException when the key has another length */
    public Kek {
        if (key.isPresent() && key.get().length != UnlockKey.BYTES) {
            throw new CaException("an unlock key has " + UnlockKey.BYTES + " bytes, the cluster's has "
                    + key.get().length + "; rotate it with 'osmia cluster unlock-key --rotate'");
        }
    }

    /**
     * Applies the unlock key of a cluster object (rule 7.12.5).
     *
     * @return this object when nothing changes
     * @throws CaException when another key is known for the same version
     */
    public Kek follow(Optional<byte[]> newKey, long newVersion) {
        boolean same = hasKey(newKey);
        if (newVersion == version && !same) {
            throw new CaException("the cluster's unlock key differs from this manager's, although both have version "
                    + version + "; this manager keeps using its previous unlock key");
        }
        return newVersion < version || same ? this : new Kek(newKey, newVersion);
    }

    private boolean hasKey(Optional<byte[]> other) {
        return Arrays.equals(key.orElse(new byte[0]), other.orElse(new byte[0]));
    }
}
