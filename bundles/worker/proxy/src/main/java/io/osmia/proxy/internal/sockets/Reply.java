package io.osmia.proxy.internal.sockets;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.osmia.http.HttpExchange;
import io.osmia.http.HttpFront;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** A whole JSON answer of the engine or the front, which may be changed before the client gets it. */
record Reply(int status, String body) {

    static Reply of(JsonElement json) {
        return new Reply(200, json + "\n");
    }

    /** The front's answer to a request. A refusal is thrown. */
    static Reply of(HttpFront front, HttpExchange request) throws IOException, InterruptedException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        front.handle(new DivertedExchange(request, () -> body));
        return new Reply(200, body.toString(StandardCharsets.UTF_8));
    }

    boolean isOk() {
        return status == 200;
    }

    JsonElement json() {
        return JsonParser.parseString(body);
    }

    void send(HttpExchange exchange) throws IOException {
        exchange.respond(status, "application/json", body.getBytes(StandardCharsets.UTF_8));
    }
}
