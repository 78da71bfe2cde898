package io.osmia.dashboard;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TypeRegistry;
import com.google.protobuf.util.JsonFormat;
import io.osmia.wire.osmia.OpaquePayload;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Protobuf's JSON, with all fields. That format cannot express an {@code Any} of an unknown type, such as the payload of a
 * vendor's task, so each becomes an {@link OpaquePayload}. A page can then send back a spec without losing it.
 */
final class MessageJson {

    private static final TypeRegistry OPAQUE = TypeRegistry.newBuilder().add(OpaquePayload.getDescriptor()).build();
    private static final JsonFormat.Printer PRINTER = JsonFormat.printer()
            .alwaysPrintFieldsWithNoPresence()
            .omittingInsignificantWhitespace()
            .usingTypeRegistry(OPAQUE);
    private static final JsonFormat.Parser PARSER = JsonFormat.parser().usingTypeRegistry(OPAQUE);

    /** Converts the encoded form of an {@code Any}. */
    private interface Conversion {
        ByteString apply(ByteString any) throws InvalidProtocolBufferException;
    }

    private MessageJson() {}

    /** @param size told the bytes of heap that the text needs, before it grows; ends the printing by an exception */
    static String print(Message message, LongConsumer size) throws IOException {
        try {
            return new Text(size).of(message);
        } catch (InvalidProtocolBufferException hasPayload) {
            return new Text(size).of(converted(message, any -> Any.pack(OpaquePayload.parseFrom(any)).toByteString()));
        }
    }

    /** Defaults and escapes can make the text a hundred times as long as the message. */
    private static final class Text extends Writer {

        /** A character takes up to two bytes, in the buffer and in its copy. */
        private static final long CHARACTER = 4;

        private final StringBuilder text = new StringBuilder();
        private final LongConsumer size;

        Text(LongConsumer size) {
            this.size = size;
        }

        String of(Message message) throws IOException {
            PRINTER.appendTo(message, this);
            return text.toString();
        }

        @Override
        public void write(char[] characters, int offset, int length) {
            if (text.length() + length > text.capacity()) {
                size.accept(CHARACTER * Math.max(text.length() + length, 2L * text.capacity()));
            }
            text.append(characters, offset, length);
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }

    static Message parse(String json, Descriptor type) throws InvalidProtocolBufferException {
        Message.Builder parsed = DynamicMessage.newBuilder(type);
        PARSER.merge(json, parsed);
        return converted(parsed.build(), any -> Any.parseFrom(any).getValue());
    }

    /** {@code OpaquePayload} has the fields of {@code Any}, so both have the same encoding. */
    private static Message converted(Message message, Conversion conversion) throws InvalidProtocolBufferException {
        if (message.getDescriptorForType().equals(Any.getDescriptor())) {
            return message.getParserForType().parseFrom(conversion.apply(message.toByteString()));
        }
        Message.Builder result = message.toBuilder();
        for (Map.Entry<FieldDescriptor, Object> field : message.getAllFields().entrySet()) {
            if (field.getValue() instanceof Message child) {
                result.setField(field.getKey(), converted(child, conversion));
            } else if (field.getValue() instanceof List<?> list) {
                for (int i = 0; i < list.size(); i++) {
                    if (list.get(i) instanceof Message child) {
                        result.setRepeatedField(field.getKey(), i, converted(child, conversion));
                    }
                }
            }
        }
        return result.build();
    }
}
