package io.osmia.docker.api.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.stream.JsonWriter;
import com.google.protobuf.Message;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;

/** Converts the objects and specs that {@code shapes.txt} lists. */
public final class DockerJson {

    /** Responses have the members of all versions, as Docker's do; clients ignore those that they do not know. */
    private static final int ALL_VERSIONS = Integer.MAX_VALUE;

    private DockerJson() {}

    /** Writes the message as an object. */
    public static void write(JsonWriter out, Message message) throws IOException {
        ShapeTable.of(message).write(out, message, ALL_VERSIONS);
    }

    /** Writes the members of the message into an open object, to which the caller adds further ones. */
    public static void writeMembers(JsonWriter out, Message message) throws IOException {
        ShapeTable.of(message).writeMembers(out, message, ALL_VERSIONS);
    }

    /** The message as a client of this minor version of the API would send it back. */
    public static JsonObject echo(Message message, int version) {
        StringWriter text = new StringWriter();
        try {
            ShapeTable.of(message).write(new JsonWriter(text), message, version);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Json.parse(text.toString());
    }

    /**
     * Reads a message of the prototype's type. Unknown keys are ignored, as by Docker.
     *
     * @throws InvalidJsonException for a value that does not fit its field
     */
    @SuppressWarnings("unchecked") // a shape builds messages of its prototype's class
    public static <M extends Message> M read(JsonElement json, M prototype) {
        return (M) ShapeTable.of(prototype).read("the document", json);
    }
}
