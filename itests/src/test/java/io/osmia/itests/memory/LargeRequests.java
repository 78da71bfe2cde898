package io.osmia.itests.memory;

import static java.nio.charset.StandardCharsets.UTF_8;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.UnknownFieldSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Requests of about a given length that take much memory. */
final class LargeRequests {

    /** Just below the limit for a request. */
    static final int LONGEST = (4 << 20) - 1_000;

    private static final int UNKNOWN_FIELD = 15;
    private static final int DEEPEST = 4;

    private LargeRequests() {}

    static String emptyObjects(int length) {
        return "{\"a\":[" + "{},".repeat(length / 3) + "{}]}";
    }

    static String longName(int length) {
        return "{\"Name\":\"" + "x".repeat(length) + "\"}";
    }

    /** A message with empty elements in its first list. */
    static byte[] emptyElements(Descriptor type, int length) {
        List<Integer> path = path(type, FieldDescriptor::isRepeated, 0).orElse(List.of(UNKNOWN_FIELD));
        byte[] element = nested(List.of(path.getLast()), new byte[0]);
        byte[] list = new byte[length - length % element.length];
        for (int i = 0; i < list.length; i++) {
            list[i] = element[i % element.length];
        }
        return nested(path.subList(0, path.size() - 1), list);
    }

    /** A message with a long value in its first string. */
    static byte[] longText(Descriptor type, int length) {
        return nested(
                path(type, field -> field.getType() == FieldDescriptor.Type.STRING, 0).orElse(List.of(UNKNOWN_FIELD)),
                "x".repeat(length).getBytes(UTF_8));
    }

    /** The numbers of the fields that lead to the first wanted one. */
    private static Optional<List<Integer>> path(Descriptor type, Predicate<FieldDescriptor> wanted, int depth) {
        for (FieldDescriptor field : type.getFields()) {
            Optional<List<Integer>> rest = field.isMapField() ? Optional.empty()
                    : wanted.test(field) ? Optional.of(List.of())
                            : field.getType() == FieldDescriptor.Type.MESSAGE && depth < DEEPEST
                                    ? path(field.getMessageType(), wanted, depth + 1)
                                    : Optional.empty();
            if (rest.isPresent()) {
                return Optional.of(Stream.concat(Stream.of(field.getNumber()), rest.get().stream()).toList());
            }
        }
        return Optional.empty();
    }

    private static byte[] nested(List<Integer> path, byte[] content) {
        ByteString message = ByteString.copyFrom(content);
        for (int number : path.reversed()) {
            message = UnknownFieldSet.newBuilder().mergeLengthDelimitedField(number, message).build().toByteString();
        }
        return message.toByteArray();
    }
}
