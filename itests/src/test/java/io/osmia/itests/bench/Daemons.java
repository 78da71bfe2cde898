package io.osmia.itests.bench;

import io.osmia.itests.network.Hosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The nodes and engines on test hosts. Only {@link #proportionalMegabytes} includes the shims of containers. */
final class Daemons {

    private static final Set<String> PROGRAMS = Set.of("java", "dockerd", "containerd", "podman");

    private final Hosts hosts;
    private final List<ProcessHandle> processes = new ArrayList<>();

    Daemons(Hosts hosts) throws IOException, InterruptedException {
        this.hosts = hosts;
        for (int host = 1; host < hosts.client(); host++) {
            hosts.sh(host, "pgrep --ns $$ --nslist net --exact '" + String.join("|", PROGRAMS) + "'").lines()
                    .forEach(pid -> ProcessHandle.of(Long.parseLong(pid)).ifPresent(processes::add));
        }
    }

    /** The proportional set size of all processes on the hosts, except those that run this program. */
    double proportionalMegabytes(String programOfTasks) throws IOException, InterruptedException {
        Set<ProcessHandle> all = new HashSet<>();
        for (int host = 1; host < hosts.client(); host++) {
            hosts.sh(host, "pgrep --ns $$ --nslist net").lines()
                    .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                    .flatMap(process -> Stream.concat(Stream.of(process), process.descendants())).forEach(all::add);
        }
        double sum = 0;
        for (ProcessHandle process : all) {
            try {
                sum += name(folder(process)).equals(programOfTasks) ? 0 : Figures.proportionalMegabytes(process);
            } catch (IOException e) {
                // The process has ended.
            }
        }
        return sum;
    }

    double residentMegabytes() throws IOException {
        double sum = 0;
        for (ProcessHandle process : processes) {
            sum += Figures.residentMegabytes(process);
        }
        return sum;
    }

    /** Without the pages of files, which the kernel can drop. */
    double privateMegabytes() throws IOException {
        double sum = 0;
        for (ProcessHandle process : processes) {
            sum += Figures.privateMegabytes(process);
        }
        return sum;
    }

    /** Processor time by program, including the programs that it has run. */
    Map<String, Double> seconds() throws IOException {
        Map<String, Double> seconds = new TreeMap<>();
        for (ProcessHandle process : processes) {
            String name = name(folder(process));
            seconds.merge(name, Figures.processorSeconds(process), Double::sum);
            seconds.merge(name + "'s children", Figures.childrenSeconds(process), Double::sum);
        }
        return seconds;
    }

    /** Processor time of the nodes' living threads, by their names without numbers. */
    Map<String, Double> threadSeconds() throws IOException {
        Map<String, Double> seconds = new TreeMap<>();
        for (ProcessHandle process : processes) {
            if (name(folder(process)).equals("java")) {
                try (Stream<Path> threads = Files.list(folder(process).resolve("task"))) {
                    threads.forEach(thread -> add(thread, seconds));
                }
            }
        }
        return seconds;
    }

    private static void add(Path thread, Map<String, Double> seconds) {
        try {
            long nanos = Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", 2)[0]);
            seconds.merge("thread " + name(thread).replaceAll("(?<=^executor)-.*|-[-\\d]*$", ""), nanos / 1e9,
                    Double::sum);
        } catch (IOException e) {
            // The thread has ended.
        }
    }

    private static Path folder(ProcessHandle process) {
        return Path.of("/proc", Long.toString(process.pid()));
    }

    private static String name(Path folder) throws IOException {
        return Files.readString(folder.resolve("comm")).strip();
    }
}
