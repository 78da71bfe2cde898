package io.osmia.launcher;

import io.osmia.network.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The kernel's settings that keep a node working while its tasks exhaust the machine. The values are those of the unit. */
final class Protection {

    static final String SUBJECT = "protection";

    private static final int OOM_SCORE = -900;
    private static final int WEIGHT_FACTOR = 10;
    private static final long USUAL_IO_WEIGHT = 100;
    private static final long MEMORY = 256L << 20;

    private final Path root;
    private final String pid;
    private final Path oomScore;
    private final ControlGroup group;

    /** @param root the folder with {@code proc} and {@code sys} */
    Protection(Path root, long pid) {
        this.root = root;
        this.pid = Long.toString(pid);
        Path process = root.resolve("proc").resolve(this.pid);
        oomScore = process.resolve("oom_score_adj");
        group = ControlGroup.of(process, root.resolve("sys/fs/cgroup"));
    }

    /** Takes what the process may. A group that it shares with other programs, such as that of a login, stays as it is. */
    void take(Map<String, String> environment) {
        replace(oomScore, "0", OOM_SCORE);
        if (group.unit().isService() && pid.equals(environment.get("SYSTEMD_EXEC_PID"))) {
            raise(group.unit());
        } else if (!group.isTop() && group.get("cgroup.procs").equals(pid)) {
            raise(group);
        }
    }

    private static void raise(ControlGroup own) {
        replace(own.folder().resolve(own.cpuWeightFile()), Long.toString(own.usualCpuWeight()),
                WEIGHT_FACTOR * own.usualCpuWeight());
        replace(own.folder().resolve("io.weight"), "default " + USUAL_IO_WEIGHT, WEIGHT_FACTOR * USUAL_IO_WEIGHT);
        replace(own.folder().resolve("memory.min"), "0", MEMORY);
    }

    /** Any other value than the kernel's default is the operator's choice. */
    private static void replace(Path file, String usual, Object wanted) {
        try {
            if (ControlGroup.read(file).equals(usual)) {
                Files.writeString(file, wanted.toString(), StandardOpenOption.TRUNCATE_EXISTING);
            }
        } catch (IOException e) {
            // The node works without it, and the doctor names it.
        }
    }

    /** What the process lacks. */
    List<Finding> findings() {
        List<Finding> found = new ArrayList<>();
        if (!ControlGroup.read(oomScore).startsWith("-")) {
            found.add(new Finding(SUBJECT, "without free memory the kernel may kill the node before its tasks",
                    "as root with CAP_SYS_RESOURCE: choom -n " + OOM_SCORE + " -p " + pid));
        }
        if (group.unified() && !ControlGroup.read(group.top().resolve("cgroup.controllers")).contains("cpu")) {
            found.add(new Finding(SUBJECT, "this machine's control groups have no CPU controller",
                    "let its host delegate the controllers cpu, memory and io"));
            return found;
        }
        if (group.unit().number(group.cpuWeightFile()) <= group.usualCpuWeight()) {
            found.add(new Finding(SUBJECT, "the node has no more CPU weight than a task", setting("CPUWeight=1000")));
        }
        if (group.unified()) {
            memory().ifPresent(found::add);
            io().ifPresent(found::add);
        } else {
            found.add(new Finding(SUBJECT, "the protection of memory and I/O needs cgroup v2",
                    "boot with systemd.unified_cgroup_hierarchy=1"));
        }
        return found;
    }

    private Optional<Finding> memory() {
        if (group.unit().number("memory.min") == 0) {
            return Optional.of(new Finding(SUBJECT, "tasks can evict the node's code from the page cache",
                    setting("MemoryMin=256M")));
        }
        for (ControlGroup above = group.unit().parent(); !above.isTop(); above = above.parent()) {
            if (above.number("memory.min") == 0) {
                Path name = above.folder().getFileName();
                return Optional.of(new Finding(SUBJECT,
                        "the node's memory protection has no effect, because " + name + " has none",
                        "systemctl set-property " + name + " MemoryMin=256M"));
            }
        }
        return Optional.empty();
    }

    private Optional<Finding> io() {
        if (Math.max(group.unit().number("io.weight"), group.unit().number("io.bfq.weight")) <= USUAL_IO_WEIGHT) {
            return Optional
                    .of(new Finding(SUBJECT, "the node has no more I/O weight than a task", setting("IOWeight=1000")));
        }
        boolean bfq = Stream.ofNullable(root.resolve("sys/block").toFile().listFiles()).flatMap(Stream::of)
                .anyMatch(disk -> ControlGroup.read(disk.toPath().resolve("queue/scheduler")).contains("[bfq]"));
        if (bfq || ControlGroup.read(group.top().resolve("io.cost.qos")).contains("enable=1")) {
            return Optional.empty();
        }
        return Optional
                .of(new Finding(SUBJECT, "the node's I/O weight has no effect, because no disk uses BFQ or io.cost",
                        "echo bfq >/sys/block/DISK/queue/scheduler"));
    }

    private String setting(String property) {
        return group.unit().isService()
                ? "systemctl set-property " + group.unit().folder().getFileName() + " " + property
                : "run it as osmia.service, which has " + property;
    }
}
