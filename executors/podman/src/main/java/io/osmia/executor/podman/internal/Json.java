package io.osmia.executor.podman.internal;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.osmia.executor.shared.engine.EngineFormats;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads and writes JSON trees. Values that are missing or have another type are read as empty. */
final class Json {

    private Json() {}

    /** Empty if the text is not JSON. */
    static Optional<JsonElement> parse(String text) {
        try {
            return text.isBlank() ? Optional.empty() : Optional.of(JsonParser.parseString(text));
        } catch (JsonParseException e) {
            return Optional.empty();
        }
    }

    static JsonObject object(JsonObject parent, String name) {
        JsonElement child = parent.get(name);
        return child != null && child.isJsonObject() ? child.getAsJsonObject() : new JsonObject();
    }

    static JsonArray array(JsonObject parent, String name) {
        JsonElement child = parent.get(name);
        return child != null && child.isJsonArray() ? child.getAsJsonArray() : new JsonArray();
    }

    static String text(JsonObject parent, String name) {
        JsonElement child = parent.get(name);
        return child != null && child.isJsonPrimitive() ? child.getAsString() : "";
    }

    static List<String> texts(JsonObject parent, String name) {
        List<String> texts = new ArrayList<>();
        for (JsonElement element : array(parent, name)) {
            if (element.isJsonPrimitive()) {
                texts.add(element.getAsString());
            }
        }
        return texts;
    }

    static long number(JsonObject parent, String name) {
        JsonElement child = parent.get(name);
        return child instanceof JsonPrimitive primitive && primitive.isNumber() ? primitive.getAsLong() : 0;
    }

    static boolean flag(JsonObject parent, String name) {
        JsonElement child = parent.get(name);
        return child instanceof JsonPrimitive primitive && primitive.isBoolean() && primitive.getAsBoolean();
    }

    static Instant time(JsonObject parent, String name) {
        return EngineFormats.instant(text(parent, name));
    }

    static JsonArray array(Collection<String> texts) {
        JsonArray array = new JsonArray();
        texts.forEach(array::add);
        return array;
    }

    static JsonObject object(Map<String, String> texts) {
        JsonObject object = new JsonObject();
        texts.forEach(object::addProperty);
        return object;
    }

    /** Adds the value unless it is empty. */
    static void addUnlessEmpty(JsonObject parent, String name, String text) {
        if (!text.isEmpty()) {
            parent.addProperty(name, text);
        }
    }

    /** Adds the value unless it is empty. */
    static void addUnlessEmpty(JsonObject parent, String name, Collection<String> texts) {
        if (!texts.isEmpty()) {
            parent.add(name, array(texts));
        }
    }

    /** Adds the value unless it is empty. */
    static void addUnlessEmpty(JsonObject parent, String name, Map<String, String> texts) {
        if (!texts.isEmpty()) {
            parent.add(name, object(texts));
        }
    }
}
