package io.osmia.restic;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/** Runs commands of restic on one repository, and judges their outcome. An interrupt ends the program. */
public interface Restic {

    /** How long a command waits for a locked repository. restic can do that by itself only since version 0.16. */
    Duration LOCK_WAIT = Duration.ofMinutes(10);

    record Exit(int code, String output, String errors) {

        private static final int INCOMPLETE_SNAPSHOT = 3;
        private static final int NO_REPOSITORY = 10;
        private static final int LONGEST_ERROR = 500;
        private static final Pattern MISSING = Pattern.compile(
                "(?i)unable to open config file: .*(no such file|does(n't| not) exist|not ?found|[ =]404\\b)");

        /** Whether a backup's only errors are files that a running task deleted before restic read them. */
        private boolean lacksOnlyDeletedFiles() {
            List<String> lines = errors.lines().map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("Warning: ")).toList();
            return code == INCOMPLETE_SNAPSHOT && !lines.isEmpty()
                    && lines.stream().allMatch(line -> line.endsWith("no such file or directory"));
        }

        /** Returns the output, or throws the end of the errors. */
        public String require(String command) throws IOException {
            if (code == 0 || lacksOnlyDeletedFiles()) {
                return output;
            }
            throw new IOException("restic " + command + " exited with code " + code + ": " + reason(errors));
        }

        static String reason(String errors) {
            // Removes the credentials from the repository's address.
            String line = errors.replaceAll("://\\S*@", "://").replaceAll("\\s+", " ").strip();
            return line.substring(Math.max(0, line.length() - LONGEST_ERROR));
        }

        /** Whether the repository does not exist. Before version 0.17, restic has no exit code for that, so the error text decides. */
        boolean lacksRepository() {
            return code == NO_REPOSITORY || MISSING.matcher(errors).find();
        }
    }

    /** Runs the program once. */
    Exit execute(List<String> arguments) throws IOException, InterruptedException;

    /** Returns the standard output. Waits while old snapshots are being deleted. */
    default String run(String... arguments) throws IOException, InterruptedException {
        long end = System.nanoTime() + LOCK_WAIT.toNanos();
        Exit exit = execute(List.of(arguments));
        while (exit.code() != 0 && exit.errors().contains("already locked") && System.nanoTime() - end < 0) {
            // The pause is random, because two runs that lock at the same moment both give up.
            Thread.sleep(ThreadLocalRandom.current().nextLong(1_000, 5_000));
            exit = execute(List.of(arguments));
        }
        return exit.require(arguments[0]);
    }

    /**
     * As {@link #run}, but fails when the repository stops answering. restic itself would try for many minutes.
     *
     * @param probe opens the repository after each pause, and gets three times as long for that
     */
    default String runWatched(Restic probe, Duration pause, String... arguments)
            throws IOException, InterruptedException {
        ExecutorService threads = Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("restic").factory());
        Future<String> work = threads.submit(() -> run(arguments));
        try {
            while (true) {
                try {
                    return work.get(pause.toMillis(), TimeUnit.MILLISECONDS);
                } catch (TimeoutException running) {
                    threads.submit(() -> probe.run("cat", "config")).get(3 * pause.toMillis(), TimeUnit.MILLISECONDS);
                }
            }
        } catch (ExecutionException e) {
            throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        } catch (TimeoutException e) {
            throw new IOException("restic's repository has stopped answering, or is locked; check the connection to it",
                    e);
        } finally {
            threads.shutdownNow();
        }
    }
}
