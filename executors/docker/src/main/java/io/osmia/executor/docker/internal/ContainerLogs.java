package io.osmia.executor.docker.internal;

import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.github.dockerjava.transport.DockerHttpClient.Response;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskOutput.OutputLine;
import io.osmia.api.executor.TaskOutput.OutputRequest;
import io.osmia.api.executor.TaskOutput.Sink;
import io.osmia.executor.shared.Tail;
import io.osmia.executor.shared.engine.ContainerEvents;
import io.osmia.executor.shared.engine.EngineFormats;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Reads the output of containers (rule 6.15.11). */
final class ContainerLogs {

    /** How long to wait for an event before asking the engine again. */
    private static final Duration LISTEN = Duration.ofSeconds(2);

    private static final Duration AGAIN = Duration.ofMillis(100);

    /** Further lines that a tail reads, so that it can count those with the time of its first line. */
    private static final long TAIL_MARGIN = 1_000;

    private final DockerParts host;

    ContainerLogs(DockerParts host) {
        this.host = host;
    }

    void read(String name, String taskId, OutputRequest request, Sink sink)
            throws ExecutorException, InterruptedException {
        Position position = Position.parse(request.after());
        try (ContainerEvents.Listener listener = host.containerEvents().listen(name)) {
            boolean tty = look(name, taskId).tty();
            if (request.tail() >= 0 && request.after().isEmpty()) {
                Tail tail = new Tail(request.tail());
                pass(name, tty, request, false, position, tail);
                if (!tail.give(sink)) {
                    return;
                }
            } else if (!request.follow()) {
                boolean ignored = pass(name, tty, request, false, position, sink);
            }
            if (request.follow()) {
                follow(name, taskId, request, position, sink, listener);
            }
        } catch (EngineException e) {
            throw e.ofTask(taskId, "read the output of container " + name);
        }
    }

    /** Reads until the container has ended and all of its output was read. */
    private void follow(
            String name, String taskId, OutputRequest request, Position position, Sink sink,
            ContainerEvents.Listener listener) throws ExecutorException, InterruptedException {
        while (true) {
            Container container = look(name, taskId);
            if (container.created()) {
                listener.await(LISTEN);
                continue;
            }
            boolean running = container.running();
            boolean over = request.until().isBefore(Instant.now());
            // When a container ends, the engine may close the stream before its last lines. So the output is read once
            // more after the end.
            if (!pass(name, container.tty(), request, running && !over, position, sink) || !running || over) {
                return;
            }
            listener.await(AGAIN);
        }
    }

    private Container look(String name, String taskId) throws ExecutorException, InterruptedException {
        return host.containers()
                .inspect(name)
                .filter(container -> container.isOf(taskId))
                .orElseThrow(() -> ExecutorException.permanent(
                        "docker: task " + taskId + ": there is no container " + name));
    }

    /** Delivers the output after the position; false when the sink has returned false. */
    private boolean pass(String name, boolean tty, OutputRequest request, boolean follow, Position position, Sink sink)
            throws EngineException, InterruptedException {
        position.rewind();
        Instant since = position.since().isAfter(request.since()) ? position.since() : request.since();
        StringBuilder path = new StringBuilder("/containers/")
                .append(Query.encode(name))
                .append("/logs?stdout=1&stderr=1&timestamps=1&follow=")
                .append(follow ? 1 : 0);
        if (since.isAfter(Instant.EPOCH)) {
            path.append("&since=").append(EngineFormats.seconds(since));
        }
        if (request.until().isBefore(Instant.MAX)) {
            path.append("&until=").append(EngineFormats.seconds(request.until()));
        }
        boolean isTail = sink instanceof Tail && request.stdout() && request.stderr()
                && request.until().equals(Instant.MAX);
        if (isTail) {
            path.append("&tail=").append(request.tail() + TAIL_MARGIN);
        }
        Duration bound = host.engine().settings().call();
        Response response =
                host.engine().open(Request.Method.GET, path.toString(), Map.of(), bound, "tell the output of " + name);
        try (LogStream messages = new LogStream(host.engine(), response, tty, follow)) {
            while (true) {
                Optional<LogStream.Message> next = messages.next(request.until());
                if (next.isEmpty()) {
                    return true;
                }
                if (isTail) {
                    position.beginAt(next.get().at());
                }
                if (!give(next.get(), request, position, sink)) {
                    return false;
                }
            }
        }
    }

    private static boolean give(LogStream.Message message, OutputRequest request, Position position, Sink sink) {
        if (!position.passes(message.stderr(), message.at())) {
            return true;
        }
        boolean wanted = (message.stderr() ? request.stderr() : request.stdout())
                && !message.at().isBefore(request.since())
                && !message.at().isAfter(request.until());
        return !wanted
                || sink.line(new OutputLine(message.stderr(), message.line(), message.at(), position.toString()));
    }
}
