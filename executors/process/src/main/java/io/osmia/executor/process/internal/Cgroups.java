package io.osmia.executor.process.internal;

import io.osmia.api.ResourceAmounts;
import io.osmia.api.executor.ExecutorException;
import io.osmia.executor.shared.GroupMemory;
import io.osmia.executor.shared.Pause;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Control groups of tasks. They enforce limits and provide an exact list of a task's processes. Uses cgroup version 2
 * where its controllers are available, otherwise version 1; has no effect where this user may not create groups.
 *
 * <p>If the node is a systemd service, the groups are in its {@link TaskScope}: below the unit, tasks would have the unit's weight
 * against the engine. They are below the unit if that has a limit or no raised weight, or if the node is not root. That requires
 * systemd 254, which puts the node itself into a subgroup: in version 2, a group that has subgroups with limits must not contain
 * processes. Without both, the groups are at the root of the hierarchy.
 *
 * <p>A task has the group {@code osmia/TASK_ID} in every hierarchy with one of its limits, and in a single one if it
 * has no limits, because creating and entering a group is among the most expensive parts of a start.
 */
final class Cgroups {

    private static final Logger LOG = LoggerFactory.getLogger(Cgroups.class);

    private static final long PERIOD_MICROS = 100_000;
    private static final int ROUNDS = 500;

    /**
     * Minimum for memory limits, in bytes: with less the kernel would kill the shell that starts the task, without any
     * message.
     */
    private static final long LEAST_MEMORY = 4 << 20;

    /** The number of processes that were killed because of the memory limit; the same format in both versions. */
    private static final Pattern OOM_KILLS = Pattern.compile("oom_kill ([0-9]+)");

    private final Path machine;
    /** The parent of new groups: the group of the unit, or the root of the hierarchies, which an open scope replaces. */
    private final Path root;

    /** The group of the unit if the node is in a subgroup of it; otherwise the root of the hierarchies. */
    private final Path ofUnit;

    private final @Nullable TaskScope scope;
    private final boolean unified;
    /** The folders for task groups: one for each controller in version 1, a single one in version 2. */
    private final List<String> usable;

    private Cgroups(Path machine, Path root, Path ofUnit, @Nullable TaskScope scope, boolean unified,
            List<String> usable) {
        this.machine = machine;
        this.root = root;
        this.ofUnit = ofUnit;
        this.scope = scope;
        this.unified = unified;
        this.usable = usable;
    }

    /**
     * Determines what this machine, user and systemd unit allow, and creates the parent groups.
     *
     * @param machine where the hierarchies are mounted
     * @param unit the systemd service that this node runs as
     * @param units null where the node cannot create a scope
     */
    static Cgroups detect(Path machine, Optional<ServiceUnit> unit, @Nullable TransientUnits units) {
        List<String> usable = new ArrayList<>();
        boolean unified = Files.exists(machine.resolve("cgroup.controllers"));
        Path ofUnit = unit.filter(ServiceUnit::inside)
                .map(service -> machine.resolve(service.group().substring(1)))
                .filter(group -> unified && Files.isDirectory(group))
                .orElse(machine);
        boolean outside = NodeProtection.excludesTasks(ofUnit) && makeUnified(machine);
        Path root = outside ? machine : ofUnit;
        if (unified) {
            if (outside || makeUnified(root)) {
                usable.add("");
            }
        } else {
            for (String controller : List.of("memory", "cpu", "pids")) {
                if (make(root.resolve(controller).resolve("osmia"), "cgroup.procs")) {
                    usable.add(controller);
                }
            }
        }
        if (!root.equals(machine)) {
            NodeProtection.keepWithin(ofUnit, machine);
        }
        TaskScope scope = units != null && usable.contains("") ? new TaskScope(machine, units) : null;
        return new Cgroups(machine, root, ofUnit, scope, unified, List.copyOf(usable));
    }

    /** Lets the groups of tasks below this one have limits. Returns whether that is possible. */
    static boolean makeUnified(Path root) {
        try {
            String controllers = Files.readString(root.resolve("cgroup.controllers"));
            for (String controller : List.of("memory", "cpu", "pids")) {
                if (!controllers.contains(controller)) {
                    return false;
                }
            }
            if (!make(root.resolve("osmia"), "cgroup.procs")) {
                return false;
            }
            Files.writeString(root.resolve("cgroup.subtree_control"), "+memory +cpu +pids");
            Files.writeString(root.resolve("osmia/cgroup.subtree_control"), "+memory +cpu +pids");
            return true;
        } catch (IOException e) {
            return false; // the group is not writable for this user: limits are refused with that reason
        }
    }

    private static boolean make(Path group, String file) {
        try {
            Files.createDirectories(group);
            return Files.isWritable(group.resolve(file));
        } catch (IOException e) {
            return false;
        }
    }

    /** Throws when the limits cannot be enforced here. */
    void check(ResourceAmounts limits, long pids) throws ExecutorException {
        if (limits.memoryBytes() > 0 && limits.memoryBytes() < LEAST_MEMORY) {
            throw ProcessSpec.refused("a memory limit of " + limits.memoryBytes()
                    + " bytes is less than any program needs; give at least " + LEAST_MEMORY);
        }
        need(limits.memoryBytes() > 0, "memory", "memory limit");
        need(limits.nanoCpus() > 0, "cpu", "CPU limit");
        need(pids > 0, "pids", "limit of processes");
    }

    private void need(boolean wanted, String controller, String what) throws ExecutorException {
        if (wanted && !usable.contains(unified ? "" : controller)) {
            throw new ExecutorException(
                    "osmia/host: a " + what + " needs the control group '" + controller
                            + "', which this node may not use; run the node as root or leave the limit out",
                    false);
        }
    }

    /** Whether tasks can have control groups. */
    boolean usable() {
        return !usable.isEmpty();
    }

    /** The cgroup.procs files of the task's groups. */
    List<Path> procs(String taskId) {
        return groups(taskId).stream()
                .map(group -> group.resolve("cgroup.procs"))
                .toList();
    }

    /** Converts a processor limit to the processor time in each period of 100 ms. */
    static long quotaMicros(long nanoCpus) {
        return Math.max(1000, nanoCpus / 1_000_000 * PERIOD_MICROS / 1000);
    }

    /**
     * Creates the task's groups with its limits. Returns their cgroup.procs files; the process has to write itself into
     * them.
     */
    List<Path> create(String taskId, ResourceAmounts limits, long pids) throws IOException {
        List<Path> procs = new ArrayList<>();
        for (String controller : needed(limits, pids)) {
            Path group = existing(controller, taskId).orElseGet(() -> below(rootOfNewGroups(), controller, taskId));
            if (!Files.isDirectory(group)) {
                Files.createDirectories(group);
            }
            procs.add(group.resolve("cgroup.procs"));
        }
        limit(taskId, limits, pids);
        return procs;
    }

    /** A task below the unit loses its limits when the unit withdraws the controllers at a stop, as systemd 258 requires. */
    void restoreLimits(String taskId, ResourceAmounts limits, long pids) {
        if (!ofUnit.equals(machine) && Files.isDirectory(below(ofUnit, "", taskId)) && makeUnified(ofUnit)) {
            NodeProtection.keepWithin(ofUnit, machine);
            try {
                limit(taskId, limits, pids);
            } catch (IOException e) {
                LOG.warn("task {}: cannot restore its resource limits, so it may run without them: {}",
                        taskId, e.toString());
            }
        }
    }

    private void limit(String taskId, ResourceAmounts limits, long pids) throws IOException {
        if (limits.memoryBytes() > 0) {
            write(taskId, "memory", unified ? "memory.max" : "memory.limit_in_bytes", limits.memoryBytes() + "");
            if (unified) {
                write(taskId, "memory", "memory.swap.max", "0");
            }
        }
        if (limits.nanoCpus() > 0) {
            long quota = quotaMicros(limits.nanoCpus());
            if (unified) {
                write(taskId, "cpu", "cpu.max", quota + " " + PERIOD_MICROS);
            } else {
                write(taskId, "cpu", "cpu.cfs_period_us", PERIOD_MICROS + "");
                write(taskId, "cpu", "cpu.cfs_quota_us", quota + "");
            }
        }
        if (pids > 0) {
            write(taskId, "pids", "pids.max", pids + "");
        }
    }

    private List<String> needed(ResourceAmounts limits, long pids) {
        if (unified || usable.isEmpty()) {
            return usable;
        }
        List<String> needed = new ArrayList<>();
        if (limits.memoryBytes() > 0) {
            needed.add("memory");
        }
        if (limits.nanoCpus() > 0) {
            needed.add("cpu");
        }
        if (pids > 0 || needed.isEmpty()) {
            needed.add(usable.contains("pids") ? "pids" : usable.getFirst());
        }
        return needed;
    }

    private void write(String taskId, String controller, String file, String value) throws IOException {
        Path path = group(unified ? "" : controller, taskId).resolve(file);
        if (Files.exists(path)) {
            Files.writeString(path, value);
        } else if (!file.equals("memory.swap.max")) {
            throw new IOException(path + " does not exist");
        }
    }

    /** Whether the task has a group, and therefore an exact list of its processes. */
    boolean has(String taskId) {
        return !groups(taskId).isEmpty();
    }

    /** All processes in the task's groups, and in subgroups that the task has created; lowest process id first. */
    Set<Long> members(String taskId) throws IOException {
        Set<Long> pids = new TreeSet<>();
        for (Path group : groups(taskId)) {
            addMembers(group, pids);
        }
        // The kernel shows processes of another pid namespace as 0.
        pids.remove(0L);
        return pids;
    }

    private static void addMembers(Path group, Set<Long> pids) throws IOException {
        try {
            String procs = Files.readString(group.resolve("cgroup.procs"), StandardCharsets.US_ASCII);
            procs.lines().map(Long::valueOf).forEach(pids::add);
            for (Path inner : inner(group)) {
                addMembers(inner, pids);
            }
        } catch (NoSuchFileException e) {
            // The group was just removed, so it had no processes.
        }
    }

    private static List<Path> inner(Path group) throws IOException {
        // A folder without subfolders has two links. This saves a look at each of the group's many files.
        if (Files.getAttribute(group, "unix:nlink").equals(2)) {
            return List.of();
        }
        List<Path> inner = new ArrayList<>();
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(group, Files::isDirectory)) {
            folders.forEach(inner::add);
        }
        return inner;
    }

    /** The task's memory in bytes; empty if none of its groups counts that. */
    OptionalLong memory(String taskId) {
        return GroupMemory.withoutCache(group(unified ? "" : "memory", taskId));
    }

    /** The task's memory limit, in bytes; 0 when it has none. */
    long memoryLimit(String taskId) {
        Path group = group(unified ? "" : "memory", taskId);
        try {
            String limit = Files.readString(group.resolve(unified ? "memory.max" : "memory.limit_in_bytes")).strip();
            // "No limit" is a huge number in version 1, and a word in version 2.
            return limit.matches("[0-9]{1,15}") ? Long.parseLong(limit) : 0;
        } catch (IOException e) {
            return 0;
        }
    }

    /** Whether the kernel killed a process of the task because of its memory limit. */
    boolean ranOutOfMemory(String taskId) throws IOException {
        Path group = group(unified ? "" : "memory", taskId);
        try {
            Matcher kills = OOM_KILLS.matcher(
                    Files.readString(group.resolve(unified ? "memory.events" : "memory.oom_control")));
            return kills.find() && !kills.group(1).equals("0");
        } catch (ClosedByInterruptException e) {
            throw e;
        } catch (IOException e) {
            return false; // the task had no group
        }
    }

    /**
     * Removes the task's groups. They must have no processes left; a zombie that was not reaped yet also blocks the
     * removal.
     */
    void remove(String taskId) throws IOException, InterruptedException {
        for (Path group : groups(taskId)) {
            for (int round = 0; !deleted(group, round == ROUNDS); round++) {
                Pause.sleep(Duration.ofMillis(10));
            }
        }
    }

    /** Tries to delete the group. A killed process keeps its group busy for some milliseconds. */
    private static boolean deleted(Path group, boolean last) throws IOException {
        try {
            delete(group);
            return true;
        } catch (IOException e) {
            if (last) {
                throw e;
            }
            return false;
        }
    }

    /** Deletes the group with its subgroups, which a task that runs as root may have created. */
    private static void delete(Path group) throws IOException {
        if (!Files.exists(group)) {
            return;
        }
        for (Path each : inner(group)) {
            delete(each);
        }
        Files.deleteIfExists(group);
    }

    /** The existing groups of the task. */
    List<Path> groups(String taskId) {
        return usable.stream().flatMap(controller -> existing(controller, taskId).stream()).toList();
    }

    private Path group(String controller, String taskId) {
        return existing(controller, taskId).orElse(below(root, controller, taskId));
    }

    /** A task keeps its group when the node is upgraded or gets a unit, or when the unit changes. */
    private Optional<Path> existing(String controller, String taskId) {
        return Stream.of(scope == null ? root : scope.group(), machine, ofUnit).distinct()
                .map(parent -> below(parent, controller, taskId))
                .filter(Files::isDirectory)
                .findFirst();
    }

    private static Path below(Path parent, String controller, String taskId) {
        return parent.resolve(controller).resolve("osmia").resolve(taskId);
    }

    private Path rootOfNewGroups() {
        return scope != null && root.equals(machine) && scope.open() ? scope.group() : root;
    }

    /** The command to put before a supervisor, which moves it out of the node's unit; empty without a scope. */
    List<String> supervisorPrefix() {
        return scope != null && scope.open() ? scope.supervisorPrefix() : List.of();
    }

    /** The name of a task's group for runc, relative to the root of the hierarchy. */
    String path(String taskId) {
        return "/" + machine.relativize(below(rootOfNewGroups(), "", taskId));
    }

    /** Leaves all groups and their processes as they are. */
    void close() {
        if (scope != null) {
            scope.close();
        }
    }
}
