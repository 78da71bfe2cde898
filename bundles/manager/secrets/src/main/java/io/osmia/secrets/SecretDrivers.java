package io.osmia.secrets;

import io.osmia.wire.swarmkit.SecretSpec;

/** The secret providers of this node. Thread-safe. */
public interface SecretDrivers {

    /** Throws unless a provider serves such a secret. Blocks, for some seconds at most. */
    void check(SecretSpec secret) throws DriverException;
}
