package io.osmia.shell.internal.filter;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.shell.internal.text.Wildcards;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Knows which texts the cells of a column can have. */
final class ColumnValues {

    private static final Set<String> NEVER_EMPTY =
            Set.of("ID", "Task ID", "Name", "Service", "Image", "Mode", "Replicas");

    private static final Map<String, List<String>> OF_NODES = Map.of(
            "Membership", List.of("PENDING", "ACCEPTED"),
            "Status", List.of("UNKNOWN", "DOWN", "READY", "DISCONNECTED"),
            "Availability", List.of("ACTIVE", "PAUSE", "DRAIN"),
            "Manager Status", List.of("REACHABLE *", "REACHABLE", "UNREACHABLE", "UNKNOWN", ""));

    private ColumnValues() {}

    /** Why the text of a condition is probably a mistake. Empty if a row matches it, or could. */
    static Optional<String> doubt(TextTable table, int column, String text) {
        Pattern wanted = Wildcards.pattern(text);
        List<String> cells = table.rows().stream().map(row -> row.get(column)).toList();
        String title = table.header().get(column);
        List<String> possible = possible(table, title);
        if (Stream.concat(cells.stream(), possible.stream()).anyMatch(wanted.asMatchPredicate())) {
            return Optional.empty();
        }
        if (text.isEmpty() && NEVER_EMPTY.contains(title)) {
            return Optional.of(title + " must not be empty; is a variable unset?");
        }
        if (text.matches("(?s)\\[.*|.*\\s.*") && NEVER_EMPTY.contains(title)) {
            return Optional.of("the text is compared as a single value, not as a list; give one condition for each"
                    + " value");
        }
        if (!possible.isEmpty()) {
            return Optional.of(title + " is one of '" + String.join("', '", possible) + "'"
                    + (title.equals("Manager Status") ? "; the first is the leader" : ""));
        }
        return Optional.empty();
    }

    /** Empty if the column can have any text. Other tables share the titles of nodes. */
    private static List<String> possible(TextTable table, String title) {
        if (title.equals("Desired State")) {
            return TaskState.getDescriptor().getValues().stream().map(EnumValueDescriptor::getName).toList();
        }
        return table.header().contains("Manager Status") ? OF_NODES.getOrDefault(title, List.of()) : List.of();
    }
}
