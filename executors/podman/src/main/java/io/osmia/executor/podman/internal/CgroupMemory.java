package io.osmia.executor.podman.internal;

import io.osmia.executor.shared.GroupMemory;
import io.osmia.executor.shared.ProcessGroups;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * Reads a container's memory from its control group. Podman before 5.6 counts the file cache with cgroup v1, and leaves out shared
 * memory with v2.
 */
final class CgroupMemory {

    private CgroupMemory() {}

    /** In bytes. Empty if this process does not see the container's group. */
    static OptionalLong withoutCache(ContainerState container) {
        ProcessGroups groups = ProcessGroups.of(Long.toString(container.pid()));
        for (String controller : List.of("memory", ProcessGroups.UNIFIED)) {
            // The process may be in a group below that of its container.
            Path group = Path.of("/sys/fs/cgroup", controller);
            for (String name : groups.path(controller).orElse("").split("/", -1)) {
                group = group.resolve(name);
                if (name.contains(container.id())) {
                    return GroupMemory.withoutCache(group);
                }
            }
        }
        return OptionalLong.empty();
    }
}
