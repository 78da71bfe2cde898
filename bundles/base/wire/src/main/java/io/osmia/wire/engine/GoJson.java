package io.osmia.wire.engine;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.List;
import java.util.Optional;

/**
 * Reads members as an engine does, whose keys match in any letter case. A value of another type counts as absent, since the
 * engine refuses it.
 */
public final class GoJson {

    private GoJson() {}

    /**
     * The key as the object spells it.
     *
     * @throws IllegalArgumentException if it has two spellings, whose values the engine would merge
     */
    public static Optional<String> key(JsonObject object, String name) {
        List<String> keys = object.keySet().stream().filter(name::equalsIgnoreCase).toList();
        if (keys.size() > 1) {
            throw new IllegalArgumentException("the request has the key " + name + " twice, as " + keys.get(0) + " and "
                    + keys.get(1) + "; leave out one of them");
        }
        return keys.stream().findFirst();
    }

    public static JsonElement member(JsonElement parent, String name) {
        return parent instanceof JsonObject object
                ? key(object, name).map(object::get).orElse(JsonNull.INSTANCE)
                : JsonNull.INSTANCE;
    }

    /** Removes a member and returns its value. */
    public static JsonElement remove(JsonObject parent, String name) {
        return key(parent, name).map(parent::remove).orElse(JsonNull.INSTANCE);
    }

    /** A member for changes; it is added if it is absent. */
    public static JsonObject object(JsonObject parent, String name) {
        JsonObject object = member(parent, name) instanceof JsonObject present ? present : new JsonObject();
        parent.add(key(parent, name).orElse(name), object);
        return object;
    }

    /** A member for changes; it is added if it is absent. */
    public static JsonArray array(JsonObject parent, String name) {
        JsonArray array = member(parent, name) instanceof JsonArray present ? present : new JsonArray();
        parent.add(key(parent, name).orElse(name), array);
        return array;
    }

    public static String text(JsonElement parent, String name) {
        return member(parent, name) instanceof JsonPrimitive value ? value.getAsString() : "";
    }

    public static boolean flag(JsonElement parent, String name) {
        return text(parent, name).equals("true");
    }

    public static long number(JsonElement parent, String name) {
        return member(parent, name) instanceof JsonPrimitive value && value.isNumber() ? value.getAsLong() : 0;
    }

    public static List<JsonElement> list(JsonElement parent, String name) {
        return member(parent, name) instanceof JsonArray array ? array.asList() : List.of();
    }

    public static List<String> texts(JsonElement parent, String name) {
        return list(parent, name).stream().filter(JsonElement::isJsonPrimitive).map(JsonElement::getAsString).toList();
    }
}
