package io.osmia.shell.internal.text;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Struct;
import com.google.protobuf.TypeRegistry;
import com.google.protobuf.util.JsonFormat;
import io.osmia.text.VisibleText;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import java.io.PrintStream;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Prints messages as protobuf's JSON, with the field names of the .proto files. */
public final class ProtoJson {

    private static final JsonFormat.Printer BASE = JsonFormat.printer()
            .preservingProtoFieldNames()
            .usingTypeRegistry(
                    TypeRegistry.newBuilder().add(ContainerSpec.getDescriptor()).add(Struct.getDescriptor()).build());

    /** Printed also if it is zero: each node is UNKNOWN for a moment after a new leader is elected, and scripts read this field. */
    private static final FieldDescriptor NODE_STATE =
            NodeStatus.getDescriptor().findFieldByNumber(NodeStatus.STATE_FIELD_NUMBER);

    private static final JsonFormat.Printer PRINTER = BASE.includingDefaultValueFields(Set.of(NODE_STATE));

    private static final Map<String, Character> PLAIN =
            Map.of("003d", '=', "003c", '<', "003e", '>', "0026", '&', "0027", '\'');

    private ProtoJson() {}

    public static String object(Message message) {
        return print(PRINTER, message);
    }

    /** A message that is not empty, with another one as its last field. The enums of that part are printed also if they are zero. */
    public static String object(Message message, String field, Message part) {
        Set<FieldDescriptor> enums = part.getDescriptorForType().getFields().stream()
                .filter(one -> one.getType() == FieldDescriptor.Type.ENUM).collect(Collectors.toSet());
        String value = print(enums.isEmpty() ? PRINTER : BASE.includingDefaultValueFields(enums), part);
        String own = object(message);
        return own.substring(0, own.lastIndexOf('\n')) + ",\n" + ('"' + field + "\": " + value).indent(2) + "}";
    }

    /** The message as JSON on one line. */
    public static String line(Message message) {
        return print(PRINTER.omittingInsignificantWhitespace(), message);
    }

    private static String print(JsonFormat.Printer printer, Message message) {
        try {
            return readable(printer.print(OpaquePayloads.namedIn(message)));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("cannot be written as JSON: " + e.getMessage(), e);
        }
    }

    /** Prints one element at a time, because the text of a whole list may not fit into the heap. */
    public static void printArray(PrintStream out, Collection<? extends Message> messages) {
        printArray(out, messages, ProtoJson::object);
    }

    public static <T> void printArray(PrintStream out, Collection<T> messages, Function<T, String> json) {
        String before = "[\n";
        for (T message : messages) {
            out.print(before + json.apply(message).indent(2).stripTrailing());
            before = ",\n";
        }
        out.println(messages.isEmpty() ? "[]" : "\n]");
    }

    /**
     * Undoes the escapes for HTML, because constraints are full of {@code =}. Escapes the control characters above ASCII, which
     * some terminals execute.
     */
    private static String readable(String json) {
        StringBuilder text = new StringBuilder(json.length());
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            if (c != '\\') {
                text.append(c > '~' && VisibleText.isHidden(c) ? String.format("\\u%04x", (int) c) : c);
            } else if (json.charAt(i + 1) == 'u' && PLAIN.containsKey(json.substring(i + 2, i + 6))) {
                text.append(PLAIN.get(json.substring(i + 2, i + 6)));
                i += 5;
            } else {
                text.append(c).append(json.charAt(++i));
            }
        }
        return text.toString();
    }
}
