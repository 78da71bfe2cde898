package io.osmia.secrets;

import io.osmia.roles.Registration;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Task;
import java.util.function.Consumer;

/** The source of secrets whose values come from providers instead of the store (rule 6.9.8). */
public interface SecretValues {

    /** No provider gives any value. */
    SecretValues NONE = (secret, task, listener) -> {
        listener.accept(new SecretValue.Missing("there is no provider"));
        return () -> {};
    };

    /**
     * Follows the value that the task gets, until the result is closed. Does not block.
     *
     * @param listener gets the first answer within some seconds, then each one that differs; it must only queue them
     */
    Registration watch(Secret secret, Task task, Consumer<SecretValue> listener);
}
