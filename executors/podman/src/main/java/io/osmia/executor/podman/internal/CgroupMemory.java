package io.osmia.executor.podman.internal;

import io.osmia.executor.shared.GroupMemory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a container's memory from its control group. Podman before 5.6 counts the file cache with cgroup v1, and leaves out shared
 * memory with v2.
 */
final class CgroupMemory {

    private CgroupMemory() {}

    /** In bytes. Empty if this process does not see the container's group. */
    static OptionalLong withoutCache(ContainerState container) {
        // Version 2 names no controller, and has the last line. The process may be in a group below that of its container.
        Pattern line = Pattern.compile("(?m)^\\d+:(memory|):(.*?" + Pattern.quote(container.id()) + "[^/\\n]*)");
        try {
            Matcher group = line.matcher(Files.readString(Path.of("/proc", Long.toString(container.pid()), "cgroup")));
            return group.find()
                    ? GroupMemory.withoutCache(Path.of("/sys/fs/cgroup", group.group(1), group.group(2)))
                    : OptionalLong.empty();
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }
}
