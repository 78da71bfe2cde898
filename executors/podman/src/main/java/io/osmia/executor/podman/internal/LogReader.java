package io.osmia.executor.podman.internal;

import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskOutput.OutputLine;
import io.osmia.api.executor.TaskOutput.OutputRequest;
import io.osmia.api.executor.TaskOutput.Sink;
import io.osmia.executor.podman.internal.ContainerState.Phase;
import io.osmia.executor.shared.Tail;
import io.osmia.executor.shared.engine.ContainerEvents;
import io.osmia.executor.shared.engine.Frames;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import okhttp3.HttpUrl;
import okhttp3.Request;
import okhttp3.Response;
import okio.Buffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a container's output in repeated passes. It does not use Podman's "follow" option: at the end of a container
 * that would drop lines which a slow reader has not received yet, but still deliver later ones.
 */
final class LogReader {

    /**
     * Minimum pause between two passes. The pause is also at least {@link #REST} times as long as the last pass,
     * because Podman reads the whole output each time.
     */
    private static final Duration PAUSE = Duration.ofMillis(200);

    private static final int REST = 5;
    private static final long LONGEST_LINE = 1 << 20;

    private final PodmanParts host;
    private final String name;
    private final String taskId;
    private final OutputRequest request;
    private final Sink sink;
    private String position;

    LogReader(PodmanParts host, String name, String taskId, OutputRequest request, Sink sink) {
        this.host = host;
        this.name = name;
        this.taskId = taskId;
        this.request = request;
        this.sink = sink;
        this.position = request.after();
    }

    void read() throws ExecutorException, InterruptedException {
        boolean tail = request.tail() >= 0 && position.isEmpty();
        try (ContainerEvents.Listener listener = host.containerEvents().listen(name)) {
            while (true) {
                ContainerState state = host.containers().inspect(name)
                        .filter(found -> found.taskId().equals(taskId))
                        .orElseThrow(() -> Refusals.never("container " + name + " does not exist"));
                boolean last = state.ended() || !request.follow() || Instant.now().isAfter(request.until());
                if (state.phase() == Phase.PREPARED) {
                    if (!request.follow()) {
                        return;
                    }
                    listener.await(Duration.ofSeconds(1));
                } else if (tail) {
                    tail = false;
                    if (!lastLines(last) || last) {
                        return;
                    }
                } else {
                    long begun = System.nanoTime();
                    if (!pass(state.ended(), sink) || last) {
                        return;
                    }
                    Duration rest = Duration.ofNanos(System.nanoTime() - begun).multipliedBy(REST);
                    listener.await(rest.compareTo(PAUSE) > 0 ? rest : PAUSE);
                }
            }
        }
    }

    private boolean lastLines(boolean ended) throws ExecutorException, InterruptedException {
        Tail tail = new Tail(request.tail());
        return pass(ended, tail) && tail.give(sink);
    }

    /** Makes one pass; returns whether the sink wants more. */
    private boolean pass(boolean ended, Sink into) throws ExecutorException, InterruptedException {
        LogCursor cursor = position.isEmpty()
                ? LogCursor.atTheBeginning(request.since())
                : LogCursor.at(position, request.since());
        Request get = new Request.Builder().url(url(cursor.after()).build()).build();
        try (PodmanApi.Stream stream = host.api().stream(get)) {
            Response response = stream.response();
            if (!response.isSuccessful()) {
                Answer answer = Answer.of(response.code(), response.body().string());
                throw Refusals.of(name, "read its output", answer);
            }
            Lines lines = new Lines(cursor, into);
            Frames frames = new Frames(response.body().byteStream());
            while (lines.wanted && frames.next().orElse(null) instanceof Frames.Frame frame) {
                if (frame.source() == Frames.Source.ENGINE) {
                    String why = new String(frame.data(), StandardCharsets.UTF_8).strip();
                    throw Refusals.never("container " + name + ": cannot continue reading its output: " + why);
                }
                lines.frame(frame.source() == Frames.Source.STDERR ? 1 : 0, frame.data());
            }
            if (lines.wanted && ended) {
                lines.end(0);
                lines.end(1);
            }
            return lines.wanted;
        } catch (EOFException e) {
            return true; // Podman was stopped in the middle of a frame; the next pass handles it
        } catch (IOException e) {
            throw host.api().failed(e, Duration.ZERO);
        }
    }

    /** Formats times as text, since Podman's conversion of numbers is wrong by a microsecond. */
    private HttpUrl.Builder url(@Nullable Instant after) {
        HttpUrl.Builder url = PodmanApi.at("containers", name, "logs")
                .addQueryParameter("stdout", Boolean.toString(request.stdout()))
                .addQueryParameter("stderr", Boolean.toString(request.stderr()))
                .addQueryParameter("timestamps", "true")
                .addQueryParameter("follow", "false");
        if (after != null) {
            url.addQueryParameter("since", after.toString());
        }
        if (request.until().isBefore(Instant.ofEpochSecond(Integer.MAX_VALUE * 100L))) {
            // Podman may only know whole seconds, so the request includes the whole last second; later lines are
            // filtered here.
            url.addQueryParameter("until",
                    request.until().truncatedTo(ChronoUnit.SECONDS).plusNanos(999_999_999).toString());
        }
        return url;
    }

    /** Assembles lines from frames. A long line consists of several frames, each with a time in front. */
    private final class Lines {
        private final LogCursor cursor;
        private final Sink into;
        private final Buffer[] text = {new Buffer(), new Buffer()};
        private final Instant[] first = {Instant.EPOCH, Instant.EPOCH};
        private final Instant[] latest = {Instant.EPOCH, Instant.EPOCH};
        private boolean wanted = true;

        Lines(LogCursor cursor, Sink into) {
            this.cursor = cursor;
            this.into = into;
        }

        void frame(int stream, byte[] frame) {
            int space = 0;
            while (space < frame.length && frame[space] != ' ') {
                space++;
            }
            Instant at = time(new String(frame, 0, space, StandardCharsets.US_ASCII), latest[stream]);
            if (!cursor.piece(stream, at)) {
                return;
            }
            if (text[stream].size() == 0) {
                first[stream] = at;
            }
            latest[stream] = at;
            int from = Math.min(space + 1, frame.length);
            boolean end = frame.length > from && frame[frame.length - 1] == '\n';
            text[stream].write(frame, from, frame.length - from - (end ? 1 : 0));
            if (end || text[stream].size() > LONGEST_LINE) {
                give(stream);
            }
        }

        /** Delivers the last line, which may be unfinished. */
        void end(int stream) {
            if (text[stream].size() > 0) {
                give(stream);
            }
        }

        private void give(int stream) {
            byte[] line = text[stream].readByteArray();
            if (cursor.end(stream, latest[stream]) && !first[stream].isAfter(request.until())) {
                position = cursor.position();
                wanted = wanted && into.line(new OutputLine(stream == 1, line, first[stream], position));
            }
        }

        private static Instant time(String text, Instant otherwise) {
            try {
                return OffsetDateTime.parse(text).toInstant();
            } catch (DateTimeException e) {
                return otherwise;
            }
        }
    }
}
