package io.osmia.importer.internal;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Names the fields in which two specs differ. Values are never shown, because they may be secret. */
final class Differences {

    static final String LABELS = "annotations.labels";

    private Differences() {}

    /** Paths such as {@code task.container.image}. An empty message equals an absent one, except in a oneof. */
    static List<String> between(Message one, Message other) {
        return below("", one, other).toList();
    }

    private static Stream<String> below(String prefix, Message one, Message other) {
        return one.getDescriptorForType().getFields().stream().flatMap(field -> at(prefix, field, one, other));
    }

    private static Stream<String> at(String prefix, FieldDescriptor field, Message one, Message other) {
        String path = prefix + field.getName();
        if (field.getRealContainingOneof() != null && one.hasField(field) != other.hasField(field)) {
            return Stream.of(path);
        }
        Object first = one.getField(field);
        Object second = other.getField(field);
        if (first instanceof Message part && second instanceof Message otherPart) {
            return part.equals(otherPart) ? Stream.empty() : below(path + ".", part, otherPart);
        }
        // Reflection gives a map as a list, in the order in which its entries arrived.
        boolean equal = field.isMapField()
                ? Set.copyOf((List<?>) first).equals(Set.copyOf((List<?>) second))
                : first.equals(second);
        return equal ? Stream.empty() : Stream.of(path);
    }
}
