package io.osmia.api.secrets;

import java.util.Optional;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Gives the values of secrets that name it as their driver. Register an implementation as an OSGi service of this type.
 * Every provider has to pass {@code SecretProviderTck} in {@code osmia-tck}.
 *
 * <p>The leader asks for a value while a task needs it, and keeps it in memory only. A new leader asks again. Running tasks
 * get each value that differs from theirs, so equal content must be equal bytes.
 *
 * <p>Up to 16 calls run at a time, but only one for each value. A provider is disabled until it is replaced if a call takes
 * longer than 15 s. An exception or null affects only that secret. Tasks then keep their values.
 */
@ConsumerType
public interface SecretProvider {

    /** The name of the driver: a lower-case letter, then up to 62 lower-case letters, digits and hyphens. Never changes. */
    String name();

    /** Whether the provider is asked for each task, with {@link SecretRequest#task}, instead of once for all. Never changes. */
    default boolean perTask() {
        return false;
    }

    /**
     * Why the provider cannot serve such a secret, such as a missing option; empty if it can. Called when a secret is
     * created or planned, and before each {@link #get}. It has no effects, and should ask no server.
     */
    default Optional<String> refusal(SecretRequest request) {
        return Optional.empty();
    }

    /**
     * The present value. An unreachable server or unfinished work is no fault of the provider: return {@link
     * SecretAnswer#unavailable} with the reason.
     */
    SecretAnswer get(SecretRequest request) throws InterruptedException;

    /**
     * For a provider that learns of new values by itself. Called before the first {@link #get}, and again with a listener
     * that replaces the former one.
     *
     * @param listener takes the name of a secret, for which {@link #get} is then called at once if a task needs it. It does
     *     not block, and any thread may call it. More than 10,000 calls in a second set the provider aside.
     */
    default void onChange(Consumer<String> listener) {}
}
