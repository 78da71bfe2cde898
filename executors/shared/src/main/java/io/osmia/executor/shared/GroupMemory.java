package io.osmia.executor.shared;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/** Reads the memory of a control group as Docker reports it: shared pages count once, and the inactive file cache not at all. */
public final class GroupMemory {

    private GroupMemory() {}

    /** In bytes, for both versions of cgroups. Empty if the group is gone, or has no memory controller. */
    public static OptionalLong withoutCache(Path group) {
        boolean unified = Files.exists(group.resolve("memory.current"));
        String cacheKey = unified ? "inactive_file " : "total_inactive_file ";
        try {
            long usage = Long.parseLong(
                    Files.readString(group.resolve(unified ? "memory.current" : "memory.usage_in_bytes")).strip());
            long cache = Files.readAllLines(group.resolve("memory.stat")).stream()
                    .filter(line -> line.startsWith(cacheKey))
                    .mapToLong(line -> Long.parseLong(line.substring(cacheKey.length())))
                    .sum();
            // The kernel updates the two files at different times.
            return OptionalLong.of(cache < usage ? usage - cache : usage);
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }
}
