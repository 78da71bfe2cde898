package io.osmia.docker.api.json;

import com.google.common.io.CharStreams;
import com.google.gson.JsonElement;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * The writer of one long list. The tasks of a service have equal specs and networks, which make up most of their JSON, so
 * this writer converts each of those once.
 */
public final class ListWriter extends JsonWriter {

    /** Characters that are remembered at most. */
    private static final int CAPACITY = 1 << 20;

    private final Map<Object, String> converted = new HashMap<>();
    private int size;

    public ListWriter(StringBuilder text) {
        super(CharStreams.asWriter(text));
    }

    /** The codec of a member whose values recur in a list. All such members of one message type need the same shape. */
    record Recurring(Codec codec) implements Codec {

        @Override
        public void write(JsonWriter out, Object value, int version) throws IOException {
            if (out instanceof ListWriter list) {
                list.jsonValue(list.json(codec, value, version));
            } else {
                codec.write(out, value, version);
            }
        }

        @Override
        public Object read(String key, JsonElement json) {
            return codec.read(key, json);
        }
    }

    private String json(Codec codec, Object value, int version) throws IOException {
        String json = converted.get(value);
        if (json == null) {
            StringBuilder text = new StringBuilder();
            codec.write(new JsonWriter(CharStreams.asWriter(text)), value, version);
            json = text.toString();
            if (size + json.length() > CAPACITY) {
                converted.clear();
                size = 0;
            }
            converted.put(value, json);
            size += json.length();
        }
        return json;
    }
}
