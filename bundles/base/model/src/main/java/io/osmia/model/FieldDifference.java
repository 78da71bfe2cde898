package io.osmia.model;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A field whose value or presence differs between two messages of one type.
 *
 * @param path such as {@code task.container.image}
 * @param before the message that has the field, as does {@code after}
 */
public record FieldDifference(String path, FieldDescriptor field, Message before, Message after) {

    /**
     * The differences in the order of the fields.
     *
     * @param whole selects the nested messages that count as one value; the others are compared field by field
     */
    public static Stream<FieldDifference> between(Message before, Message after, Predicate<FieldDifference> whole) {
        return below("", before, after, whole);
    }

    private static Stream<FieldDifference> below(String prefix, Message before, Message after,
            Predicate<FieldDifference> whole) {
        return before.getDescriptorForType().getFields().stream()
                .map(field -> new FieldDifference(prefix + field.getName(), field, before, after))
                .filter(each -> each.inPresence() || each.inValue())
                .flatMap(each -> before.getField(each.field) instanceof Message nested && each.inValue()
                        && !whole.test(each)
                                ? below(each.path + ".", nested, (Message) after.getField(each.field), whole)
                                : Stream.of(each));
    }

    /** Whether only one of the messages has the field. */
    public boolean inPresence() {
        return field.hasPresence() && before.hasField(field) != after.hasField(field);
    }

    /** Whether the values differ. An absent message equals an empty one. */
    public boolean inValue() {
        // Reflection gives a map as a list, in the order in which its entries arrived.
        return field.isMapField()
                ? !Set.copyOf((List<?>) before.getField(field)).equals(Set.copyOf((List<?>) after.getField(field)))
                : !before.getField(field).equals(after.getField(field));
    }
}
