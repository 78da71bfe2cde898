package io.osmia.model;

import io.osmia.wire.osmia.ReplacedContainer;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the scheduler reads from a task beyond its spec, whichever kind of task it is. */
public final class TaskPlacement {

    private TaskPlacement() {}

    /** For affinities to containers: the name, the id and the short id, as far as the task has them. */
    public static List<String> affinityNames(Task task) {
        return !ContainerTasks.is(task) ? List.of()
                : Stream.of(ContainerTasks.name(task), ContainerTasks.containerId(task), ContainerTasks.shortId(task))
                        .filter(name -> !name.isEmpty()).toList();
    }

    /** For affinities to labels, as {@code KEY=VALUE}. */
    public static List<String> affinityLabels(Task task) {
        return !ContainerTasks.is(task) ? List.of()
                : task.getServiceAnnotations().getLabelsMap().entrySet().stream()
                        .map(label -> label.getKey() + "=" + label.getValue()).toList();
    }

    /** The host access that the node's engine must allow; empty if an executor runs the task. */
    public static Optional<List<String>> enginePermissions(Task task) {
        return ContainerTasks.is(task) ? Optional.of(ContainerTasks.record(task).getPermissionsList())
                : Optional.empty();
    }

    /** The predecessor whose host ports the task may have too; the default instance if there is none. */
    public static ReplacedContainer replaced(Task task) {
        return ContainerTasks.is(task) ? ContainerTasks.record(task).getReplaces()
                : ReplacedContainer.getDefaultInstance();
    }

    /** Names the task in the reason why another one does not fit. */
    public static String describe(Task task) {
        return ContainerTasks.is(task) ? "container " + ContainerTasks.name(task)
                : "a task of " + task.getServiceAnnotations().getName();
    }
}
