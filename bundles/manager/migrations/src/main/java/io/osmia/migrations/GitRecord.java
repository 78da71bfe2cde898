package io.osmia.migrations;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.StringValue;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.wire.swarmkit.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The JSON in which the add-on git stores a stack. Clients may change resources, so any part can be missing or have another type. */
record GitRecord(String id, JsonObject json) {

    static final String KIND = "git.stack";

    /** Without those that are no JSON object. */
    static List<GitRecord> all(View view) {
        return view.find(Table.RESOURCES, new By.Kind(KIND)).stream().flatMap(resource -> of(resource).stream())
                .toList();
    }

    private static Optional<GitRecord> of(Resource resource) {
        try {
            String text = resource.getPayload().unpack(StringValue.class).getValue();
            return JsonParser.parseString(text) instanceof JsonObject json
                    ? Optional.of(new GitRecord(resource.getId(), json))
                    : Optional.empty();
        } catch (InvalidProtocolBufferException | JsonParseException e) {
            return Optional.empty();
        }
    }

    /** An edit for each record that the change alters. */
    static List<Edit> edits(View view, Consumer<GitRecord> change) {
        List<Edit> edits = new ArrayList<>();
        for (GitRecord stack : all(view)) {
            if (stack.changedBy(change).isPresent()) {
                edits.add(Edit.of("conversion of git stack", stack.id, tx -> stack.update(tx, change)));
            }
        }
        return edits;
    }

    /** Applies the change to the record as the transaction sees it. */
    void update(Tx tx, Consumer<GitRecord> change) {
        if (tx.get(Table.RESOURCES, id) instanceof Resource stored) {
            of(stored).flatMap(stack -> stack.changedBy(change)).ifPresent(changed -> tx.update(Table.RESOURCES,
                    stored.toBuilder().setPayload(Any.pack(StringValue.of(changed.toString()))).build()));
        }
    }

    private Optional<JsonObject> changedBy(Consumer<GitRecord> change) {
        JsonObject copy = json.deepCopy();
        change.accept(new GitRecord(id, copy));
        return copy.equals(json) ? Optional.empty() : Optional.of(copy);
    }

    /** The object at this path. If there is none, an empty one that is no part of the record. */
    JsonObject part(String... path) {
        JsonObject part = json;
        for (String name : path) {
            part = part.get(name) instanceof JsonObject inner ? inner : new JsonObject();
        }
        return part;
    }

    /** A text, a number or a boolean as text; empty if the member is none of these. */
    static String text(JsonObject part, String name) {
        return part.get(name) instanceof JsonElement value && value.isJsonPrimitive() ? value.getAsString() : "";
    }
}
