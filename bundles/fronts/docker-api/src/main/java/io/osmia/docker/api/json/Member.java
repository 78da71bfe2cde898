package io.osmia.docker.api.json;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.List;

/** One member of a JSON object; {@code shapes.txt} explains the kinds. */
sealed interface Member {

    /**
     * A member that stands for a field.
     *
     * @param codec converts a value, or each element of a repeated field
     * @param since first minor version of the API with this member
     */
    record Field(String key, Path path, Codec codec, Zero zero, int since) implements Member {}

    /** An object with further fields of the same message; it is present when the field at {@code path} is. */
    record Group(String key, Path path, Shape shape) implements Member {}

    /** The members of the message at {@code path}, without an object of their own. */
    record Inline(Path path, Shape shape) implements Member {}

    record Constant(String key, String json) implements Member {}

    /** The treatment of a field with its default value. */
    enum Zero {
        /** As in Go's {@code omitempty}: enums and present messages are written, the rest is not. */
        USUAL,
        WRITTEN,
        ABSENT
    }

    /** The fields that lead from a message to one of its descendants; none for the message itself. */
    record Path(List<FieldDescriptor> fields) {

        FieldDescriptor last() {
            return fields.getLast();
        }

        /** The message with the last field. */
        Message parent(Message root) {
            Message message = root;
            for (int i = 0; i < fields.size() - 1; i++) {
                message = (Message) message.getField(fields.get(i));
            }
            return message;
        }

        /** The builder with the last field; all messages above it become present. */
        Message.Builder parent(Message.Builder root) {
            Message.Builder builder = root;
            for (int i = 0; i < fields.size() - 1; i++) {
                builder = builder.getFieldBuilder(fields.get(i));
            }
            return builder;
        }
    }
}
