package io.osmia.docker.api.json;

import com.google.gson.JsonElement;
import com.google.gson.stream.JsonWriter;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Docker's words for the values of an enum: the name in lower case with hyphens, apart from a few exceptions. */
public final class EnumWords implements Codec {

    private static final Map<String, String> EXCEPTIONS = Map.ofEntries(
            Map.entry("ROLLBACK_STARTED", "rollback_started"),
            Map.entry("ROLLBACK_PAUSED", "rollback_paused"),
            Map.entry("ROLLBACK_COMPLETED", "rollback_completed"),
            Map.entry("ISOLATION_DEFAULT", "default"),
            Map.entry("ISOLATION_PROCESS", "process"),
            Map.entry("ISOLATION_HYPERV", "hyperv"),
            Map.entry("SINGLE_NODE", "single"),
            Map.entry("MULTI_NODE", "multi"),
            Map.entry("READ_ONLY", "readonly"),
            Map.entry("ONE_WRITER", "onewriter"),
            Map.entry("PENDING_UNPUBLISH", "pending-controller-unpublish"));

    private final EnumDescriptor type;
    private final List<String> words;

    EnumWords(EnumDescriptor type) {
        this.type = type;
        this.words = type.getValues().stream().map(EnumWords::word).toList();
    }

    /** Docker's word for this value. */
    public static String word(EnumValueDescriptor value) {
        return EXCEPTIONS.getOrDefault(value.getName(), value.getName().toLowerCase(Locale.ROOT).replace('_', '-'));
    }

    /**
     * The value with this word, in any letter case.
     *
     * @param key for the error message
     * @throws InvalidJsonException for an unknown word
     */
    public static EnumValueDescriptor value(EnumDescriptor type, String key, String word) {
        return new EnumWords(type).value(key, word);
    }

    private EnumValueDescriptor value(String key, String word) {
        int index = words.indexOf(word.toLowerCase(Locale.ROOT));
        if (index < 0) {
            throw new InvalidJsonException("invalid " + key + ": \"" + word + "\"; use " + String.join(", ", words));
        }
        return type.getValues().get(index);
    }

    @Override
    public void write(JsonWriter out, Object value, int version) throws IOException {
        int index = ((EnumValueDescriptor) value).getIndex();
        out.value(index < 0 ? "" : words.get(index)); // a value of a newer protocol has no index
    }

    @Override
    public Object read(String key, JsonElement json) {
        String word = Json.text(key, json);
        return word.isEmpty() ? type.getValues().getFirst() : value(type.getName(), word);
    }
}
