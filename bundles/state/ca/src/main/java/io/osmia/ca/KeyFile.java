package io.osmia.ca;

import java.util.Optional;

/** The file with the node's private key, as far as other components may change it. */
public interface KeyFile {

    /**
     * Encrypts the key file with the cluster's unlock key, or decrypts it when the cluster has none (rule 7.12.5). Does
     * nothing on a worker, for an older version or for the same key. The file is on disk when this returns.
     *
     * @param key 32 bytes; empty when the cluster has none
     * @param version version of the cluster object with this key
     * @throws CaException when another key is known for the same version, or the file cannot be written
     */
    void unlockKey(Optional<byte[]> key, long version);
}
