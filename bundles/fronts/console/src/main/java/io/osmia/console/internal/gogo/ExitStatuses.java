package io.osmia.console.internal.gogo;

import io.osmia.shell.process.ExitCode;
import java.util.Collections;
import java.util.Map;
import java.util.OptionalInt;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.felix.service.command.Job;
import org.apache.felix.service.command.JobListener;
import org.apache.felix.service.command.Process;

/**
 * The exit statuses of one session. The stages of a pipe run at the same time, so each has its own status, as a Unix subshell does.
 * Only the last stage of a foreground job shares the status of the block around it.
 */
final class ExitStatuses implements JobListener {

    /** The outcome of commands that run one after the other, though on changing threads. */
    static final class ExitStatus {

        private final AtomicLong commandsRun = new AtomicLong();
        private volatile int code;

        /** The code for a bare {@code exit}: that of the previous statement, until a command of this one has ended. */
        private volatile int codeForExit;

        int code() {
            return code;
        }

        long commandsRun() {
            return commandsRun.get();
        }

        void beginStatement() {
            codeForExit = code;
            code = ExitCode.DONE;
        }

        void beginCommand() {
            commandsRun.incrementAndGet();
        }

        void set(int exitCode) {
            code = exitCode;
            codeForExit = exitCode;
        }

        void exitWith(OptionalInt given) {
            code = given.orElse(codeForExit);
        }
    }

    private final ExitStatus ofSession = new ExitStatus();
    private final Map<Process, ExitStatus> byStage = Collections.synchronizedMap(new WeakHashMap<>());

    /** The status of the calling thread's stage; that of the session outside of a job. */
    ExitStatus current() {
        return byStage.getOrDefault(Process.Utils.current(), ofSession);
    }

    /** Gogo reports the start of a job on the thread of the enclosing stage, before the job's stages run. */
    @Override
    public void jobChanged(Job job, Job.Status previous, Job.Status status) {
        if (previous == Job.Status.Created) {
            for (Process stage : job.processes()) {
                boolean shares = status == Job.Status.Foreground && stage.equals(job.processes().getLast());
                byStage.put(stage, shares ? current() : new ExitStatus());
            }
        }
    }
}
