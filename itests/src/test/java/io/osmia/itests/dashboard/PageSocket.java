package io.osmia.itests.dashboard;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.osmia.itests.harness.Node;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The WebSocket of a page, without a browser. */
public final class PageSocket implements WebSocket.Listener, AutoCloseable {

    /** The two secrets of a session. */
    public record Login(HttpClient http, URI link, String setCookie, String key) {

        private static final String BROWSER = "page-socket";

        /** Uses up the link, as its page would. */
        public static Login at(HttpClient http, String link) throws IOException, InterruptedException {
            HttpResponse<String> answer = post(http, link);
            if (answer.statusCode() != 200) {
                throw new IOException(answer.statusCode() + " " + answer.body());
            }
            return new Login(http, URI.create(link), answer.headers().firstValue("Set-Cookie").orElseThrow(),
                    JsonParser.parseString(answer.body()).getAsJsonObject().get("key").getAsString());
        }

        /** Ends all sessions that this class has opened on the manager. */
        void signOut() throws IOException, InterruptedException {
            http.send(HttpRequest.newBuilder(link.resolve("/api/logout")).header("Osmia-Browser", BROWSER)
                    .POST(HttpRequest.BodyPublishers.noBody()).build(), HttpResponse.BodyHandlers.discarding());
        }

        private static HttpResponse<String> post(HttpClient http, String link)
                throws IOException, InterruptedException {
            return http.send(
                    HttpRequest.newBuilder(URI.create(link).resolve("/api/login")).header("Osmia-Browser", BROWSER)
                            .POST(HttpRequest.BodyPublishers.ofString(link.substring(link.indexOf('=') + 1)))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }

    /** By the id of their call; the greeting has the id 0. */
    private final Map<Integer, BlockingQueue<JsonObject>> frames = new ConcurrentHashMap<>();
    private final CompletableFuture<String> closed = new CompletableFuture<>();
    private final StringBuilder partial = new StringBuilder();
    private final WebSocket socket;
    private int lastId;

    public PageSocket(Login login) {
        socket = login.http().newWebSocketBuilder()
                .header("Cookie", login.setCookie().replaceFirst(";.*", ""))
                .buildAsync(
                        URI.create(
                                login.link().resolve("/api?key=" + login.key()).toString().replaceFirst("http", "ws")),
                        this)
                .join();
    }

    public void send(String frame) {
        socket.sendText(frame, true).join();
    }

    /** Starts a call with one request, and returns its id. */
    public int open(String method, String request) {
        int id = ++lastId;
        send("{\"id\":" + id + ",\"method\":\"" + method + "\"}");
        send("{\"id\":" + id + ",\"message\":" + request + "}");
        send("{\"id\":" + id + ",\"end\":true}");
        return id;
    }

    /** The first frame of a new call: a message, or the status. */
    public JsonObject call(String method, String request) throws InterruptedException {
        return next(open(method, request));
    }

    public JsonObject next(int id) throws InterruptedException {
        return Objects.requireNonNull(queue(id).poll(Node.SOON.toSeconds(), TimeUnit.SECONDS),
                "no frame of call " + id);
    }

    /** Waits until the manager closes the socket, and returns the code and the reason. */
    public String awaitClose() {
        return closed.orTimeout(Node.SOON.toSeconds(), TimeUnit.SECONDS).join();
    }

    private BlockingQueue<JsonObject> queue(int id) {
        return frames.computeIfAbsent(id, _ -> new LinkedBlockingQueue<>());
    }

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
        partial.append(part);
        if (last) {
            JsonObject frame = JsonParser.parseString(partial.toString()).getAsJsonObject();
            partial.setLength(0);
            if (!frame.isEmpty()) {
                queue(frame.has("id") ? frame.get("id").getAsInt() : 0).add(frame);
            }
        }
        from.request(1);
        return null;
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket from, int code, String reason) {
        closed.complete(code + " " + reason);
        return null;
    }

    @Override
    public void onError(WebSocket from, Throwable error) {
        closed.completeExceptionally(error);
    }

    @Override
    public void close() {
        socket.abort();
    }
}
