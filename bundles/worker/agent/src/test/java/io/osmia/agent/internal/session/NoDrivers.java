package io.osmia.agent.internal.session;

import io.osmia.drivers.DriverException;
import io.osmia.drivers.SecretDrivers;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Task;

/** A machine without plugins that provide secrets. */
final class NoDrivers implements SecretDrivers {
    @Override
    public void check(String driver) throws DriverException {
        throw new DriverException("none");
    }

    @Override
    public Value get(Secret secret, Task task) throws DriverException {
        throw new DriverException("none");
    }
}
