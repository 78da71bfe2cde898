package io.osmia.docker.api.routing;

import com.google.common.io.CharStreams;
import com.google.gson.stream.JsonWriter;
import com.google.protobuf.Message;
import io.osmia.docker.api.json.DockerJson;
import io.osmia.docker.api.json.ListWriter;
import io.osmia.http.HttpExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Writes the response to a request. */
public record Response(HttpExchange exchange) {

    private static final String JSON = "application/json";
    /** Characters that a list collects before it sends them. */
    private static final int BATCH = 32 << 10;

    public interface Content {
        void writeTo(JsonWriter out) throws IOException;
    }

    public interface Elements {
        void addTo(Sink list) throws IOException;
    }

    public interface Sink {
        void add(Content element) throws IOException;
    }

    public void empty(int status) throws IOException {
        exchange.respond(status);
    }

    public void json(int status, Content content) throws IOException {
        exchange.respond(status, JSON, line(content));
    }

    public void json(String literal) throws IOException {
        json(200, out -> out.jsonValue(literal));
    }

    public void object(Message object) throws IOException {
        json(200, out -> DockerJson.write(out, object));
    }

    public void created(String id) throws IOException {
        json(201, out -> out.beginObject().name("ID").value(id).endObject());
    }

    public void list(Iterable<? extends Message> objects) throws IOException {
        stream(list -> {
            for (Message object : objects) {
                list.add(out -> DockerJson.write(out, object));
            }
        });
    }

    /** Sends an array while its elements are produced. A failure within the first batch still gets its own status. */
    public void stream(Elements elements) throws IOException {
        StreamedArray array = new StreamedArray();
        elements.addTo(array);
        array.end();
    }

    /** The JSON in UTF-8, with the line end that Go's encoder appends. */
    public static byte[] line(Content content) throws IOException {
        StringBuilder text = new StringBuilder();
        content.writeTo(new JsonWriter(CharStreams.asWriter(text)));
        return text.append('\n').toString().getBytes(StandardCharsets.UTF_8);
    }

    private final class StreamedArray implements Sink {
        private final StringBuilder text = new StringBuilder();
        private final JsonWriter out = new ListWriter(text);
        private @Nullable OutputStream body;

        StreamedArray() throws IOException {
            out.beginArray();
        }

        @Override
        public void add(Content element) throws IOException {
            element.writeTo(out);
            if (text.length() >= BATCH) {
                if (body == null) {
                    body = exchange.stream(200, JSON);
                }
                body.write(take());
            }
        }

        void end() throws IOException {
            out.endArray();
            text.append('\n');
            if (body == null) {
                exchange.respond(200, JSON, take());
            } else {
                body.write(take());
            }
        }

        private byte[] take() {
            byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
            text.setLength(0);
            return bytes;
        }
    }
}
