package io.osmia.executor.process.internal;

import java.lang.ProcessBuilder.Redirect;
import io.osmia.api.program.Program;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.executor.shared.MountedFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Runs tasks in their own namespaces with conmon and runc. Whether a task is isolated is stored on disk when it is
 * prepared, so that a change of the setting does not affect existing tasks.
 *
 * @param files the folders of the tasks
 * @param mounted secrets and configs of the tasks
 * @param cgroups the control groups of the tasks
 * @param signals restores the default handling of signals
 * @param limitsSwap whether swap space can be limited
 * @param hidden folders of the machine that no task can see
 */
record Isolation(
        TaskFiles files,
        MountedFiles mounted,
        Cgroups cgroups,
        DefaultSignals signals,
        boolean limitsSwap,
        List<String> hidden) {

    static final String SCRIPT = "isolate.sh";

    private static final List<String> PLACES = List.of("/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin",
            "/sbin", "/bin", "/usr/libexec/podman", "/usr/lib/podman");

    private static final int LONGEST_MESSAGE = 1000;

    static Isolation of(
            TaskFiles files, MountedFiles mounted, Cgroups cgroups, DefaultSignals signals, List<String> hidden) {
        boolean limitsSwap = Files.exists(Path.of("/sys/fs/cgroup/cgroup.controllers"))
                || Files.exists(Path.of("/sys/fs/cgroup/memory/memory.memsw.limit_in_bytes"));
        return new Isolation(files, mounted, cgroups, signals, limitsSwap, hidden);
    }

    static String path(String program) {
        return find(program).map(Path::toString).orElse(program);
    }

    /** The result is not kept, since a program may be installed while the node runs. */
    static Optional<Path> find(String program) {
        return PLACES.stream().map(place -> Path.of(place, program)).filter(Files::isExecutable).findFirst();
    }

    private Path state(String taskId) {
        return files.root().resolve("runc").resolve(taskId);
    }

    /** Whether the task was prepared as an isolated one. */
    boolean covers(String taskId) {
        return Files.exists(files.bundle(taskId));
    }

    /** Prepares everything that the start needs. */
    void prepare(ExecutorTask task, ProcessSpec spec, HostUsers.Ids ids)
            throws ExecutorException, IOException, InterruptedException {
        RuncMounts.prepare(task.workload().mounts());
        mounted.write(task);
        String init = find("tini").or(() -> find("tini-static")).map(Path::toString).orElse("");
        files.prepareBundle(
                task.id(),
                RuncConfig.json(
                        mounted.mounted(task), spec, cgroups.path(task.id()), ids, hidden, init, limitsSwap));
    }

    /** Starts the task; returns when its command is running. */
    void start(ExecutorTask task) throws ExecutorException, InterruptedException {
        mounted.write(task);
        String taskId = task.id();
        List<String> words = new ArrayList<>(signals.words());
        words.addAll(cgroups.supervisorPrefix());
        words.addAll(List.of("setsid", "unshare", "--mount", "--propagation", "private", "sh"));
        words.addAll(List.of(files.root().resolve(SCRIPT).toString(), taskId, files.root().toString()));
        words.addAll(List.of(path("conmon"), path("runc")));
        run(taskId, words);
    }

    /**
     * Whether the container was created, but its command not started, because an earlier start was killed in between.
     */
    boolean waits(String taskId) {
        return Files.exists(state(taskId).resolve("exec.fifo"));
    }

    /** Starts the command in a created container. If several threads do this, one of them succeeds. */
    void begin(String taskId) throws ExecutorException, InterruptedException {
        try {
            run(taskId, runc("start", taskId));
        } catch (ExecutorException e) {
            if (waits(taskId)) {
                throw e;
            }
        }
    }

    /** Removes runc's data of the task, and its secrets and configs. */
    void remove(String taskId) throws ExecutorException, InterruptedException {
        if (Files.exists(state(taskId))) {
            run(taskId, runc("delete", "--force", taskId));
        }
        mounted.remove(taskId);
    }

    private List<String> runc(String... words) {
        List<String> all = new ArrayList<>(List.of(path("runc"), "--root", files.root().resolve("runc").toString()));
        all.addAll(List.of(words));
        return all;
    }

    /** The command line for an additional program in the task's container. */
    List<String> exec(String taskId, List<String> env, String dir, String user, List<String> command) {
        List<String> words = runc("exec");
        for (String entry : env) {
            words.addAll(List.of("--env", entry));
        }
        if (!dir.isEmpty()) {
            words.addAll(List.of("--cwd", dir));
        }
        if (!user.isEmpty()) {
            words.addAll(List.of("--user", user));
        }
        words.add(taskId);
        words.addAll(command);
        return words;
    }

    /** Runs a program to its end. An interrupt ends only the wait, not the program; later calls see its effect. */
    private void run(String taskId, List<String> words) throws ExecutorException, InterruptedException {
        Path log = files.folder(taskId).resolve("supervisor.log");
        try {
            long before = Files.exists(log) ? Files.size(log) : 0;
            int code = Supervisor.program(files, words).inputFrom(Supervisor.NO_INPUT)
                    .outputTo(Redirect.appendTo(log.toFile())).mergeErrors().start().waitFor();
            if (code != 0) {
                throw new ExecutorException("osmia/host: task " + taskId + ": " + said(log, before), false);
            }
        } catch (IOException e) {
            throw Failures.of("task " + taskId + ": cannot run " + words.getFirst(), e);
        }
    }

    private static String said(Path log, long from) throws IOException {
        byte[] all = Files.readAllBytes(log);
        int begin = (int) Math.max(from, all.length - LONGEST_MESSAGE);
        return new String(all, begin, all.length - begin, StandardCharsets.UTF_8).strip().replace('\n', ' ');
    }

    /** Ends a program that was started with {@link #exec}. */
    static void end(Process process) {
        Program.kill(process);
        process.destroyForcibly(); // closes the streams
        try {
            boolean ignored = process.waitFor(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
