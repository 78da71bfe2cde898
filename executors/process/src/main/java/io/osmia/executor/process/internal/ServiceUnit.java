package io.osmia.executor.process.internal;

import io.osmia.api.program.Program;
import io.osmia.api.program.ProgramResult;
import io.osmia.executor.shared.ProcessGroups;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The systemd service that this node runs as.
 *
 * @param name name, such as {@code osmia.service}
 * @param group its control group, relative to the root of the hierarchy
 * @param ofUser whether it belongs to a user's own systemd instance
 * @param inside whether the node is in a subgroup of that group, so that other subgroups can have limits
 */
record ServiceUnit(String name, String group, boolean ofUser, boolean inside) {

    /** With these values of KillMode, systemd kills all processes of the group when it stops the service. */
    private static final Set<String> KILLING = Set.of("control-group", "mixed");

    private static final String SERVICE = ".service";

    /** The unit of this process; empty when systemd has not started it. */
    static Optional<ServiceUnit> own() {
        return of(ProcessGroups.of("self").lines());
    }

    /**
     * @param lines those of {@code /proc/PID/cgroup}
     */
    static Optional<ServiceUnit> of(List<String> lines) {
        ProcessGroups groups = new ProcessGroups(lines);
        // If both cgroup versions are mounted, systemd manages its services in the hierarchy "name=systemd".
        return groups.path("name=systemd")
                .flatMap(ServiceUnit::at)
                .or(() -> groups.path(ProcessGroups.UNIFIED).flatMap(ServiceUnit::at));
    }

    private static Optional<ServiceUnit> at(String path) {
        List<String> parts = Arrays.asList(path.split("/"));
        int unit = parts.size() - 1;
        while (unit >= 0 && !parts.get(unit).matches(".+\\.(service|scope|slice)")) {
            unit--;
        }
        if (unit < 0 || !parts.get(unit).endsWith(SERVICE)) {
            return Optional.empty();
        }
        List<String> above = parts.subList(0, unit);
        return Optional.of(new ServiceUnit(
                parts.get(unit),
                String.join("/", parts.subList(0, unit + 1)),
                above.stream().anyMatch(part -> part.startsWith("user@") && part.endsWith(SERVICE)),
                unit < parts.size() - 1));
    }

    /** A warning if stopping the service would kill the tasks; otherwise empty. */
    Optional<String> objection(String systemctl) {
        return property(systemctl, "KillMode")
                .filter(KILLING::contains)
                .map(mode -> "systemd kills the processes of all tasks when it stops " + name + " (KillMode=" + mode
                        + "); give the unit KillMode=process and Delegate=yes, as systemd/osmia.service of the"
                        + " distribution has them");
    }

    private Optional<String> property(String systemctl, String property) {
        List<String> words = new ArrayList<>(List.of(systemctl));
        if (ofUser) {
            words.add("--user");
        }
        words.addAll(List.of("show", "--property=" + property, "--value", "--", name));
        try {
            ProgramResult result = Program.of(words).run(Duration.ofSeconds(5));
            return result.timedOut() ? Optional.empty() : Optional.of(result.output().strip());
        } catch (IOException e) {
            return Optional.empty(); // systemctl is not available
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
