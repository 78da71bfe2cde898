package io.osmia.itests.bench;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A control group of 1 GiB for each test machine, with a subgroup for each daemon and container, as systemd makes them. */
final class MachineGroups implements AutoCloseable {

    static final int USUAL_WEIGHT = 100;

    private static final Path ROOT = Path.of("/sys/fs/cgroup");
    private static final boolean UNIFIED = Files.exists(ROOT.resolve("cgroup.controllers"));
    private static final String MEMORY = Long.toString(1L << 30);

    private final String top = "osmia-pressure-" + ProcessHandle.current().pid();

    /** Without it, an interrupted benchmark would leave the bad release running. */
    private final Thread atExit = new Thread(this::remove);

    MachineGroups(int machines) throws IOException {
        Runtime.getRuntime().addShutdownHook(atExit);
        for (int host = 1; host <= machines; host++) {
            Path machine = folder("memory", host, "");
            if (UNIFIED) {
                for (Path group : List.of(ROOT, ROOT.resolve(top), machine)) {
                    Files.writeString(group.resolve("cgroup.subtree_control"), "+cpu +memory +io");
                }
            }
            Files.writeString(machine.resolve(UNIFIED ? "memory.max" : "memory.limit_in_bytes"), MEMORY);
            Path swap = machine.resolve(UNIFIED ? "memory.swap.max" : "memory.swappiness");
            if (Files.exists(swap)) {
                Files.writeString(swap, "0");
            }
        }
        // Otherwise all machines together would get as much time as one busy thread outside.
        weigh(Files.createDirectories(ROOT.resolve(UNIFIED ? "" : "cpu").resolve(top)), 5 * USUAL_WEIGHT);
    }

    private static void weigh(Path group, int weight) throws IOException {
        Files.writeString(group.resolve(UNIFIED ? "cpu.weight" : "cpu.shares"),
                Integer.toString(UNIFIED ? weight : weight * 1024 / USUAL_WEIGHT));
    }

    /** Not every root may lower an OOM score, so all scores are raised until containerd's is 0. */
    static int raised(int oomScore) {
        return oomScore + 999;
    }

    /** The machine's group, relative to the root of a hierarchy. */
    String name(int host) {
        return top + "/n" + host;
    }

    private Path folder(String controller, int host, String daemon) throws IOException {
        return Files.createDirectories(ROOT.resolve(UNIFIED ? "" : controller).resolve(name(host)).resolve(daemon));
    }

    /** Makes the group of a daemon. Returns a script that moves the process {@code $pid} into it. */
    String entering(int host, String daemon, int weight, int oomScore) throws IOException {
        Path cpu = folder("cpu", host, daemon);
        weigh(cpu, weight);
        return "echo $pid >%s/cgroup.procs; echo $pid >%s/cgroup.procs; echo %d >/proc/$pid/oom_score_adj"
                .formatted(cpu, folder("memory", host, daemon), raised(oomScore));
    }

    @Override
    public void close() {
        remove();
        Runtime.getRuntime().removeShutdownHook(atExit);
    }

    /** The engines have made groups in all hierarchies. */
    private void remove() {
        Awaitility.await("the groups " + top + " are removed").atMost(Duration.ofMinutes(1)).ignoreExceptions()
                .untilAsserted(() -> {
                    for (Path hierarchy : UNIFIED ? List.of(ROOT) : subfolders(ROOT)) {
                        remove(hierarchy.resolve(top));
                        assertThat(hierarchy.resolve(top)).doesNotExist();
                    }
                });
    }

    private static void remove(Path group) throws IOException {
        if (Files.exists(group)) {
            for (Path inner : subfolders(group)) {
                remove(inner);
            }
            for (String pid : Files.readAllLines(group.resolve("cgroup.procs"))) {
                ProcessHandle.of(Long.parseLong(pid)).ifPresent(ProcessHandle::destroyForcibly);
            }
            var _ = group.toFile().delete(); // fails until the processes have ended
        }
    }

    private static List<Path> subfolders(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(Files::isDirectory).toList();
        }
    }
}
