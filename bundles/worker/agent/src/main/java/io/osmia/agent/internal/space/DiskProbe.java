package io.osmia.agent.internal.space;

import io.osmia.roles.loops.RunningTime;
import io.osmia.roles.loops.Ticker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds a disk that hangs or fails, by writing a new file regularly. Such a disk still reports free space. Thread-safe. */
final class DiskProbe implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DiskProbe.class);

    private static final Duration PERIOD = Duration.ofSeconds(5);
    private static final Duration TOO_LONG = Duration.ofSeconds(10);

    private final Path stateDir;
    private final Ticker ticker;
    /** The running time at which the write in progress began. */
    private volatile @Nullable Long begun;

    private final Runnable whenWritable;
    private volatile @Nullable String failure;

    /** @param whenWritable runs after each write that has succeeded */
    DiskProbe(Path stateDir, Runnable whenWritable) {
        this.stateDir = stateDir;
        this.whenWritable = whenWritable;
        // A virtual thread would block its carrier.
        ticker = new Ticker(Thread.ofPlatform().daemon(), "disk-probe", PERIOD, this::write);
    }

    private void write() {
        begun = RunningTime.nanos();
        Path probe = stateDir.resolve("worker/probe");
        try {
            Files.write(probe, new byte[1], StandardOpenOption.CREATE, StandardOpenOption.WRITE,
                    StandardOpenOption.DSYNC);
            Files.delete(probe);
            failure = null;
        } catch (IOException e) {
            if (failure == null) {
                LOG.warn("the state directory cannot be written, so no task starts: {}", e.toString());
            }
            failure = String.valueOf(e.getMessage()).replace(probe + ": ", "");
        } finally {
            begun = null;
        }
        if (failure == null) {
            whenWritable.run();
        }
    }

    /** The text of the condition, while writes fail. */
    Optional<String> failure() {
        return Optional.ofNullable(failure).map(reason -> "a write to " + stateDir + " fails (" + reason + ")");
    }

    /** The text of the condition, while a write hangs. */
    Optional<String> stall() {
        return begun instanceof Long since && RunningTime.nanos() - since > TOO_LONG.toNanos()
                ? Optional
                        .of("the disk of " + stateDir + " has not finished a write for " + TOO_LONG.toSeconds() + " s")
                : Optional.empty();
    }

    @Override
    public void close() {
        ticker.close();
    }
}
