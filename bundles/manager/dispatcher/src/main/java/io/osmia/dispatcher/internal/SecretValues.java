package io.osmia.dispatcher.internal;

import io.osmia.drivers.SecretDrivers.Value;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Task;
import java.util.Optional;
import java.util.function.Consumer;

/** The source of secrets whose values come from drivers instead of the store (rule 6.9.8). */
public interface SecretValues {

    /** No driver gives any value. */
    SecretValues NONE = (secret, task, answer) -> answer.accept(Optional.empty());

    /**
     * Asks the driver of the secret for the value that the task gets. Does not block; the answer comes on the loop's thread,
     * within some seconds.
     */
    void ask(Secret secret, Task task, Consumer<Optional<Value>> answer);
}
