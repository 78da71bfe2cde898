package io.osmia.executor.shared;

import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Mount;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The labels with which a stack says more about its mounts than a spec can. */
public final class MountLabels {

    /** On a container that mounts the anonymous volume of an earlier container by its name. */
    public static final String ADOPTED = "osmia.volumes.adopted";

    private static final String RELABEL = "osmia.selinux-relabel";

    private MountLabels() {}

    /** The option {@code z} or {@code Z} of a bind mount. */
    public static Optional<String> relabel(ExecutorTask task, Mount mount) {
        List<String> entries = List.of(task.serviceLabels().getOrDefault(RELABEL, "").split(",", -1));
        return Stream.of("z", "Z").filter(option -> entries.contains(mount.target() + ":" + option)).findFirst();
    }

    /** The anonymous volumes that the task has taken over. They have to outlast all containers. */
    public static List<String> adoptedVolumes(ExecutorTask task) {
        if (!task.workload().labels().containsKey(ADOPTED)) {
            return List.of();
        }
        return task.workload().mounts().stream().map(Mount::source).filter(name -> name.matches("[0-9a-f]{64}"))
                .toList();
    }
}
