package io.osmia.secrets;

import com.google.protobuf.ByteString;

/** What a task gets for a secret with a driver. */
public sealed interface SecretValue {

    /**
     * @param reusable whether other tasks may have the same value
     * @param renewable whether another value may follow
     */
    record Present(ByteString data, boolean reusable, boolean renewable) implements SecretValue {

        /** Omits the data, to keep it out of logs. */
        @Override
        public String toString() {
            return "Present[reusable=" + reusable + ", renewable=" + renewable + "]";
        }
    }

    /** The provider has given no value so far. */
    record Missing(String reason) implements SecretValue {}
}
