package io.osmia.roles;

import java.util.SortedSet;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;

/**
 * This manager's copy of the cluster's log keys: AES-256 keys by version. They are in the key file, encrypted with the
 * unlock key if there is one. Each change is on disk before the call returns. Thread-safe.
 */
public interface LogKeys {

    /** Version that stands for "not encrypted". */
    int NOT_SEALED = 0;

    /** Version for encrypting new records; {@link #NOT_SEALED} when encryption is off. */
    int current();

    /** The key with this version, or null when this manager does not have it. */
    @Nullable
    SecretKey key(int version);

    /** Versions of the available keys. */
    SortedSet<Integer> versions();

    /** Stores a key without using it yet; does nothing when the key is known. */
    void learn(int version, SecretKey key);

    /**
     * From now on encrypts with this version.
     *
     * @throws IllegalArgumentException when the key is not available
     */
    void use(int version);

    /** Deletes a key that no record needs any more; does nothing for the current one. */
    void drop(int version);
}
