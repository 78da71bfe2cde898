package io.osmia.executor.podman.internal;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;

/**
 * A response of Podman.
 *
 * @param status HTTP status
 * @param body body of the response; JSON null when it is not JSON
 */
record Answer(int status, JsonElement body) {

    static Answer of(int status, String text) {
        // Some responses have one JSON value per line; only the first is needed.
        String first = text.stripLeading().lines().findFirst().orElse("");
        return new Answer(status, Json.parse(text).or(() -> Json.parse(first)).orElse(JsonNull.INSTANCE));
    }

    boolean ok() {
        return status >= 200 && status < 400;
    }

    /**
     * Whether Podman reports that the object does not exist. Other servers on the same socket would not send a cause.
     */
    boolean notFound() {
        return status == 404 && object().has("cause");
    }

    JsonObject object() {
        return body.isJsonObject() ? body.getAsJsonObject() : new JsonObject();
    }

    /** Podman's error message. */
    String complaint() {
        String message = Json.text(object(), "message");
        return message.isEmpty() ? "HTTP status " + status : message;
    }
}
