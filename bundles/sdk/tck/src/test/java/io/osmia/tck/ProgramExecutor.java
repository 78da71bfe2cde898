package io.osmia.tck;

import io.osmia.api.executor.ExecutorDescription;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Recovery;
import io.osmia.api.executor.SimpleExecutor;
import io.osmia.api.executor.TaskExit;
import io.osmia.api.executor.TaskHandle;
import io.osmia.api.executor.TaskOutput;
import io.osmia.api.executor.Workload;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs real programs, and does only what {@link SimpleExecutor} asks of a subclass: it has no locks, checks no ids and keeps no times. */
final class ProgramExecutor extends SimpleExecutor implements TaskOutput {

    private static final List<String> STREAMS = List.of(".out", ".err");
    private static final Duration MOMENT = Duration.ofMillis(30);

    /** Outlives the executors. */
    static final class Backend {

        final Map<String, Started> programs = new ConcurrentHashMap<>();
        volatile boolean away;
    }

    record Started(Process process, String stopSignal) {}

    private final Backend backend;
    private final Path folder;

    ProgramExecutor(Backend backend, Path folder) {
        super(description().build(), folder);
        this.backend = backend;
        this.folder = folder;
    }

    private static ExecutorDescription.Builder description() {
        return ExecutorDescription.builder("program", "1.0.0")
                .honours("command", "args", "env", "stop_signal", "stop_grace_period");
    }

    @Override
    public ExecutorDescription describe() {
        return backend.away ? description().unavailable("the backend is away").build() : super.describe();
    }

    @Override
    protected void start(ExecutorTask task) throws ExecutorException, InterruptedException {
        if (backend.programs.containsKey(task.id())) {
            return;
        }
        Workload workload = task.workload();
        if (!workload.command().getFirst().equals("sh")) {
            throw ExecutorException.permanent("there is no program " + workload.command().getFirst());
        }
        try {
            // In a file, because Java encodes arguments by the locale.
            Path script = Files.writeString(folder.resolve(task.id() + ".sh"),
                    Stream.of(workload.env(), workload.command(), workload.args()).flatMap(List::stream)
                            .map(word -> "'" + word.replace("'", "'\\''") + "'")
                            .collect(Collectors.joining(" ", "exec env ", "\n")));
            Process process = new ProcessBuilder("setsid", "sh", script.toString())
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve(task.id() + ".out").toFile()))
                    .redirectError(folder.resolve(task.id() + ".err").toFile()).start();
            backend.programs.put(task.id(),
                    new Started(process, workload.stopSignal().isEmpty() ? "TERM" : workload.stopSignal()));
            // Most programs of the kit end at once; each would cost the second until the next call of exit.
            process.waitFor(MOMENT);
        } catch (IOException e) {
            throw ExecutorException.temporary(e.toString());
        }
    }

    @Override
    protected Optional<TaskExit> exit(String taskId) {
        Process process = backend.programs.get(taskId).process();
        return process.isAlive() ? Optional.empty() : Optional.of(TaskExit.of(process.exitValue()));
    }

    @Override
    protected void stop(String taskId, Duration grace) throws ExecutorException, InterruptedException {
        Started started = backend.programs.get(taskId);
        if (started == null || !started.process().isAlive()) {
            return;
        }
        Process process = started.process();
        if (grace.isPositive()) {
            kill(started.stopSignal().replaceFirst("^SIG", ""), process.pid());
            process.waitFor(grace);
        }
        process.destroyForcibly().waitFor();
        kill("KILL", -process.pid());
    }

    private static void kill(String signal, long pid) throws ExecutorException, InterruptedException {
        try {
            new ProcessBuilder("sh", "-c", "kill -s \"$0\" -- \"$1\"", signal, Long.toString(pid)).start().waitFor();
        } catch (IOException e) {
            throw ExecutorException.temporary(e.toString());
        }
    }

    @Override
    protected void removeTraces(String taskId) throws ExecutorException {
        try {
            for (String suffix : List.of(".sh", ".out", ".err")) {
                Files.deleteIfExists(folder.resolve(taskId + suffix));
            }
        } catch (IOException e) {
            throw ExecutorException.temporary(e.toString());
        }
        backend.programs.remove(taskId);
    }

    @Override
    public void read(TaskHandle handle, OutputRequest request, Sink sink)
            throws ExecutorException, InterruptedException {
        if (!request.since().equals(Instant.EPOCH) || !request.until().equals(Instant.MAX)) {
            throw ExecutorException.permanent("lines have no times");
        }
        int[] next = firstLines(handle, request);
        while (true) {
            boolean ended = hasEnded(handle);
            for (int stream = request.stdout() ? 0 : 1; stream < (request.stderr() ? 2 : 1); stream++) {
                List<String> lines = lines(handle, stream, ended);
                while (next[stream] < lines.size()) {
                    byte[] data = lines.get(next[stream]++).getBytes(StandardCharsets.ISO_8859_1);
                    if (!sink.line(new OutputLine(stream == 1, data, Instant.EPOCH, next[0] + " " + next[1]))) {
                        return;
                    }
                }
            }
            if (ended || !request.follow()) {
                return;
            }
            Deadline.pass(MOMENT);
        }
    }

    private int[] firstLines(TaskHandle handle, OutputRequest request) throws ExecutorException {
        if (!request.after().isEmpty()) {
            return Arrays.stream(request.after().split(" ")).mapToInt(Integer::parseInt).toArray();
        }
        int[] first = new int[2];
        for (int stream = 0; stream < 2 && request.tail() >= 0; stream++) {
            first[stream] = Math.max(0, lines(handle, stream, true).size() - request.tail());
        }
        return first;
    }

    private boolean hasEnded(TaskHandle handle) throws ExecutorException {
        return switch (recover(handle)) {
            case Recovery.Gone _ -> throw ExecutorException.permanent("there is no task " + handle.taskId());
            case Recovery.Unknown(String why) -> throw ExecutorException.temporary(why);
            case Recovery state -> state instanceof Recovery.Exited;
        };
    }

    private List<String> lines(TaskHandle handle, int stream, boolean ended) throws ExecutorException {
        try {
            String text =
                    Files.readString(folder.resolve(handle.taskId() + STREAMS.get(stream)),
                            StandardCharsets.ISO_8859_1);
            return (ended ? text : text.substring(0, text.lastIndexOf('\n') + 1)).lines().toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw ExecutorException.temporary(e.toString());
        }
    }
}
