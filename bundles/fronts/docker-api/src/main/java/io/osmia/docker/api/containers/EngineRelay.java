package io.osmia.docker.api.containers;

import com.google.common.util.concurrent.Uninterruptibles;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.grpc.StatusRuntimeException;
import io.osmia.client.engine.EngineCall;
import io.osmia.docker.api.routing.Errors;
import io.osmia.docker.api.routing.Request;
import io.osmia.http.HttpException;
import io.osmia.http.HttpExchange;
import io.osmia.wire.engine.EngineRoute;
import io.osmia.wire.engine.EngineRoute.Trait;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.EngineAnswer;
import io.osmia.wire.osmia.EnginePair;
import io.osmia.wire.osmia.EngineRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;

/** Passes a request to the engine of a node, and its answer to the client. */
final class EngineRelay {

    private static final Set<String> ANSWER_HEADERS = Set.of("x-docker-container-path-stat");
    private static final int PIECE = 256 << 10;

    /** The first version of the API that has a content type for output in frames. */
    private static final int MULTIPLEXED_SINCE = 42;

    private EngineRelay() {}

    /** The client's request with its query and JSON, for this node and path. */
    static EngineRequest.Builder request(Request request, String nodeId, String path) throws IOException {
        HttpExchange exchange = request.exchange();
        EngineRequest.Builder passed = EngineCall.request(nodeId, exchange.method(), path)
                .setVersion(request.version())
                .setUpgrade(exchange.header("Upgrade").isPresent());
        exchange.query().forEach((name, all) -> all.forEach(value -> passed.addQuery(EngineCall.pair(name, value))));
        EngineRoute.HEADERS.forEach(
                name -> exchange.headers(name).forEach(value -> passed.addHeaders(EngineCall.pair(name, value))));
        if (EngineRoute.has(passed, Trait.JSON) && exchange.readBody().length > 0) {
            passed.setJson(request.body().toString());
        }
        return passed;
    }

    /** Streams both directions: the client's archive or input, and the answer. */
    static void pass(Request request, EngineRequest.Builder passed) throws IOException {
        pass(request, passed, () -> {});
    }

    /** @param done runs before the client gets the end of a short answer, or of a wait */
    static void pass(Request request, EngineRequest.Builder passed, Runnable done) throws IOException {
        try (EngineCall call = EngineCall.open(request.client().channel(), passed)) {
            if (EngineRoute.has(passed, Trait.ARCHIVE)) {
                // The engine may answer before it has read the whole archive.
                whileSending(request.exchange().body(), call, () -> answer(request, passed, call, done));
            } else {
                answer(request, passed, call, done);
            }
        } catch (StatusRuntimeException e) {
            throw Errors.plain(e);
        }
    }

    /**
     * The object with which the engine answers.
     *
     * @throws HttpException with the status and the message of the engine's error
     */
    static JsonObject fetch(Request request, EngineRequest.Builder passed) throws IOException {
        try (EngineCall call = EngineCall.open(request.client().channel(), passed)) {
            String text = call.text();
            if (call.answer().getStatus() >= 300) {
                throw new HttpException(call.answer().getStatus(),
                        text.startsWith("{") ? GoJson.text(JsonParser.parseString(text), "message") : text.strip());
            }
            return JsonParser.parseString(text).getAsJsonObject();
        } catch (StatusRuntimeException e) {
            throw Errors.plain(e);
        }
    }

    private static void answer(Request request, EngineRequest.Builder passed, EngineCall call, Runnable done)
            throws IOException {
        HttpExchange exchange = request.exchange();
        EngineAnswer answer = call.answer();
        answer.getHeadersList().stream()
                .filter(header -> ANSWER_HEADERS.contains(header.getName().toLowerCase(Locale.ROOT)))
                .forEach(header -> exchange.setHeader(header.getName(), header.getValue()));
        boolean output = answer.getStatus() < 300 && EngineRoute.has(passed, Trait.OUTPUT);
        String type = output ? outputType(request, answer) : contentType(answer);
        if (answer.getStatus() == 101) {
            HttpExchange.Upgraded client = exchange.upgrade(type);
            whileSending(client.input(), call, () -> copyOutput(call, client.output()));
        } else if (call.isComplete()) {
            done.run();
            exchange.respond(answer.getStatus(), type, call.body().readAllBytes());
        } else if (output) {
            copyOutput(call, exchange.stream(answer.getStatus(), type));
        } else if (passed.getPath().endsWith("/wait")) {
            copyExit(call, exchange.stream(answer.getStatus(), type), done);
        } else {
            copy(call.body(), exchange.stream(answer.getStatus(), type));
        }
    }

    private static String outputType(Request request, EngineAnswer answer) {
        return answer.getMultiplexed() && request.version() >= MULTIPLEXED_SINCE
                ? "application/vnd.docker.multiplexed-stream"
                : "application/vnd.docker.raw-stream";
    }

    private static String contentType(EngineAnswer answer) {
        return answer.getHeadersList().stream()
                .filter(header -> header.getName().equalsIgnoreCase("Content-Type"))
                .map(EnginePair::getValue)
                .findFirst()
                .orElse("application/octet-stream");
    }

    /** The status has been sent, so a failure has to be part of the output. */
    private static void copyOutput(EngineCall call, OutputStream client) throws IOException {
        ProgramOutput output = new ProgramOutput(client, call.answer().getMultiplexed());
        try {
            copy(call.body(), output);
        } catch (StatusRuntimeException e) {
            output.fail(String.valueOf(Errors.plain(e).getMessage()));
        }
    }

    /** Docker's command line ends with 125 when its daemon fails. */
    private static void copyExit(EngineCall call, OutputStream client, Runnable done) throws IOException {
        try {
            byte[] exit = call.body().readAllBytes();
            done.run();
            client.write(exit);
        } catch (StatusRuntimeException e) {
            JsonObject error = new JsonObject();
            error.addProperty("Message", Errors.plain(e).getMessage());
            client.write(("{\"StatusCode\":125,\"Error\":" + error + "}\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    private interface Answering {
        void run() throws IOException;
    }

    private static void whileSending(InputStream input, EngineCall call, Answering answering) throws IOException {
        Thread sender = Thread.ofVirtual().name("osmia-engine-input").start(() -> send(input, call));
        try {
            answering.run();
        } finally {
            sender.interrupt();
            // The listener reads the rest of the request afterwards, and only one thread may read at a time.
            Uninterruptibles.joinUninterruptibly(sender);
        }
    }

    private static void send(InputStream input, EngineCall call) {
        byte[] piece = new byte[PIECE];
        OutputStream engine = call.output();
        try {
            for (int count = read(input, piece, call); count >= 0; count = read(input, piece, call)) {
                engine.write(piece, 0, count);
            }
            engine.close();
        } catch (IOException | StatusRuntimeException e) {
            // The call has ended, and its reader gets the reason.
        }
    }

    /** An archive that the client has cut short must not look complete to the engine. */
    private static int read(InputStream input, byte[] piece, EngineCall call) throws IOException {
        try {
            return input.read(piece);
        } catch (IOException e) {
            call.close();
            throw e;
        }
    }

    private static void copy(InputStream from, OutputStream to) throws IOException {
        byte[] piece = new byte[PIECE];
        for (int count = from.read(piece); count >= 0; count = from.read(piece)) {
            to.write(piece, 0, count);
            to.flush();
        }
    }
}
