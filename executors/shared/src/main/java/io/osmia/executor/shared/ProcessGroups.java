package io.osmia.executor.shared;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The control groups of a process.
 *
 * @param lines those of {@code /proc/PID/cgroup}
 */
public record ProcessGroups(List<String> lines) {

    /** Cgroup v2 names no controller. */
    public static final String UNIFIED = "";

    /** @param pid a number, or {@code self} */
    public static ProcessGroups of(String pid) {
        try {
            return new ProcessGroups(Files.readAllLines(Path.of("/proc", pid, "cgroup")));
        } catch (IOException e) {
            return new ProcessGroups(List.of()); // the process has ended, or the machine has no control groups
        }
    }

    /** The group in the hierarchy that has this controller, with a leading slash. */
    public Optional<String> path(String controller) {
        return lines.stream().map(line -> line.split(":", 3))
                .filter(fields -> fields.length == 3 && List.of(fields[1].split(",", -1)).contains(controller))
                .map(fields -> fields[2]).findFirst();
    }
}
