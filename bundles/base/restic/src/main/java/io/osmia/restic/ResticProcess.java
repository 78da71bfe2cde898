package io.osmia.restic;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.osmia.api.program.Program;
import io.osmia.api.program.ProgramResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * The restic of this machine.
 *
 * @param variables the repository and its credentials
 * @param folder the working directory
 * @param timeLimit for each run
 * @param wrapper a command that executes its arguments; may be empty
 */
public record ResticProcess(Map<String, String> variables, Path folder, Duration timeLimit, List<String> wrapper)
        implements Restic {

    private static final Duration STOP = Duration.ofSeconds(3);

    /** Lets one run at a time create a repository: two at once damage it. Only the leader creates one. */
    private static final Lock CREATION = new ReentrantLock();

    public ResticProcess(Map<String, String> variables, Path folder, Duration timeLimit) {
        this(variables, folder, timeLimit, List.of());
    }

    /** Lets restic find other files at a path, in a mount namespace of its own. */
    public ResticProcess seeing(Path files, Path at) {
        return new ResticProcess(variables, folder, timeLimit,
                List.of("unshare", "--mount", "--propagation", "slave", "sh", "-c",
                        "mount --bind \"$1\" \"$2\" && shift 2 && exec \"$@\"", "sh", files.toString(), at.toString()));
    }

    /** Removes the locks of killed runs, or creates a missing repository if that is allowed. */
    public void prepare(boolean mayCreate) throws IOException, InterruptedException {
        String repository = variables.getOrDefault("RESTIC_REPOSITORY", "");
        if (repository.startsWith("/") && !Files.isDirectory(Path.of(repository))) {
            // Below a missing mount, restic would begin a new repository on the machine's own disk.
            throw new IOException("there is no folder " + repository + " for restic; mount or create it");
        }
        CREATION.lockInterruptibly();
        try {
            Exit exit = execute(List.of("unlock"));
            if (!exit.lacksRepository()) {
                exit.require("unlock");
            } else if (mayCreate) {
                run("init");
            } else {
                throw new IOException(
                        "restic's repository is missing; restore it, or create a new one with 'restic init': "
                                + Exit.reason(exit.errors()));
            }
        } finally {
            CREATION.unlock();
        }
    }

    /** For commands that read many folders of snapshots, which takes a request for each one without a cache. */
    public Exit executeCached(String... arguments) throws IOException, InterruptedException {
        Path cache = Files.createTempDirectory("osmia-restic");
        try {
            Map<String, String> cached = new HashMap<>(variables);
            cached.putIfAbsent("RESTIC_CACHE_DIR", cache.toString());
            return new ResticProcess(cached, folder, timeLimit, wrapper).execute(List.of(arguments));
        } finally {
            MoreFiles.deleteRecursively(cache, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    @Override
    public Exit execute(List<String> arguments) throws IOException, InterruptedException {
        Program restic = program(arguments);
        Process process = start(restic);
        try {
            ProgramResult result = restic.await(process, timeLimit);
            if (result.timedOut()) {
                String reason = Exit.reason(result.errors());
                throw new IOException("restic " + arguments.getFirst() + " did not finish within "
                        + timeLimit.toSeconds()
                        + " s; check the connection to its repository" + (reason.isEmpty() ? "" : ": " + reason));
            }
            return new Exit(result.code(), result.output(), result.errors());
        } finally {
            // After an interrupt, restic gets the time to remove its lock.
            process.destroy();
            CompletableFuture.delayedExecutor(STOP.toSeconds(), TimeUnit.SECONDS).execute(process::destroyForcibly);
        }
    }

    /** Passes the output to the reader as it comes, and without a time limit. The program is ended if the reader leaves some of it. */
    public <T> T read(ResticRepository.Reader<T> reader, String... arguments) throws IOException, InterruptedException {
        Program restic = program(List.of(arguments));
        Process process = restic.startInteractive();
        FutureTask<ProgramResult> end = new FutureTask<>(() -> restic.awaitErrors(process, Program.NO_TIME_LIMIT));
        Thread.ofVirtual().name("restic").start(end);
        try {
            T result = reader.read(process.getInputStream());
            if (process.getInputStream().read() < 0) {
                new Exit(end.get().code(), "", end.get().errors()).require(arguments[0]);
            }
            return result;
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } finally {
            Program.kill(process);
        }
    }

    private Program program(List<String> arguments) {
        // restic's cache has no bound, so it is used only where somebody has chosen a place for it.
        String cache = "--no-cache=" + !variables.containsKey("RESTIC_CACHE_DIR");
        return Program.of(Stream.of(wrapper, List.of("restic", cache), arguments).flatMap(List::stream).toList())
                .environment(variables).directory(folder).limitOutput(Integer.MAX_VALUE); // listings grow with the repository
    }

    private static Process start(Program restic) throws IOException {
        try {
            return restic.start();
        } catch (IOException e) {
            throw new IOException(e.getMessage() + "; install restic on this machine", e);
        }
    }

    @Override
    public String toString() {
        return "restic in " + folder; // never show the credentials
    }
}
