package io.osmia.docker.api.json;

import com.google.gson.JsonElement;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;

/** Converts the values of one type, in the form that protobuf's reflection uses. */
interface Codec {

    /** @param version members of later minor versions of the API are left out */
    void write(JsonWriter out, Object value, int version) throws IOException;

    /**
     * @param key for error messages
     * @throws InvalidJsonException for a value of another type
     */
    Object read(String key, JsonElement json);

}
