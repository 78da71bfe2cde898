package io.osmia.agent.internal.task;

import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.hosting.NodeNetworks;
import io.osmia.api.executor.EngineSocket;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.ContainerStatus;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Notices that the processes of a container are gone, without its engine (rule 6.14.12). Not thread-safe. */
public final class ProcessWatch {

    public static final Duration PERIOD = Duration.ofSeconds(1);

    /** Rounds without the engine after which a task ends: as long as a silent node has. An engine that returns knows the exit code. */
    static final int PATIENCE = 15;

    private static final Pattern CONTAINER_ID = Pattern.compile("[0-9a-f]{64}");

    private static final class Watched {

        final Path process;

        /** Whether a missing process proves an end. The engine may be on another machine, or in another namespace of processes. */
        final boolean visible;

        int roundsMissing;
        int roundsWithoutEngine;

        Watched(Path process, boolean visible) {
            this.process = process;
            this.visible = visible;
        }
    }

    private final Path proc;
    private final RunnerContext context;
    private final Map<String, TaskRunner> runners;
    private final Runnable engineLost;
    private final Map<String, Watched> watched = new HashMap<>();

    ProcessWatch(Path proc, RunnerContext context, Map<String, TaskRunner> runners, Runnable engineLost) {
        this.proc = proc;
        this.context = context;
        this.runners = runners;
        this.engineLost = engineLost;
    }

    public void round() {
        watched.keySet().retainAll(runners.keySet());
        Map<TaskRunner, Watched> missing = new HashMap<>();
        for (TaskRunner runner : runners.values()) {
            if (runner.status().getState() == TaskState.RUNNING) {
                Watched one = watched.computeIfAbsent(runner.id(), _ -> watch(runner));
                // A working engine reports an end before the second round.
                if (one.visible && Files.notExists(one.process) && ++one.roundsMissing > 1) {
                    missing.put(runner, one);
                }
            }
        }
        if (!missing.isEmpty()) {
            Map<String, Path> processes = processesByContainer();
            missing.forEach((runner, one) -> decide(runner, one, processes));
        }
    }

    private Watched watch(TaskRunner runner) {
        ContainerStatus container = runner.status().getContainer();
        Path process = proc.resolve(Integer.toString(container.getPid()));
        if (runner.task().getServiceId().isEmpty() || !CONTAINER_ID.matcher(container.getContainerId()).matches()) {
            return new Watched(process, false);
        }
        if (containers(process).contains(container.getContainerId())) {
            return new Watched(process, true);
        }
        if (context.journal().hasRebootedSince(Times.of(runner.status().getTimestamp()))) {
            // Another process may have its number now.
            return new Watched(proc.resolve("0"), true);
        }
        // The node connects a container to a network only if both are on one machine.
        return new Watched(process, container.getPid() > 0 && NodeNetworks.needed(runner.task()));
    }

    private void decide(TaskRunner runner, Watched one, Map<String, Path> processes) {
        // After 'docker restart' the container has other processes.
        Path other = processes.get(runner.status().getContainer().getContainerId());
        Optional<ExecutorRegistry.Offer> engine = engine(runner);
        runner.withdraw(Withdrawal.GONE, other == null && engine.isPresent());
        if (other != null) {
            watched.put(runner.id(), new Watched(other, true));
        } else if (engine.filter(offer -> !offer.description().available()).isEmpty()) {
            one.roundsWithoutEngine = 0;
        } else if (++one.roundsWithoutEngine == 1) {
            engineLost.run();
        } else if (one.roundsWithoutEngine == PATIENCE && !runner.task().hasJobIteration()) {
            // A job may have succeeded, and must not run twice then.
            runner.endWithEngine();
        }
    }

    /** The task's executor, if its engine is on this machine. */
    private Optional<ExecutorRegistry.Offer> engine(TaskRunner runner) {
        return runner.handle().flatMap(context.executors()::forHandle)
                .filter(offer -> offer.executor() instanceof EngineSocket socket && socket.engineSocket().isPresent());
    }

    private Map<String, Path> processesByContainer() {
        Map<String, Path> found = new HashMap<>();
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(proc, "[0-9]*")) {
            processes.forEach(process -> containers(process).forEach(id -> found.putIfAbsent(id, process)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    /** Engines name the control group of a container after its id. */
    private static List<String> containers(Path process) {
        try {
            return CONTAINER_ID.matcher(Files.readString(process.resolve("cgroup"), StandardCharsets.ISO_8859_1))
                    .results()
                    .map(MatchResult::group).toList();
        } catch (IOException ended) {
            return List.of();
        }
    }
}
