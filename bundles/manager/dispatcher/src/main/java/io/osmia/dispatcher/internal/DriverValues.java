package io.osmia.dispatcher.internal;

import io.osmia.drivers.DriverException;
import io.osmia.drivers.SecretDrivers;
import io.osmia.drivers.SecretDrivers.Value;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Task;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the drivers of secrets, several at once. */
final class DriverValues implements SecretValues {

    private static final Logger LOG = LoggerFactory.getLogger(DriverValues.class);

    private static final int AT_ONCE = 16;
    private static final int QUEUE_SECONDS = 10;

    /** Size limit of a value in bytes, the same as for a secret from a client (rule 1.7.1). */
    private static final int LIMIT = 512_000;

    private final SecretDrivers drivers;
    private final Consumer<Runnable> loop;
    private final Semaphore places = new Semaphore(AT_ONCE, true);
    /** By secret: the last logged failure, so that the retries for an unavailable driver are not logged again. */
    private final Map<String, String> troubles = new ConcurrentHashMap<>();

    /**
     * @param loop runs the answers
     */
    DriverValues(SecretDrivers drivers, Consumer<Runnable> loop) {
        this.drivers = drivers;
        this.loop = loop;
    }

    @Override
    public void ask(Secret secret, Task task, Consumer<Optional<Value>> answer) {
        Thread.ofVirtual().name("secret-" + secret.getId()).start(() -> {
            Optional<Value> value = value(secret, task);
            loop.accept(() -> answer.accept(value));
        });
    }

    private Optional<Value> value(Secret secret, Task task) {
        try {
            if (!places.tryAcquire(QUEUE_SECONDS, TimeUnit.SECONDS)) {
                throw new DriverException("its driver is busy");
            }
            try {
                Value value = drivers.get(secret, task);
                if (value.data().isEmpty() || value.data().size() >= LIMIT) {
                    throw new DriverException("its driver gives " + value.data().size() + " bytes instead of 1 to "
                            + (LIMIT - 1));
                }
                troubles.remove(secret.getId());
                return Optional.of(value);
            } finally {
                places.release();
            }
        } catch (DriverException e) {
            if (!e.getMessage().equals(troubles.put(secret.getId(), e.getMessage()))) {
                LOG.warn("secret {} ({}) is missing for task {}: {}", secret.getSpec().getAnnotations().getName(),
                        secret.getId(), task.getId(), e.getMessage());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            // Without an answer the task would wait for ever. Only the class is logged, since the message may contain
            // the value.
            LOG.error("secret {}: its driver failed with {}", secret.getId(), e.getClass().getName());
        }
        return Optional.empty();
    }
}
