package io.osmia.settings;

import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The value of {@link ServiceSettings#DEPENDS_ON} (rule 3.12). */
public final class Dependencies {

    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][-_a-zA-Z0-9]{0,62}");

    private Dependencies() {}

    static List<String> parse(String names) {
        return names.isEmpty() ? List.of() : Stream.of(names.split(",", -1)).map(String::strip).toList();
    }

    static Optional<String> problem(List<String> names) {
        return names.stream().filter(name -> !NAME.matcher(name).matches()).findFirst()
                .map(name -> "'" + name + "' is not the name of a service; give names, separated by commas");
    }

    /** Whether the task waits for a dependency. It gets neither addresses nor a node meanwhile. */
    public static boolean isHeld(Task task) {
        return task.getDesiredState() == TaskState.NEW
                && task.getServiceAnnotations().containsLabels(ServiceSettings.DEPENDS_ON.key());
    }
}
