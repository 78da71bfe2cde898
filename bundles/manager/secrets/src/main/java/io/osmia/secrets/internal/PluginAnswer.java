package io.osmia.secrets.internal;

import io.osmia.transport.HttpCall;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The answer of a plugin, or of the engine that manages it, limited in time and size. */
record PluginAnswer(int status, byte[] body) {

    /** Room for the longest secret in base64. */
    private static final int LARGEST = 1 << 20;
    private static final List<String> HEADERS =
            List.of("Host: plugin", "Connection: close", "Accept: application/vnd.docker.plugins.v1.2+json");

    /** @param request the method and the path */
    static PluginAnswer to(Path socket, String request, String json, Duration bound) throws IOException {
        try (HttpCall call = new HttpCall(socket).within(bound).send(request, HEADERS, json)) {
            byte[] body = call.body().readNBytes(LARGEST + 1);
            if (body.length > LARGEST) {
                throw new IOException("the answer is longer than " + LARGEST + " bytes");
            }
            return new PluginAnswer(call.status(), body);
        } catch (ClosedChannelException e) {
            throw new IOException("no answer within " + bound.toMillis() + " ms", e);
        } catch (EOFException e) {
            throw new IOException("its answer is not complete HTTP", e);
        }
    }
}
