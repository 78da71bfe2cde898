package io.osmia.secrets.internal;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.osmia.secrets.DriverException;
import io.osmia.text.VisibleText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Calls methods of one plugin: JSON by HTTP over its socket. */
record Plugin(String name, Path socket, Duration patience) {

    private static final int LONGEST_COMPLAINT = 300;
    private static final int OK = 200;

    /** The interfaces that the plugin implements. */
    Set<String> implementations() throws DriverException {
        JsonObject manifest = call("Plugin.Activate", new JsonObject());
        Set<String> all = new HashSet<>();
        if (manifest.get("Implements") instanceof JsonElement list && list.isJsonArray()) {
            list.getAsJsonArray().forEach(one -> all.add(one.isJsonPrimitive() ? one.getAsString() : ""));
        }
        return all;
    }

    /** Returns the plugin's response; throws if it reports an error. */
    JsonObject call(String method, JsonObject request) throws DriverException {
        PluginAnswer answer;
        try {
            answer = PluginAnswer.to(socket, "POST /" + method, request.toString(), patience);
        } catch (IOException e) {
            throw new DriverException("plugin " + name + " at " + socket + ": " + e.getMessage());
        }
        JsonObject object = object(answer.body());
        String complaint = object != null && object.get("Err") instanceof JsonElement err && err.isJsonPrimitive()
                ? err.getAsString()
                : "";
        if (!complaint.isEmpty()) {
            String text = VisibleText.message(complaint);
            throw new DriverException(
                    "plugin " + name + ": " + text.substring(0, Math.min(text.length(), LONGEST_COMPLAINT)));
        }
        if (object == null || answer.status() != OK) {
            throw new DriverException("plugin " + name + " answers " + method + " with status " + answer.status()
                    + (object == null ? " and no JSON object" : ""));
        }
        return object;
    }

    /** Null when the body is not a JSON object. */
    private static @Nullable JsonObject object(byte[] body) {
        try {
            JsonElement element = JsonParser.parseString(new String(body, StandardCharsets.UTF_8));
            return element.isJsonObject() ? element.getAsJsonObject() : null;
        } catch (JsonParseException e) {
            return null;
        }
    }
}
