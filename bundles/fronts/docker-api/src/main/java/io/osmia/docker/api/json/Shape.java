package io.osmia.docker.api.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.stream.JsonWriter;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.MapEntry;
import com.google.protobuf.Message;
import io.osmia.docker.api.json.Member.Constant;
import io.osmia.docker.api.json.Member.Field;
import io.osmia.docker.api.json.Member.Group;
import io.osmia.docker.api.json.Member.Inline;
import io.osmia.docker.api.json.Member.Path;
import io.osmia.docker.api.json.Member.Zero;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A JSON object that stands for a message. Immutable. */
record Shape(Message prototype, List<Member> members) implements Codec {

    @Override
    public void write(JsonWriter out, Object value, int version) throws IOException {
        out.beginObject();
        writeMembers(out, (Message) value, version);
        out.endObject();
    }

    void writeMembers(JsonWriter out, Message message, int version) throws IOException {
        for (Member member : members) {
            switch (member) {
                case Field field -> {
                    if (field.since() <= version) {
                        writeField(out, field, field.path().parent(message), version);
                    }
                }
                case Group(String key, Path path, Shape shape) -> {
                    if (path.fields().isEmpty() || path.parent(message).hasField(path.last())
                            || shape.hasValues(message)) {
                        shape.write(out.name(key), message, version);
                    }
                }
                case Inline(Path path, Shape shape) -> shape.writeMembers(out,
                        path.fields().isEmpty() ? message : (Message) path.parent(message).getField(path.last()),
                        version);
                case Constant(String key, String json) -> out.name(key).jsonValue(json);
            }
        }
    }

    /** A group may have fields outside the message that makes it present. */
    private boolean hasValues(Message message) {
        for (Member member : members) {
            if ((member instanceof Field field && field.path().parent(message).hasField(field.path().last()))
                    || (member instanceof Group group && group.shape().hasValues(message))) {
                return true;
            }
        }
        return false;
    }

    private static void writeField(JsonWriter out, Field member, Message parent, int version) throws IOException {
        FieldDescriptor field = member.path().last();
        if (field.isRepeated()) {
            if (member.zero() == Zero.WRITTEN || parent.getRepeatedFieldCount(field) > 0) {
                writeAll(out.name(member.key()), member, (List<?>) parent.getField(field), version);
            }
            return;
        }
        boolean absent = field.hasPresence() && !parent.hasField(field);
        if (absent && member.zero() != Zero.WRITTEN) {
            return;
        }
        Object value = parent.getField(field);
        boolean written = switch (member.zero()) {
            case WRITTEN -> true;
            case ABSENT -> !isZero(field, value);
            case USUAL -> value instanceof Message || value instanceof EnumValueDescriptor || !isZero(field, value);
        };
        if (written) {
            member.codec().write(out.name(member.key()), value, version);
        }
    }

    private static boolean isZero(FieldDescriptor field, Object value) {
        return value.equals(value instanceof Message message
                ? message.getDefaultInstanceForType()
                : field.getDefaultValue());
    }

    private static void writeAll(JsonWriter out, Field member, List<?> values, int version) throws IOException {
        if (member.path().last().isMapField()) {
            // Sorted as by Go, so that equal objects give equal text.
            Map<String, String> sorted = new TreeMap<>();
            for (Object value : values) {
                MapEntry<?, ?> entry = (MapEntry<?, ?>) value;
                sorted.put((String) entry.getKey(), (String) entry.getValue());
            }
            out.beginObject();
            for (Map.Entry<String, String> entry : sorted.entrySet()) {
                out.name(entry.getKey()).value(entry.getValue());
            }
            out.endObject();
            return;
        }
        out.beginArray();
        for (Object value : values) {
            member.codec().write(out, value, version);
        }
        out.endArray();
    }

    @Override
    public Message read(String key, JsonElement json) {
        Message.Builder builder = prototype.newBuilderForType();
        readMembers(Json.object(key, json), builder);
        return builder.build();
    }

    private void readMembers(JsonObject object, Message.Builder builder) {
        for (Member member : members) {
            switch (member) {
                case Field field -> {
                    JsonElement json = Json.at(object, field.key());
                    if (!json.isJsonNull()) {
                        readField(json, field, builder);
                    }
                }
                case Group(String key, Path path, Shape shape) -> {
                    JsonElement json = Json.at(object, key);
                    if (!json.isJsonNull()) {
                        present(path, builder);
                        shape.readMembers(Json.object(key, json), builder);
                    }
                }
                case Inline(Path path, Shape shape) -> shape.readMembers(object, present(path, builder));
                case Constant constant -> {
                    // has no field
                }
            }
        }
    }

    /** Makes the message at the path present and returns its builder; the root if the path leads to no message. */
    private static Message.Builder present(Path path, Message.Builder root) {
        if (path.fields().isEmpty() || path.last().getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
            return root;
        }
        return path.parent(root).getFieldBuilder(path.last());
    }

    private static void readField(JsonElement json, Field member, Message.Builder root) {
        FieldDescriptor field = member.path().last();
        String key = member.key();
        if (field.isMapField()) {
            for (Map.Entry<String, JsonElement> entry : Json.object(key, json).entrySet()) {
                Message.Builder parent = member.path().parent(root);
                parent.addRepeatedField(field, parent.newBuilderForField(field)
                        .setField(field.getMessageType().findFieldByName("key"), Json.wellFormed(key, entry.getKey()))
                        .setField(field.getMessageType().findFieldByName("value"),
                                Json.text("each value of " + key, entry.getValue()))
                        .build());
            }
        } else if (field.isRepeated()) {
            if (!(json instanceof JsonArray array)) {
                throw InvalidJsonException.expected(key, "an array");
            }
            for (JsonElement element : array) {
                member.path().parent(root).addRepeatedField(field,
                        member.codec().read("each element of " + key, element));
            }
        } else {
            Object value = member.codec().read(key, json);
            if (!isZero(field, value) || (value instanceof Message && member.zero() != Zero.ABSENT)) {
                set(member.path().parent(root), field, value);
            }
        }
    }

    private static void set(Message.Builder parent, FieldDescriptor field, Object value) {
        OneofDescriptor choice = field.getRealContainingOneof();
        if (choice != null && parent.hasOneof(choice)) {
            throw new InvalidJsonException("must specify only one " + (choice.getName().equals("mode")
                    ? "service mode"
                    : choice.getName().replace('_', ' ') + " of a " + field.getContainingType().getName()));
        }
        parent.setField(field, value);
    }
}
