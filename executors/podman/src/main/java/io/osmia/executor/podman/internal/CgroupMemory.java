package io.osmia.executor.podman.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads a container's memory from cgroup v1, where Podman before 5.6 counts the file cache that the kernel can reclaim. */
final class CgroupMemory {

    private static final String CONTROLLER = ":memory:";
    private static final String CACHE = "total_inactive_file ";

    private CgroupMemory() {}

    /** In bytes. Empty with cgroup v2, and if this process does not see the container's group. */
    static Optional<Long> withoutCache(ContainerState container) {
        try {
            for (String line : Files.readAllLines(Path.of("/proc", Long.toString(container.pid()), "cgroup"))) {
                int id = line.indexOf(container.id());
                if (line.contains(CONTROLLER) && id >= 0) {
                    // The process may be in a group below that of its container.
                    int end = (line + "/").indexOf('/', id);
                    return read(Path.of("/sys/fs/cgroup/memory",
                            line.substring(line.indexOf(CONTROLLER) + CONTROLLER.length(), end)));
                }
            }
        } catch (IOException e) {
            // Podman's own number has to do.
        }
        return Optional.empty();
    }

    private static Optional<Long> read(Path group) throws IOException {
        long usage = Long.parseLong(Files.readString(group.resolve("memory.usage_in_bytes")).strip());
        return Files.readAllLines(group.resolve("memory.stat")).stream()
                .filter(line -> line.startsWith(CACHE))
                .map(line -> usage - Long.parseLong(line.substring(CACHE.length())))
                .filter(rest -> rest > 0)
                .findFirst();
    }
}
