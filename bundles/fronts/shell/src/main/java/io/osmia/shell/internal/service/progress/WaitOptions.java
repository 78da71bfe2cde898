package io.osmia.shell.internal.service.progress;

import io.osmia.client.ConvergenceWait;
import io.osmia.model.GoDuration;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Service;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code --wait}. */
public final class WaitOptions {

    @Option(names = "--wait", description = "Wait until all tasks are up to date and have run for the update monitor period; for a job, until it is complete. Shows the progress, and why tasks do not run.")
    private boolean wait;

    @Option(names = {"-d",
        "--detach"}, arity = "0..1", paramLabel = "true|false", fallbackValue = "true", description = "Do not wait (default). --detach=false is --wait.")
    private @Nullable Boolean detach;

    @Option(names = "--timeout", paramLabel = "TIME", converter = Time.class, description = "How long --wait waits. Default: 5m.")
    private @Nullable Duration timeout;

    /** Converts a duration such as {@code 5m} during parsing, so that a bad value fails before any change. */
    public static final class Time implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            try {
                return Times.of(GoDuration.parse(text));
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(String.valueOf(e.getMessage()));
            }
        }
    }

    /** Validates the flags; call it before changing anything. */
    public void check() {
        if (wait && Boolean.TRUE.equals(detach)) {
            throw Failure.usage("give either --wait or --detach");
        }
        wait |= Boolean.FALSE.equals(detach);
        if (timeout != null && !wait) {
            throw Failure.usage("--timeout only applies to --wait; add --wait, or leave out --timeout");
        }
    }

    /** Waits if {@code --wait} is given. */
    public void await(NodeConnection session, Service service) {
        await(session, service, false, false);
    }

    /**
     * @param rollback whether the service is rolled back on purpose
     * @param quiet whether the progress is left out
     */
    public void await(NodeConnection session, Service service, boolean rollback, boolean quiet) {
        if (wait) {
            PrintStream err = quiet ? new PrintStream(OutputStream.nullOutputStream()) : session.err();
            ConvergenceWait waiting = waitFor(session, service);
            ServiceWait.run(session.client(), rollback ? waiting.expectRollback() : waiting, err, true);
        }
    }

    /** Valid after {@link #check()}. */
    public boolean isAsked() {
        return wait;
    }

    /** Empty for the default. */
    public Optional<Duration> timeout() {
        return Optional.ofNullable(timeout);
    }

    /** As {@link #ifImageExists}, with the given timeout. */
    public ConvergenceWait waitFor(NodeConnection session, Service service) {
        ConvergenceWait waiting = ifImageExists(session, service);
        return timeout == null ? waiting : waiting.timeout(timeout);
    }

    /** A wait with the default times. Fails at once if the service's image exists nowhere. */
    public static ConvergenceWait ifImageExists(NodeConnection session, Service service) {
        session.missingImages().obstacle(session.client(), service.getSpec()).ifPresent(why -> {
            throw Failure.notUpdated(
                    "no new task of service " + service.getSpec().getAnnotations().getName() + " can start: " + why);
        });
        return session.client().waitFor(service);
    }
}
