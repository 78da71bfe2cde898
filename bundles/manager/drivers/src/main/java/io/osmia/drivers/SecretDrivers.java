package io.osmia.drivers;

import com.google.protobuf.ByteString;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Task;

/** The plugins on this machine that provide secrets. Thread-safe; each method blocks, for some seconds at most. */
public interface SecretDrivers {

    /** Throws unless a plugin of this name provides secrets. */
    void check(String driver) throws DriverException;

    /** Asks the driver of the secret for the value that the task gets. */
    Value get(Secret secret, Task task) throws DriverException;

    /**
     * @param reusable whether other tasks may have the same value
     */
    record Value(ByteString data, boolean reusable) {

        /** Omits the data, to keep it out of logs. */
        @Override
        public String toString() {
            return "Value[reusable=" + reusable + "]";
        }
    }
}
