package io.osmia.agent.internal.pressure;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A control group of the memory controller, of cgroup v1 or v2. */
record ControlGroup(Path folder, boolean isV2) {

    /** Cgroup v2 names no controller, and has the last line. */
    private static final Pattern LINE = Pattern.compile("(?m)^\\d+:(memory|):/(.*)");
    private static final Pattern HELD_V1 = Pattern.compile("(?m)^total_(?:rss|shmem) (\\d+)");
    private static final Pattern HELD_V2 = Pattern.compile("(?m)^(?:anon|shmem) (\\d+)");

    /** The groups that hold a process, from the top down; none if it has ended. */
    static List<ControlGroup> of(Path proc, String pid) {
        Matcher line = LINE.matcher(KernelCounters.text(proc.resolve(pid + "/cgroup")).orElse(""));
        if (!line.find()) {
            return List.of();
        }
        boolean isV2 = line.group(1).isEmpty();
        List<ControlGroup> groups = new ArrayList<>(
                List.of(new ControlGroup(proc.resolveSibling("sys/fs/cgroup").resolve(line.group(1)), isV2)));
        for (String name : line.group(2).split("/", -1)) {
            groups.add(new ControlGroup(groups.getLast().folder.resolve(name), isV2));
        }
        return groups;
    }

    String name() {
        return String.valueOf(folder.getFileName());
    }

    /** In bytes; the largest number if there is none. */
    long limit() {
        return KernelCounters.text(folder.resolve(isV2 ? "memory.max" : "memory.limit_in_bytes")).map(String::strip)
                .filter(text -> text.matches("\\d{1,18}")).map(Long::parseLong).orElse(Long.MAX_VALUE);
    }

    /** The bytes that the kernel cannot drop; empty without the controller. */
    OptionalLong held() {
        return KernelCounters.text(folder.resolve("memory.stat")).stream()
                .mapToLong(text -> (isV2 ? HELD_V2 : HELD_V1).matcher(text).results()
                        .mapToLong(number -> Long.parseLong(number.group(1))).sum())
                .findFirst();
    }
}
