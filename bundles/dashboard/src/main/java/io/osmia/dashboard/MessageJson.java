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
import java.util.List;
import java.util.Map;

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

    static String print(Message message) throws InvalidProtocolBufferException {
        try {
            return PRINTER.print(message);
        } catch (InvalidProtocolBufferException hasPayload) {
            return PRINTER.print(converted(message, any -> Any.pack(OpaquePayload.parseFrom(any)).toByteString()));
        }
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
