package io.osmia.docker.api.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.io.StringReader;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the JSON of requests as Go does: keys match in any letter case, and {@code null} is absence. */
public final class Json {

    /** The deepest object of the API is at level 8. */
    private static final int MAX_NESTING = 32;
    private static final Pattern POSITION = Pattern.compile(" at line \\d+ column \\d+");

    private Json() {}

    /** @throws InvalidJsonException unless the text is one object, or {@code null}, which is an empty object */
    public static JsonObject parse(String text) {
        if (text.isBlank()) {
            throw new InvalidJsonException("invalid JSON: got EOF while reading request body");
        }
        JsonReader reader = new JsonReader(new StringReader(text));
        reader.setStrictness(Strictness.STRICT);
        reader.setNestingLimit(MAX_NESTING);
        try {
            JsonElement parsed = JsonParser.parseReader(reader);
            if (reader.peek() != JsonToken.END_DOCUMENT) {
                throw new InvalidJsonException("invalid JSON: unexpected content after the object");
            }
            return parsed.isJsonNull() ? new JsonObject() : object("the document", parsed);
        } catch (IOException | JsonParseException e) {
            // Gson's own text advises programmers, and quotes keys of any length.
            String reason = String.valueOf(e.getMessage());
            Matcher position = POSITION.matcher(reason);
            throw new InvalidJsonException("invalid JSON: "
                    + (reason.contains("Nesting limit") ? "more than " + MAX_NESTING + " levels" : "syntax error")
                    + (position.find() ? position.group() : ""));
        }
    }

    /** The value below these keys; {@link JsonNull} when there is none. Of keys that differ in case the last one counts. */
    public static JsonElement at(JsonElement start, String... keys) {
        JsonElement found = start;
        for (String key : keys) {
            JsonElement parent = found;
            found = JsonNull.INSTANCE;
            if (parent instanceof JsonObject object) {
                for (Map.Entry<String, JsonElement> member : object.entrySet()) {
                    if (member.getKey().equalsIgnoreCase(key) && !member.getValue().isJsonNull()) {
                        found = member.getValue();
                    }
                }
            }
        }
        return found;
    }

    /** The string below these keys; empty when there is none. */
    public static String textAt(JsonElement start, String... keys) {
        return text(keys[keys.length - 1], at(start, keys));
    }

    static JsonObject object(String key, JsonElement value) {
        if (value instanceof JsonObject object) {
            return object;
        }
        throw InvalidJsonException.expected(key, "an object");
    }

    static String text(String key, JsonElement value) {
        if (value.isJsonNull()) {
            return "";
        }
        if (value instanceof JsonPrimitive primitive && primitive.isString()) {
            return wellFormed(key, primitive.getAsString());
        }
        throw InvalidJsonException.expected(key, "a string");
    }

    /** JSON can escape half of a surrogate pair, which protobuf would store as a question mark. */
    static String wellFormed(String key, String text) {
        if (text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE)) {
            throw InvalidJsonException.expected(key, "valid Unicode");
        }
        return text;
    }
}
