package io.osmia.dashboard;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.osmia.http.ApiAccess;
import io.osmia.transport.memory.MemoryShare;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Carries all calls of one page over its WebSocket. Each frame is a JSON object:
 *
 * <pre>
 * from the page:  {id, method}  {id, message}  {id, end: true}  {id, cancel: true}
 * to the page:    {user: {name, role, teams}} at first;  {id, message}  {id, code, description};  {} as a sign of life
 * </pre>
 */
final class Bridge {

    /** The WebSocket's close code that tells the page not to connect again. */
    static final int SESSION_ENDED = 4401;

    private static final int INVALID_FRAME = 1007;
    private static final int MOST_CALLS = 256;
    private static final Duration HEARTBEAT = Duration.ofSeconds(2);

    private final WebSocket socket;
    private final Channel api;
    private final Supplier<ManagedChannel> channels;
    private final Session session;
    private final Sessions sessions;
    private final StackResults results;
    private final Map<Long, PageCall> calls = new ConcurrentHashMap<>();

    /** @param channels opens further channels of the same user */
    Bridge(WebSocket socket, Channel api, Supplier<ManagedChannel> channels, Session session, Sessions sessions,
            StackResults results) {
        this.socket = socket;
        this.api = api;
        this.channels = channels;
        this.session = session;
        this.sessions = sessions;
        this.results = results;
    }

    /** Returns when the page has left or the session has ended. The caller then cancels the calls. */
    void run() throws IOException {
        Thread reader = Thread.currentThread();
        Thread guard = Thread.ofVirtual().name("osmia-dashboard-session").start(() -> guard(reader));
        try {
            for (Optional<String> frame = socket.receive(); frame.isPresent(); frame = socket.receive()) {
                if (sessions.isOpen(session)) {
                    handle(JsonParser.parseString(frame.get()).getAsJsonObject());
                }
            }
        } catch (JsonParseException | IllegalStateException | UnsupportedOperationException | NumberFormatException e) {
            socket.close(INVALID_FRAME, "this is not a frame of the dashboard");
        } finally {
            guard.interrupt();
        }
    }

    /** Sends signs of life while the session lasts, and then ends the connection. */
    private void guard(Thread reader) {
        try {
            socket.send(greeting());
            while (sessions.isOpen(session) && ApiAccess.refusal(api).isEmpty()) {
                Thread.sleep(HEARTBEAT);
                socket.send("{}");
            }
            sessions.end(session);
            socket.close(SESSION_ENDED, "The session has ended. Run 'osmia dashboard' to get a new sign-in link.");
            reader.interrupt();
        } catch (IOException | InterruptedException pageHasLeft) {
            // The reader ends the connection.
        }
    }

    private String greeting() {
        JsonObject user = new JsonObject();
        user.addProperty("name", session.name());
        user.addProperty("role", session.role().word());
        if (!session.teams().isEmpty()) {
            user.add("teams", new Gson().toJsonTree(session.teams()));
        }
        return "{\"user\":" + user + "}";
    }

    private void handle(JsonObject frame) throws IOException {
        long id = frame.has("id") ? frame.get("id").getAsLong() : 0;
        PageCall call = calls.get(id);
        if (call == null) {
            if (frame.has("method")) { // other frames may arrive after the end of their call
                open(id, frame.get("method").getAsString());
            }
        } else if (frame.has("message")) {
            call.send(frame.get("message").toString());
        } else if (frame.has("end")) {
            call.halfClose();
        } else {
            call.cancel(Status.CANCELLED);
        }
    }

    private void open(long id, String name) throws IOException {
        ApiMethod method = ApiMethod.named(name);
        if (method == null && !name.equals(StackCall.METHOD) && !name.equals(StackCall.RESULT_METHOD)) {
            socket.send(
                    BridgedCall.endFrame(id,
                            Status.UNIMPLEMENTED.withDescription("the dashboard cannot call " + name)));
        } else if (calls.size() >= MOST_CALLS) {
            socket.send(BridgedCall.endFrame(
                    id,
                    Status.RESOURCE_EXHAUSTED.withDescription(
                            "this page has reached its limit of " + MOST_CALLS + " calls in progress; reload it")));
        } else if (method == null) {
            calls.put(id, new StackCall(id, name, channels, socket, session, results, () -> calls.remove(id)));
        } else {
            BridgedCall call =
                    new BridgedCall(id, method, api, socket, MemoryShare.of(session.role()), () -> calls.remove(id));
            calls.put(id, call);
            call.start();
        }
    }
}
