package io.osmia.executor.docker.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.github.dockerjava.transport.DockerHttpClient;
import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.github.dockerjava.transport.DockerHttpClient.Response;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP API of the engine. Every call has its own timeout and ends at once when its caller is interrupted. The
 * transport enforces no timeouts on unix sockets, so each call runs on a thread of its own; interrupting that thread
 * closes the socket.
 *
 * <p>Only the transport of docker-java is used, not its commands: they stream on threads that cannot be ended before
 * the engine answers, and they fail on responses with unknown values, such as a new capability or log driver.
 */
final class Engine implements AutoCloseable {

    static final ObjectMapper JSON = JsonMapper.builder().build();

    private static final int LARGEST_ANSWER = 64 << 20;

    private final Settings settings;
    private final Supplier<DockerHttpClient> connector;
    private final Set<Call<?>> calls = ConcurrentHashMap.newKeySet();
    /** Null until the first call to a socket that exists: a node without an engine needs no client. */
    private @Nullable DockerHttpClient http;
    private volatile @Nullable ApiVersion api;
    private volatile boolean podman;
    private volatile boolean closed;

    Engine(Settings settings) {
        this(settings, () -> Transport.connect(settings));
    }

    Engine(Settings settings, Supplier<DockerHttpClient> connector) {
        this.settings = settings;
        this.connector = connector;
        if (!settings.unix()) {
            http(); // to report wrong certificates at once
        }
    }

    /** A successful response. */
    record Answer(int status, JsonNode body) {}

    Settings settings() {
        return settings;
    }

    /** The API version in use; negotiates it first if necessary. */
    ApiVersion api() throws EngineException, InterruptedException {
        @Nullable ApiVersion known = api;
        return known != null ? known : negotiate();
    }

    /** Checks whether the socket exists, which is cheap. */
    void find() throws EngineException {
        if (settings.unix() && Files.notExists(Path.of(settings.host().getPath()))) {
            throw unreachable(new IOException("no socket"));
        }
    }

    /** Agrees on an API version with the engine. */
    ApiVersion negotiate() throws EngineException, InterruptedException {
        JsonNode version = again(Request.Method.GET, "/version", null, settings.call(), "report its version").body();
        ApiVersion agreed = ApiVersion.agree(
                version.path("ApiVersion").asText(), version.path("MinAPIVersion").asText(), settings.host());
        podman = version.path("Components").findValuesAsText("Name").contains("Podman Engine");
        api = agreed;
        return agreed;
    }

    /** Whether the socket is a link to that of Podman, as the package podman-docker makes it. */
    boolean isLinkToPodman() {
        return podman && settings.unix() && Files.isSymbolicLink(Path.of(settings.host().getPath()));
    }

    /** Makes the next call negotiate the version again, because another engine may answer. */
    void forgetVersion() {
        api = null;
    }

    /** Drops idle connections, and ends calls that wait for an engine that has stopped or hangs. */
    void reconnect() {
        release();
    }

    private synchronized DockerHttpClient http() {
        if (closed) {
            throw new IllegalStateException("closed");
        }
        @Nullable DockerHttpClient current = http;
        if (current == null) {
            current = connector.get();
            http = current;
        }
        return current;
    }

    private synchronized @Nullable DockerHttpClient takeHttp() {
        @Nullable DockerHttpClient former = http;
        http = null;
        return former;
    }

    JsonNode get(String path, String what) throws EngineException, InterruptedException {
        return get(path, settings.call(), what);
    }

    JsonNode get(String path, Duration bound, String what) throws EngineException, InterruptedException {
        return send(Request.Method.GET, path, null, bound, what).body();
    }

    /** The answer in the engine's newest API version, which may have more fields. */
    JsonNode getNewest(String path, String what) throws EngineException, InterruptedException {
        return again(Request.Method.GET, path, null, settings.call(), what).body();
    }

    /** An engine that stops accepts no new connection, but may still answer on the open ones. */
    JsonNode getOnNewConnection(String path, String what) throws EngineException, InterruptedException {
        Request request = request(Request.Method.GET, api().prefix() + path, null, Map.of());
        return call(settings.call(), what, _ -> {
            try (DockerHttpClient own = connector.get(); Response response = own.execute(request)) {
                return answer(response.getStatusCode(), response.getBody().readNBytes(LARGEST_ANSWER)).body();
            }
        }, _ -> {});
    }

    /** The number of JSON values in the answer. */
    int count(String path, String what) throws EngineException, InterruptedException {
        Request request = request(Request.Method.GET, api().prefix() + path, null, Map.of());
        return call(settings.call(), what, client -> {
            try (Response response = client.execute(request)) {
                return JSON.readerFor(JsonNode.class).readValues(response.getBody().readNBytes(LARGEST_ANSWER))
                        .readAll().size();
            }
        }, _ -> {});
    }

    /** The object at the path; empty if it does not exist. */
    Optional<JsonNode> lookUp(String path, String what) throws EngineException, InterruptedException {
        try {
            return Optional.of(get(path, what));
        } catch (EngineException e) {
            if (e.notFound()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    Answer post(String path, @Nullable JsonNode body, Duration bound, String what)
            throws EngineException, InterruptedException {
        return send(Request.Method.POST, path, body, bound, what);
    }

    Answer delete(String path, Duration bound, String what) throws EngineException, InterruptedException {
        return send(Request.Method.DELETE, path, null, bound, what);
    }

    /**
     * Sends a request that must not be repeated. When the connection breaks, even if it was an old, idle one, the
     * effect is unknown, and the caller has to check it.
     */
    Answer postOnce(String path, Duration bound, String what) throws EngineException, InterruptedException {
        return once(Request.Method.POST, api().prefix() + path, null, bound, what);
    }

    /** Sends a tar archive. */
    void upload(String path, byte[] archive, String what) throws EngineException, InterruptedException {
        Request request = Request.builder()
                .method(Request.Method.POST)
                .path(api().prefix() + path)
                .putHeader("Content-Type", "application/x-tar")
                .body(new ByteArrayInputStream(archive))
                .build();
        JsonNode error = once(request, settings.work(), what).body().path("error");
        if (error.isTextual()) { // after a successful status
            throw EngineException.refused(500, error.asText());
        }
    }

    /** Sends a request, and repeats it after a broken connection. Only for requests that can be repeated safely. */
    private Answer send(
            Request.Method method, String path, @Nullable JsonNode body, Duration bound, String what)
            throws EngineException, InterruptedException {
        return again(method, api().prefix() + path, body, bound, what);
    }

    private Answer again(
            Request.Method method, String path, @Nullable JsonNode body, Duration bound, String what)
            throws EngineException, InterruptedException {
        try {
            return once(method, path, body, bound, what);
        } catch (EngineException e) {
            if (e.kind() != EngineException.Kind.UNREACHABLE) {
                throw e;
            }
            // Idle connections are closed when the engine restarts; the second attempt uses a new one.
            return once(method, path, body, bound, what);
        }
    }

    private Answer once(
            Request.Method method, String path, @Nullable JsonNode body, Duration bound, String what)
            throws EngineException, InterruptedException {
        return once(request(method, path, body, Map.of()), bound, what);
    }

    private Answer once(Request request, Duration bound, String what) throws EngineException, InterruptedException {
        return call(bound, what, client -> {
            try (Response response = client.execute(request)) {
                byte[] bytes = response.getBody().readNBytes(LARGEST_ANSWER);
                return answer(response.getStatusCode(), bytes);
            }
        }, answer -> {
            // nothing to release
        });
    }

    private static Answer answer(int status, byte[] bytes) throws EngineException, IOException {
        if (status >= 400) {
            throw EngineException.refused(status, message(status, bytes));
        }
        boolean json = bytes.length > 0 && (bytes[0] == '{' || bytes[0] == '[');
        return new Answer(status, json ? JSON.readTree(bytes) : MissingNode.getInstance());
    }

    static String message(int status, byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8).strip();
        try {
            JsonNode message = JSON.readTree(bytes).path("message");
            if (message.isTextual()) {
                text = message.asText().strip();
            }
        } catch (IOException e) {
            // The text is not JSON and is used as it is.
        }
        return text.isEmpty() ? "HTTP status " + status : text;
    }

    /** Sends a request with a streamed response; the caller reads and closes it. */
    Response open(Request.Method method, String path, Map<String, String> headers, Duration bound, String what)
            throws EngineException, InterruptedException {
        return open(request(method, api().prefix() + path, null, headers), bound, what);
    }

    /** Starts a program on a connection of its own; the caller closes it. */
    ProgramConnection program(String path, JsonNode body, String what) throws EngineException, InterruptedException {
        String versioned = api().prefix() + path;
        return call(
                settings.call(), what, client -> ProgramConnection.open(settings, versioned, body),
                ProgramConnection::close);
    }

    private Response open(Request request, Duration bound, String what)
            throws EngineException, InterruptedException {
        return call(bound, what, client -> {
            Response response = client.execute(request);
            if (response.getStatusCode() >= 400) {
                try (response) {
                    byte[] bytes = response.getBody().readNBytes(LARGEST_ANSWER);
                    throw EngineException.refused(
                            response.getStatusCode(), message(response.getStatusCode(), bytes));
                }
            }
            return response;
        }, Response::close);
    }

    private static Request request(
            Request.Method method, String path, @Nullable JsonNode body, Map<String, String> headers) {
        Request.Builder request = Request.builder();
        request.method(method).path(path).putAllHeaders(headers);
        if (body != null) {
            request.putHeader("Content-Type", "application/json");
            request.body(new ByteArrayInputStream(body.toString().getBytes(StandardCharsets.UTF_8)));
        }
        return request.build();
    }

    private <T> T call(Duration bound, String what, Work<T> work, Discard<T> discard)
            throws EngineException, InterruptedException {
        Call<T> call = new Call<>(this, work, discard);
        calls.add(call);
        try {
            if (closed) {
                throw EngineException.detached();
            }
            call.thread.start();
            return call.result(bound, what);
        } finally {
            calls.remove(call);
        }
    }

    EngineException unreachable(Throwable cause) {
        return closed ? EngineException.detached() : Transport.unreachable(settings, cause);
    }

    /** Ends all calls and closes all connections. */
    @Override
    public void close() {
        closed = true;
        calls.forEach(call -> call.end(EngineException.detached()));
        release();
    }

    /** Closes the client in the background, because that may block on a hanging engine. */
    private void release() {
        @Nullable DockerHttpClient client = takeHttp();
        if (client == null) {
            return;
        }
        Thread closer = Thread.ofVirtual().name("docker-close").start(() -> {
            try {
                client.close();
            } catch (IOException | UncheckedIOException e) {
                // Nothing more can be done.
            }
        });
        try {
            if (!closer.join(Duration.ofMillis(300))) {
                closer.interrupt();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private interface Work<T> {
        T run(DockerHttpClient client) throws EngineException, IOException;
    }

    private interface Discard<T> {
        void discard(T late);
    }

    /** A call on a thread of its own. */
    private static final class Call<T> {

        private final CompletableFuture<T> done = new CompletableFuture<>();
        private final Thread thread;
        private final Engine engine;
        private final Discard<T> discard;

        Call(Engine engine, Work<T> work, Discard<T> discard) {
            this.engine = engine;
            this.discard = discard;
            this.thread = Thread.ofVirtual().name("docker-call").unstarted(() -> run(work));
        }

        private void run(Work<T> work) {
            try {
                engine.find();
                T result = work.run(engine.http());
                if (!done.complete(result)) {
                    discard.discard(result);
                }
            } catch (EngineException e) {
                done.completeExceptionally(e);
            } catch (IOException | RuntimeException e) {
                done.completeExceptionally(engine.unreachable(e));
            }
        }

        T result(Duration bound, String what) throws EngineException, InterruptedException {
            try {
                return done.get(bound.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                end(EngineException.timeout("the engine at " + engine.settings.host() + " did not " + what
                        + " within " + text(bound)));
                return ended();
            } catch (InterruptedException e) {
                end(EngineException.timeout("interrupted"));
                discard();
                throw e;
            } catch (ExecutionException e) {
                throw failure(e);
            }
        }

        /** The result of the call, which may have arrived at the last moment. */
        private T ended() throws EngineException, InterruptedException {
            try {
                return done.get();
            } catch (ExecutionException e) {
                throw failure(e);
            }
        }

        private void discard() {
            if (!done.isCompletedExceptionally()) {
                discard.discard(done.join());
            }
        }

        private EngineException failure(ExecutionException e) {
            return e.getCause() instanceof EngineException failed ? failed : engine.unreachable(e);
        }

        private static String text(Duration bound) {
            return bound.toMillis() % 1000 == 0 ? bound.toSeconds() + " s" : bound.toMillis() + " ms";
        }

        void end(EngineException why) {
            done.completeExceptionally(why);
            thread.interrupt();
        }
    }
}
