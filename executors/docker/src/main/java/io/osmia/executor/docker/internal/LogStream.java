package io.osmia.executor.docker.internal;

import com.github.dockerjava.transport.DockerHttpClient.Response;
import io.osmia.executor.shared.engine.Frames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A log response of the engine. It is read on a thread of its own, so that a caller who waits for the next message can
 * be interrupted.
 */
final class LogStream implements AutoCloseable {

    private static final int AHEAD = 256;

    /** Time that the engine may need to deliver a message after it was written. */
    private static final Duration LATE = Duration.ofSeconds(1);

    private final Engine engine;
    private final Response response;
    private final boolean tty;
    private final boolean follow;
    private final BlockingQueue<Item> items = new ArrayBlockingQueue<>(AHEAD);
    private final Thread reader;

    /**
     * @param tty whether the container has a terminal
     * @param follow whether long pauses between two messages are normal
     */
    LogStream(Engine engine, Response response, boolean tty, boolean follow) {
        this.engine = engine;
        this.response = response;
        this.tty = tty;
        this.follow = follow;
        this.reader = Thread.ofVirtual().name("docker-output").start(this::run);
    }

    /** A line, or a piece of a long line. */
    record Message(boolean stderr, Instant at, byte[] line) {}

    /** A message, the end (both null), or a failure. */
    private record Item(@Nullable Message message, @Nullable EngineException failure) {}

    private interface FrameSource {
        Optional<Frames.Frame> next() throws IOException;
    }

    private void run() {
        try {
            try {
                FrameSource frames =
                        tty ? new TerminalLog(response.getBody())::next : new Frames(response.getBody())::next;
                for (Optional<Frames.Frame> frame = frames.next(); frame.isPresent(); frame = frames.next()) {
                    items.put(item(frame.get()));
                }
                items.put(new Item(null, null));
            } catch (IOException | RuntimeException e) {
                items.put(new Item(null, engine.unreachable(e)));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Item item(Frames.Frame frame) {
        if (frame.source() == Frames.Source.ENGINE) {
            return refusal(new String(frame.data(), StandardCharsets.UTF_8).strip());
        }
        try {
            return new Item(message(frame), null);
        } catch (DateTimeException e) {
            // Without the time there is no position, and reading could not be resumed.
            return refusal("the engine sent a line without its time");
        }
    }

    private static Item refusal(String why) {
        return new Item(null, EngineException.refused(500, why));
    }

    /** Parses a frame; each message begins with its time. */
    static Message message(Frames.Frame frame) {
        byte[] data = frame.data();
        int space = 0;
        while (space < data.length && data[space] != ' ') {
            space++;
        }
        Instant at = Instant.parse(new String(data, 0, space, StandardCharsets.US_ASCII));
        int end = data.length > space + 1 && data[data.length - 1] == '\n' ? data.length - 1 : data.length;
        return new Message(frame.source() == Frames.Source.STDERR, at,
                Arrays.copyOfRange(data, Math.min(space + 1, end), end));
    }

    /** The next message. Empty at the end of the stream, or when no further message up to the bound can arrive. */
    Optional<Message> next(Instant until) throws EngineException, InterruptedException {
        @Nullable Item item;
        if (!follow) {
            Duration bound = engine.settings().work(); // the engine may have to skip many unwanted messages first
            item = items.poll(bound.toMillis(), TimeUnit.MILLISECONDS);
            if (item == null) {
                throw EngineException.timeout("the engine at " + engine.settings().host()
                        + " sent no further output within " + bound.toMillis() + " ms");
            }
        } else if (until.isBefore(Instant.MAX.minus(LATE))) {
            Duration left = Duration.between(Instant.now(), until.plus(LATE));
            item = items.poll(Math.max(left.toMillis(), LATE.toMillis()), TimeUnit.MILLISECONDS);
        } else {
            item = items.take();
        }
        if (item == null) {
            return Optional.empty();
        }
        if (item.failure() != null) {
            throw item.failure();
        }
        return Optional.ofNullable(item.message());
    }

    @Override
    public void close() {
        response.close();
        reader.interrupt();
    }
}
