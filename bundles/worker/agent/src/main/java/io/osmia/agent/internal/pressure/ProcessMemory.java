package io.osmia.agent.internal.pressure;

import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The memory of the machine's processes that the kernel cannot drop. The engines' statistics are not used: they can take seconds, and
 * are 0 on a machine without the memory controller.
 */
final class ProcessMemory {
    private static final Pattern STATUS = Pattern.compile("(?sm)^PPid:\\s*(\\d+).*^RssAnon:\\s*(\\d+) kB");

    private static final Pattern CONTAINER_ID = Pattern.compile("[0-9a-f]{64}");

    private final Path proc;
    private final Map<Long, Long> bytes = new HashMap<>();
    private final Map<Long, List<Long>> children = new HashMap<>();

    ProcessMemory(Path proc) {
        this.proc = proc;
    }

    private void readAll() {
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(proc, "[0-9]*")) {
            processes.forEach(this::read);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void read(Path process) {
        try {
            Matcher status = STATUS.matcher(Files.readString(process.resolve("status"), StandardCharsets.ISO_8859_1));
            if (status.find()) {
                long pid = Long.parseLong(String.valueOf(process.getFileName()));
                children.computeIfAbsent(Long.parseLong(status.group(1)), _ -> new ArrayList<>()).add(pid);
                bytes.put(pid, Long.parseLong(status.group(2)) * 1024);
            }
        } catch (IOException ended) {
            // It uses no memory any more.
        }
    }

    /** The bytes of a task. Only its control group knows its shared memory, and counts the common pages of forks once. */
    long of(Task task) {
        int pid = task.getStatus().getContainer().getPid();
        return ControlGroup.of(proc, Integer.toString(pid)).stream().filter(group -> isGroupOf(task, group.name()))
                .limit(1).flatMapToLong(group -> group.held().stream()).findFirst().orElseGet(() -> ofTree(pid));
    }

    /** A task without a group of its own is in that of the node or the engine. */
    private static boolean isGroupOf(Task task, String name) {
        String container = task.getStatus().getContainer().getContainerId();
        return name.equals(task.getId()) || (CONTAINER_ID.matcher(container).matches() && name.contains(container));
    }

    /** The bytes of a process and its descendants; 0 for an unknown one. */
    private long ofTree(long root) {
        if (bytes.isEmpty()) {
            readAll();
        }
        long sum = 0;
        Set<Long> seen = new HashSet<>();
        Deque<Long> open = new ArrayDeque<>(List.of(root));
        while (open.poll() instanceof Long pid) {
            if (bytes.get(pid) instanceof Long own && seen.add(pid)) {
                sum += own;
                open.addAll(children.getOrDefault(pid, List.of()));
            }
        }
        return sum;
    }
}
