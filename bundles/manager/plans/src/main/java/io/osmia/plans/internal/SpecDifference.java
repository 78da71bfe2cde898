package io.osmia.plans.internal;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.Message;
import io.osmia.model.FieldDifference;
import io.osmia.model.GoDuration;
import io.osmia.wire.NonNullable;
import io.osmia.wire.osmia.FieldChange;
import io.osmia.wire.swarmkit.Annotations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import static io.osmia.model.TaskCredentials.HIDDEN;

/** Describes the differences between two specs for a user. */
final class SpecDifference {

    /** Lists of words that only have a meaning as a whole. */
    private static final Set<String> COMMAND_LINES = Set.of("command", "args", "test");
    private static final String CREDENTIALS = "registry_auth";

    private final List<FieldChange> changes = new ArrayList<>();
    private final boolean showsValues;

    private SpecDifference(boolean showsValues) {
        this.showsValues = showsValues;
    }

    /** @param showsValues whether to show those that often have passwords: of variables, command lines and options of drivers */
    static List<FieldChange> between(Message before, Message after, boolean showsValues) {
        SpecDifference difference = new SpecDifference(showsValues);
        FieldDifference.between(before, after, each -> each.before().getField(each.field()) instanceof Duration)
                .filter(each -> each.inValue() || !NonNullable.isNonNullable(each.field()))
                .forEach(difference::describe);
        return difference.changes;
    }

    private void describe(FieldDifference difference) {
        FieldDescriptor field = difference.field();
        Object old = difference.before().getField(field);
        Object next = difference.after().getField(field);
        if (field.isMapField()) {
            compareMaps(difference.path(), field, entries(old), entries(next));
        } else if (field.isRepeated()) {
            compareLists(difference.path(), field, (List<?>) old, (List<?>) next);
        } else if (!(old instanceof Annotations)) {
            // An empty message may have a meaning, such as the mode "global". Empty annotations have none.
            add(difference.path(), value(difference.before(), field), value(difference.after(), field));
        }
    }

    private void compareMaps(String path, FieldDescriptor field, Map<String, String> before,
            Map<String, String> after) {
        Stream.concat(before.keySet().stream(), after.keySet().stream()).distinct().sorted()
                .filter(key -> !Objects.equals(before.get(key), after.get(key)))
                .forEach(key -> add(path + "[" + key + "]", shown(field, before.getOrDefault(key, "")),
                        shown(field, after.getOrDefault(key, ""))));
    }

    private String shown(FieldDescriptor field, String text) {
        return hides(field) && !text.isEmpty() ? HIDDEN : text;
    }

    private boolean hides(FieldDescriptor field) {
        return !showsValues && (COMMAND_LINES.contains(field.getName())
                || (field.isMapField() && field.getName().equals("options")));
    }

    /** Shows the removed and the added elements, or both lists if only the order or the repetitions differ. */
    private void compareLists(String path, FieldDescriptor field, List<?> before, List<?> after) {
        Set<Object> old = new HashSet<>(before);
        Set<Object> next = new HashSet<>(after);
        if (COMMAND_LINES.contains(field.getName()) || old.equals(next)) {
            add(path, before.isEmpty() ? "" : text(field, before), after.isEmpty() ? "" : text(field, after));
            return;
        }
        before.stream().filter(each -> !next.contains(each)).forEach(each -> add(path, text(field, each), ""));
        after.stream().filter(each -> !old.contains(each)).forEach(each -> add(path, "", text(field, each)));
    }

    private Map<String, String> entries(Object mapField) {
        Map<String, String> entries = new HashMap<>();
        for (Object each : (List<?>) mapField) {
            Message entry = (Message) each;
            List<FieldDescriptor> parts = entry.getDescriptorForType().getFields();
            entries.put(entry.getField(parts.get(0)).toString(), text(parts.get(1), entry.getField(parts.get(1))));
        }
        return entries;
    }

    /** Numbers, flags and enums always have a value, because their default is a setting too. */
    private String value(Message message, FieldDescriptor field) {
        Object value = message.getField(field);
        boolean optional = value instanceof Message || value instanceof String || value instanceof ByteString;
        return optional && !message.hasField(field) ? "" : text(field, value);
    }

    private String text(FieldDescriptor field, Object value) {
        return switch (value) {
            case String _ when field.getName().equals(CREDENTIALS) -> HIDDEN;
            case List<?> _ when hides(field) -> HIDDEN;
            case String variable when !showsValues && field.getName().equals("env") ->
                variable.replaceFirst("(?s)=.*", "=" + HIDDEN);
            case String text -> text.isEmpty() ? "\"\"" : text;
            case ByteString _ -> "(data)";
            case Duration time -> GoDuration.format(time);
            case List<?> list ->
                list.stream().map(each -> text(field, each)).collect(Collectors.joining(", ", "[", "]"));
            case Message message -> message.getAllFields().entrySet().stream()
                    .map(each -> each.getKey().getName() + "=" + text(each.getKey(), each.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
            default -> value.toString();
        };
    }

    private void add(String path, String before, String after) {
        changes.add(FieldChange.newBuilder().setPath(path).setBefore(before).setAfter(after).build());
    }
}
