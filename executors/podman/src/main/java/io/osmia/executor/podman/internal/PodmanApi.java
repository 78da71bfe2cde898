package io.osmia.executor.podman.internal;

import com.google.gson.JsonElement;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import okhttp3.Call;
import okhttp3.ConnectionPool;
import okhttp3.ConnectionSpec;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/**
 * Client for Podman's libpod API. Each call uses a new connection, so there are no stale connections and nothing stays
 * open. Interrupting a caller ends its call at once; Podman may still execute the request.
 */
final class PodmanApi implements AutoCloseable {

    /** Oldest API version with all required features. */
    static final String VERSION = "v4.0.0";

    private static final MediaType JSON = MediaType.get("application/json");

    /** Maximum number of concurrent calls: more of them would only wait for Podman's database. */
    private static final int PARALLEL = 16;

    /** How long a call waits for a free slot. */
    private static final Duration TURN = Duration.ofSeconds(120);

    private static final Duration LEAST = Duration.ofMillis(1);

    private final Path socket;
    private final OkHttpClient client;
    private final Semaphore places = new Semaphore(PARALLEL, true);
    private final Set<Call> streams = ConcurrentHashMap.newKeySet();
    private final PodmanInfo info = new PodmanInfo(this);
    private volatile boolean closed;

    PodmanApi(Path socket) {
        this.socket = socket;
        this.client = new OkHttpClient.Builder()
                .socketFactory(new UnixSocketFactory(socket))
                .dns(host -> List.of(InetAddress.getLoopbackAddress()))
                .proxy(Proxy.NO_PROXY)
                .protocols(List.of(Protocol.HTTP_1_1))
                .connectionSpecs(List.of(ConnectionSpec.CLEARTEXT))
                .connectionPool(new ConnectionPool(0, 1, TimeUnit.SECONDS))
                .retryOnConnectionFailure(false)
                .followRedirects(false)
                .fastFallback(false)
                .connectTimeout(Duration.ZERO)
                .readTimeout(Duration.ZERO)
                .writeTimeout(Duration.ZERO)
                .build();
    }

    PodmanInfo info() {
        return info;
    }

    Path socket() {
        return socket;
    }

    /** The URL of an endpoint; the parts are escaped. */
    static HttpUrl.Builder at(String... parts) {
        HttpUrl.Builder url = new HttpUrl.Builder().scheme("http").host("podman").addPathSegment(VERSION);
        url.addPathSegment("libpod");
        for (String part : parts) {
            url.addPathSegment(part);
        }
        return url;
    }

    Answer get(HttpUrl.Builder url, Duration bound) throws UnavailableException, InterruptedException {
        return call(new Request.Builder().url(url.build()).build(), bound);
    }

    Answer post(HttpUrl.Builder url, @Nullable JsonElement body, Duration bound)
            throws UnavailableException, InterruptedException {
        return call(posting(url, body).build(), bound);
    }

    Answer delete(HttpUrl.Builder url, Duration bound) throws UnavailableException, InterruptedException {
        return call(new Request.Builder().url(url.build()).delete().build(), bound);
    }

    static Request.Builder posting(HttpUrl.Builder url, @Nullable JsonElement body) {
        RequestBody content = RequestBody.create(body == null ? "" : body.toString(), JSON);
        return new Request.Builder().url(url.build()).post(content);
    }

    /** Like {@link #get(HttpUrl.Builder, Duration)}, but the timeout includes the wait for a free slot. */
    Answer glance(HttpUrl.Builder url, Duration bound) throws UnavailableException, InterruptedException {
        long begun = System.nanoTime();
        takePlace(bound);
        try {
            Duration left = bound.minusNanos(System.nanoTime() - begun);
            return answer(new Request.Builder().url(url.build()).build(), left.isPositive() ? left : LEAST);
        } finally {
            places.release();
        }
    }

    /**
     * Like {@link #get(HttpUrl.Builder, Duration)}, but without using a slot. For slow calls; the caller has to limit
     * their number.
     */
    Answer getAside(HttpUrl.Builder url, Duration bound) throws UnavailableException, InterruptedException {
        return answer(new Request.Builder().url(url.build()).build(), bound);
    }

    /** Like {@link #post}, but checks the condition after the wait for a free slot; returns empty when it is false. */
    Optional<Answer> postIf(BooleanSupplier wanted, HttpUrl.Builder url, Duration bound)
            throws UnavailableException, InterruptedException {
        takePlace(TURN);
        try {
            return wanted.getAsBoolean() ? Optional.of(answer(posting(url, null).build(), bound)) : Optional.empty();
        } finally {
            places.release();
        }
    }

    private Answer call(Request request, Duration bound) throws UnavailableException, InterruptedException {
        takePlace(TURN);
        try {
            return answer(request, bound);
        } finally {
            places.release();
        }
    }

    private void takePlace(Duration bound) throws UnavailableException, InterruptedException {
        if (!places.tryAcquire(bound.toNanos(), TimeUnit.NANOSECONDS)) {
            throw closed ? replaced()
                    : new UnavailableException("Podman at " + socket + " is busy with " + PARALLEL
                            + " calls, and none of them ends");
        }
    }

    private Answer answer(Request request, Duration bound) throws UnavailableException, InterruptedException {
        try (Response response = execute(request, bound)) {
            return Answer.of(response.code(), response.body().string());
        } catch (IOException e) {
            throw failed(e, bound);
        }
    }

    /** Returns the headers of {@code _ping}. This endpoint has no API version, so any HTTP server may answer. */
    Map<String, List<String>> ping(Duration bound) throws UnavailableException, InterruptedException {
        if (!closed && !Files.exists(socket)) {
            // Most nodes have no Podman, and a failed call costs far more than this check.
            throw new UnavailableException(noSocket());
        }
        HttpUrl url = new HttpUrl.Builder().scheme("http").host("podman").addPathSegment("_ping").build();
        try (Response response = execute(new Request.Builder().url(url).build(), bound)) {
            return response.headers().toMultimap();
        } catch (IOException e) {
            throw failed(e, bound);
        }
    }

    /** A streamed response. */
    final class Stream implements AutoCloseable {
        private final Call call;
        private final Response response;

        private Stream(Call call, Response response) {
            this.call = call;
            this.response = response;
        }

        Response response() {
            return response;
        }

        @Override
        public void close() {
            streams.remove(call);
            call.cancel(); // otherwise the rest of the response would be read first
            response.close();
        }
    }

    /**
     * Opens a streamed response, which the caller has to close. It has no timeout; {@link #cancelAll} and {@link
     * #close} end it.
     */
    Stream stream(Request request) throws UnavailableException, InterruptedException {
        Call call = client.newCall(request);
        // Streams are tracked here, because OkHttp's own list of running calls does not contain a call whose response
        // headers have arrived.
        streams.add(call);
        try {
            if (closed) {
                throw replaced();
            }
            return new Stream(call, call.execute());
        } catch (IOException e) {
            streams.remove(call);
            throw failed(e, Duration.ZERO);
        }
    }

    private Response execute(Request request, Duration bound) throws IOException, UnavailableException {
        Call call = client.newCall(request);
        call.timeout().timeout(bound.toNanos(), TimeUnit.NANOSECONDS);
        if (closed) {
            throw replaced();
        }
        return call.execute();
    }

    /** Converts the exception of a failed call: either the caller was interrupted, or Podman does not answer. */
    UnavailableException failed(IOException e, Duration bound) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException("call of Podman");
        }
        return closed ? replaced() : new UnavailableException(reason(e, bound), e);
    }

    private static UnavailableException replaced() {
        return new UnavailableException("the Podman executor is being replaced");
    }

    private String reason(IOException e, Duration bound) {
        String message = whole(e);
        if (!Files.exists(socket)) {
            return noSocket();
        }
        if (message.contains("Permission denied")) {
            return "not permitted to open " + socket + ": run the node as the user whom the socket belongs to";
        }
        if (message.contains("Connection refused")) {
            return "nothing listens at " + socket + ": is podman.socket started?";
        }
        if (e instanceof InterruptedIOException && !bound.isZero()) {
            return "Podman at " + socket + " does not answer within " + bound.toSeconds() + " s";
        }
        return "Podman at " + socket + " disconnected during a call: " + message;
    }

    private String noSocket() {
        return "no socket " + socket + ": is Podman installed and podman.socket started?";
    }

    boolean isClosed() {
        return closed;
    }

    /** Joins the messages of all causes: OkHttp's own message only says what it was doing. */
    private static String whole(IOException e) {
        return java.util.stream.Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
                .map(cause -> Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName()))
                .distinct()
                .collect(Collectors.joining(": "));
    }

    /** Ends all calls, because Podman does not answer. */
    void cancelAll() {
        client.dispatcher().cancelAll();
        streams.forEach(Call::cancel);
    }

    @Override
    public void close() {
        closed = true;
        cancelAll();
        client.connectionPool().evictAll();
    }
}
