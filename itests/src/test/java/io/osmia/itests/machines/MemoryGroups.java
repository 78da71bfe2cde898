package io.osmia.itests.machines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The control groups that count the memory of the machines.
 *
 * @param parent has a group for each machine
 * @param legacy whether the host has the memory controller in a hierarchy of cgroup v1
 */
record MemoryGroups(Path parent, boolean legacy) {

    /** @param unified the parent of the machines' groups in cgroup v2 */
    static MemoryGroups create(Path unified) throws IOException, InterruptedException {
        String mount = Site.run(List.of(), "findmnt -fn -t cgroup -O memory -o TARGET || true");
        if (mount.isEmpty()) {
            Site.run(List.of(), "cd " + unified + "; sed 's/\\</+/g' cgroup.controllers >cgroup.subtree_control");
            return new MemoryGroups(unified, false);
        }
        String own = Site.run(List.of(), "sed -n 's/^[0-9]*:memory://p' /proc/self/cgroup");
        return new MemoryGroups(Files.createDirectory(Path.of(mount, own).resolve(unified.getFileName())), true);
    }

    void limit(Machine machine, String bytes) throws IOException {
        Files.writeString(file(machine, legacy ? "memory.limit_in_bytes" : "memory.max"), bytes);
    }

    void removeLimit(Machine machine) throws IOException {
        limit(machine, legacy ? "-1" : "max");
    }

    /** The number of processes that the kernel has killed for lack of memory. */
    int kills(Machine machine) throws IOException, InterruptedException {
        return Integer.parseInt(Site.run(List.of(),
                "sed -n 's/^oom_kill //p' " + file(machine, legacy ? "memory.oom_control" : "memory.events")));
    }

    private Path file(Machine machine, String name) {
        return parent.resolve(machine.name).resolve(name);
    }
}
