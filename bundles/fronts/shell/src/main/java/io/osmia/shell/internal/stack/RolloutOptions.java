package io.osmia.shell.internal.stack;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.service.progress.WaitOptions;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of {@code stack deploy} that say how long it waits, and what happens after a failure. */
final class RolloutOptions {

    @Option(names = "--no-atomic", description = "Do not roll back if a service fails.")
    private boolean noAtomic;

    @Option(names = "--atomic", description = "Roll back the whole stack if a service fails, regardless of the failure actions in the files. Implies --wait.")
    private boolean atomic;

    @Option(names = "--wait", description = "Also wait for the observation period (osmia.update.observe) to end, and for the services that this command does not change.")
    private boolean wait;

    @Option(names = {"-d",
        "--detach"}, arity = "0..1", paramLabel = "true|false", fallbackValue = "true", description = "Do not wait until the services are ready. A failed deployment is still rolled back.")
    private @Nullable Boolean detach;

    @Option(names = "--timeout", paramLabel = "TIME", converter = WaitOptions.Time.class, description = "The time in which all services have to be ready. Default: 10m for each next task to become ready; 5m in total if the deployment is not atomic.")
    private @Nullable Duration timeout;

    /** Validates the flags; call it before changing anything. */
    void check() {
        if (atomic && noAtomic) {
            throw Failure.usage("give either --atomic or --no-atomic");
        }
        if (wait && detaches()) {
            throw Failure.usage("give either --wait or --detach");
        }
        if (timeout != null && noAtomic && detaches()) {
            throw Failure.usage("--timeout has no effect with --detach and --no-atomic; leave it out");
        }
    }

    boolean statesAtomic() {
        return atomic;
    }

    boolean isAtomic(boolean byDefault) {
        return atomic || (byDefault && !noAtomic);
    }

    boolean detaches() {
        return Boolean.TRUE.equals(detach);
    }

    boolean statesWait() {
        return wait || Boolean.FALSE.equals(detach);
    }

    boolean waitsForAll() {
        return statesWait() || (atomic && !detaches());
    }

    /** Empty for the default. */
    Optional<Duration> timeout() {
        return Optional.ofNullable(timeout);
    }
}
