package io.osmia.control.internal.registry;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.nio.charset.StandardCharsets;

/** Reads the documents of a registry. A field of an unexpected type counts as absent. */
final class Json {

    private Json() {}

    /** @param what names the document in the error */
    static JsonObject object(byte[] document, String what) throws RegistryException {
        try {
            return JsonParser.parseString(new String(document, StandardCharsets.UTF_8)).getAsJsonObject();
        } catch (JsonParseException | IllegalStateException e) {
            throw new RegistryException(what + " is not a JSON object");
        }
    }

    static JsonObject object(JsonObject parent, String field) {
        return parent.get(field) instanceof JsonObject object ? object : new JsonObject();
    }

    static String text(JsonObject parent, String field) {
        return parent.get(field) instanceof JsonPrimitive value ? value.getAsString() : "";
    }
}
