package io.osmia.executor.process.internal;

import io.osmia.api.program.Program;
import io.osmia.api.program.ProgramResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets systemd stop the tasks at a shutdown, while the file systems and the network are still there. The node has ended by then, so
 * a unit of its own runs {@code stop.sh}, which reads a file of each task.
 */
final class ShutdownStop {

    static final String SCRIPT = "stop.sh";

    private static final Logger LOG = LoggerFactory.getLogger(ShutdownStop.class);

    /** As much as systemd gives the engines for their containers. */
    private static final Duration LONGEST_GRACE = Duration.ofSeconds(90);

    private final TaskFiles files;
    private final @Nullable TransientUnits units;
    private final AtomicBoolean unitRequested = new AtomicBoolean();

    /** @param units null where the node cannot create units; this object then does nothing */
    ShutdownStop(TaskFiles files, @Nullable TransientUnits units) {
        this.files = files;
        this.units = units;
    }

    /** Records how a started task is stopped. Does not wait for systemd. */
    void cover(String taskId, int signal, Duration grace, Cgroups cgroups) {
        if (units == null) {
            return;
        }
        try {
            if (files.run(taskId).orElse(null) instanceof TaskFiles.Run run) {
                files.setStop(taskId, "%s %s %s %s %s %s\n".formatted(run.boot(), signal,
                        Math.min(grace.toMillis(), LONGEST_GRACE.toMillis()), word(run.supervisor()),
                        word(run.process()),
                        cgroups.groups(taskId).stream().map(Path::toString).findFirst().orElse("")));
            }
        } catch (IOException e) {
            LOG.warn("task {}: cannot record its stop signal, so it may not stop gracefully when the machine shuts"
                    + " down: {}", taskId, e.toString());
        }
        if (unitRequested.compareAndSet(false, true)) {
            TransientUnits systemd = units;
            Thread.ofVirtual().name("process-stop-unit").start(() -> startUnit(systemd));
        }
    }

    private static String word(ProcFs.Identity process) {
        return process.pid() + ":" + process.startTicks();
    }

    private void startUnit(TransientUnits systemd) {
        String name = systemd.stopService();
        try {
            Program start = Files.exists(Path.of("/run/systemd/transient", name))
                    ? Program.of("systemctl", "start", "--no-block", name).mergeErrors()
                    : createUnit(systemd);
            ProgramResult result = start.runUninterruptibly(Program.NO_TIME_LIMIT);
            if (!result.succeeded()) {
                throw new IOException(result.output().strip());
            }
        } catch (IOException e) {
            unitRequested.set(false);
            LOG.warn("processes: cannot start {}, which stops the tasks at a shutdown; the next task tries again: {}",
                    name, e.getMessage());
        }
    }

    /** Unlike a command line, the working directory needs no quoting, and orders the unit after its mount. */
    private static Program createUnit(TransientUnits systemd) {
        return systemd.systemdRun(systemd.stopService(), "--no-block",
                "--description=Stop of Osmia's process tasks at shutdown",
                "--remain-after-exit", "--working-directory=" + systemd.folder(),
                "--property=ExecStop=/bin/sh " + SCRIPT,
                "--property=After=network-online.target remote-fs.target", "--property=IgnoreOnIsolate=yes",
                "--property=TimeoutStopSec=" + LONGEST_GRACE.plusSeconds(10).toSeconds(), "true");
    }
}
