package io.osmia.executor.process.internal;

import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskExec.ExecRequest;
import io.osmia.api.executor.TaskExec.Session;
import io.osmia.api.program.Program;
import io.osmia.api.program.ProgramResult;
import io.osmia.executor.process.internal.TaskFiles.Run;
import io.osmia.executor.shared.SignalNumbers;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Additional programs for running tasks. They have the same environment as the task: the namespaces of an isolated
 * task, or user, variables, directory and control group of a plain one. They are child processes of this JVM, and end
 * with it and with the task.
 */
final class Execs implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Execs.class);

    /** How much of a program's output is kept, in bytes. */
    private static final int KEPT_OUTPUT = 1024;

    /** A script that drops the node's protection, enters the groups and the directory, then executes the program. */
    private static final String ENTER = """
            n=$1
            shift
            while [ "$n" -gt 0 ]; do
                echo 0 >"$1" || exit 126
                n=$((n - 1))
                shift
            done
            cd -- "$1" || exit 126
            shift
            exec "$@\"""";

    private final ProcessParts host;
    /** Health checks, which end with the executor. A session lasts until the node closes it. */
    private final Set<Process> running = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    Execs(ProcessParts host) {
        this.host = host;
    }

    Session exec(String taskId, Run run, ExecRequest request)
            throws ExecutorException, IOException, InterruptedException {
        if (request.command().isEmpty() || request.command().getFirst().isEmpty()) {
            throw ProcessSpec.refused("no command");
        }
        if (request.tty()) {
            throw ProcessSpec.refused("a program in a process task cannot have a terminal; run it without one");
        }
        for (String entry : request.env()) {
            if (entry.indexOf('=') <= 0) {
                throw ProcessSpec.refused("environment entry '" + entry + "' is not NAME=value");
            }
        }
        Program program = program(taskId, run, request);
        return new ProcessSession(request.stdin() ? program.startInteractive() : program.start());
    }

    /**
     * Runs a program without input. Returns whether it ends with code 0 in time.
     *
     * @param output gets the start of its standard output and standard error
     */
    boolean succeeds(String taskId, Run run, List<String> command, Duration timeout, ByteArrayOutputStream output)
            throws ExecutorException, IOException, InterruptedException {
        ExecRequest request = new ExecRequest(command, List.of(), "", "", false, false, 0, 0);
        Program check =
                program(taskId, run, request).inputFrom(Supervisor.NO_INPUT).mergeErrors().truncateOutput(KEPT_OUTPUT);
        Process process = start(check);
        try {
            ProgramResult result = check.await(process, timeout);
            output.writeBytes(result.output().getBytes(StandardCharsets.UTF_8));
            return result.succeeded();
        } finally {
            if (process.isAlive()) {
                Isolation.end(process);
            }
        }
    }

    private Program program(String taskId, Run run, ExecRequest request)
            throws ExecutorException, IOException, InterruptedException {
        return host.isolation().covers(taskId)
                ? Supervisor.program(host.files(), isolated(taskId, request))
                : plain(taskId, run, request);
    }

    private Process start(Program program) throws IOException {
        Process process = program.start();
        running.add(process);
        process.onExit().thenRun(() -> running.remove(process));
        if (closed) {
            Isolation.end(process);
        }
        return process;
    }

    private List<String> isolated(String taskId, ExecRequest request) throws ExecutorException, InterruptedException {
        String user = "";
        if (!request.user().isEmpty()) {
            HostUsers.Ids ids = host.users().ids(request.user(), List.of());
            user = ids.uid() + ":" + ids.gid();
        }
        // The bundle of a task that an unprotected node has started sets no OOM score.
        List<String> words = entering(List.of(), ".");
        words.addAll(host.isolation().exec(taskId, request.env(), request.dir(), user, request.command()));
        return words;
    }

    private static List<String> entering(List<Path> procs, String dir) {
        List<Path> zeroed = NodeProtection.resetsBefore(procs);
        List<String> words = new ArrayList<>(List.of("sh", "-c", ENTER, "exec", Integer.toString(zeroed.size())));
        zeroed.forEach(file -> words.add(file.toString()));
        words.add(dir);
        return words;
    }

    private Program plain(String taskId, Run run, ExecRequest request)
            throws ExecutorException, IOException, InterruptedException {
        if (request.command().getFirst().contains("=")) {
            throw ProcessSpec.refused("command '" + request.command().getFirst() + "' has a '=' in its name");
        }
        Path proc = Path.of("/proc", Long.toString(run.process().pid()));
        Map<String, String> env = new LinkedHashMap<>();
        Environment.carriedBy(run.supervisor().pid()).forEach(entry -> put(env, entry));
        request.env().forEach(entry -> put(env, entry));
        String dir = request.dir().isEmpty()
                ? Files.readSymbolicLink(proc.resolve("cwd")).toString()
                : request.dir();
        Commands.check(new ProcessSpec(request.command(), env, dir, "", SignalNumbers.TERM, List.of()));
        List<String> words = entering(host.cgroups().procs(taskId), dir);
        words.addAll(request.user().isEmpty() ? asTheTask(proc) : host.users().become(request.user()));
        Environment environment = new Environment(env);
        words.addAll(environment.words());
        words.addAll(request.command());
        return Supervisor.program(host.files(), words).environment(environment.carriers());
    }

    private static void put(Map<String, String> env, String entry) {
        int equals = entry.indexOf('=');
        if (equals > 0) {
            env.put(entry.substring(0, equals), entry.substring(equals + 1));
        }
    }

    /**
     * The command to put before the program to change to the user of the task's process; empty when that is the node's
     * user.
     */
    private List<String> asTheTask(Path proc) throws IOException {
        Map<String, String> status = new LinkedHashMap<>();
        for (String line : Files.readAllLines(proc.resolve("status"), StandardCharsets.ISO_8859_1)) {
            int colon = line.indexOf(':');
            status.put(line.substring(0, Math.max(0, colon)), line.substring(colon + 1).strip());
        }
        String uid = status.getOrDefault("Uid", "0").split("\\s+")[0];
        if (!host.users().root() || uid.equals("0")) {
            return List.of();
        }
        String gid = status.getOrDefault("Gid", "0").split("\\s+")[0];
        String groups = status.getOrDefault("Groups", "").strip().replace(' ', ',');
        return List.of("setpriv", "--reuid=" + uid, "--regid=" + gid,
                groups.isEmpty() ? "--clear-groups" : "--groups=" + groups, "--");
    }

    @Override
    public void close() {
        closed = true;
        running.forEach(Isolation::end);
    }

    /**
     * A program that was started.
     *
     * @param process the child process of this JVM
     */
    private record ProcessSession(Process process) implements Session {

        @Override
        public OutputStream stdin() {
            return process.getOutputStream();
        }

        @Override
        public InputStream stdout() {
            return process.getInputStream();
        }

        @Override
        public InputStream stderr() {
            return process.getErrorStream();
        }

        @Override
        public void resize(int columns, int rows) {
            // The program has no terminal.
        }

        @Override
        public int await() throws InterruptedException {
            return process.waitFor();
        }

        @Override
        public void close() {
            Isolation.end(process);
            for (Closeable stream : List.<Closeable>of(process.getInputStream(), process.getErrorStream())) {
                try {
                    stream.close();
                } catch (IOException e) {
                    LOG.debug("a program's output: {}", e.toString()); // the reader has closed the stream
                }
            }
        }
    }
}
