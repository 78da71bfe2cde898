package io.osmia.settings;

import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;
import java.util.stream.Stream;

/** The labels that say when the tasks of a service start, move and are replaced (rules 3.12 to 3.14). */
public final class RolloutLabels {

    /** Names of services, separated by commas. */
    public static final String DEPENDS_ON = "osmia.depends-on";

    /** See {@link NodeLossPolicy}. */
    public static final String ON_NODE_LOST = "osmia.on-node-lost";

    /** See {@link MinRunning}. */
    public static final String MIN_RUNNING = "osmia.min-running";

    private RolloutLabels() {}

    /** The names of the services that the service depends on. */
    public static List<String> dependencies(ServiceSpec spec) {
        String names = spec.getAnnotations().getLabelsOrDefault(DEPENDS_ON, "");
        return names.isEmpty() ? List.of() : Stream.of(names.split(",", -1)).map(String::strip).toList();
    }

    /** Whether the task waits for a dependency. It gets neither addresses nor a node meanwhile. */
    public static boolean isHeld(Task task) {
        return task.getDesiredState() == TaskState.NEW && task.getServiceAnnotations().containsLabels(DEPENDS_ON);
    }
}
