package io.osmia.executor.process.internal;

import io.osmia.api.program.Program;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The scope of systemd that has the tasks and their supervisors, so that no process stays in the node's unit when the node ends.
 *
 * <p>systemd removes a scope without processes, and with it the counters of ended tasks. So the executor keeps a holder in it: a
 * {@code cat} that ends when its input is closed, at the latest with this JVM.
 */
final class TaskScope implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TaskScope.class);
    private static final String SLICE = "osmia.slice";
    private static final Duration START_BOUND = Duration.ofSeconds(25);

    private final TransientUnits units;
    private final Path group;
    private final Path supervisors;

    private volatile @Nullable Process holder;
    private volatile boolean closed;

    /** Holds the scope if it has tasks of an earlier executor. */
    TaskScope(Path machine, TransientUnits units) {
        this.units = units;
        this.group = machine.resolve(SLICE).resolve(units.scope());
        this.supervisors = group.resolve("supervisors");
        if (group.resolve("osmia").toFile().listFiles(File::isDirectory) instanceof File[] tasks && tasks.length > 0) {
            open();
        }
    }

    Path group() {
        return group;
    }

    /** The command to put before a supervisor, which moves it into the open scope. */
    List<String> supervisorPrefix() {
        return List.of("sh", "-c", "echo 0 >\"$0/cgroup.procs\"; exec \"$@\"", supervisors.toString());
    }

    /** Creates the scope unless it exists. Returns whether tasks can have groups in it. */
    synchronized boolean open() {
        if (holder instanceof Process running && running.isAlive()) {
            return true;
        }
        try {
            Process started = (Files.isDirectory(group) ? Program.of("cat") : create()).startInteractive();
            holder = started;
            awaitEcho(started);
            Files.writeString(Files.createDirectories(supervisors).resolve("cgroup.procs"),
                    Long.toString(started.pid()));
            if (!Cgroups.makeUnified(group)) {
                throw new IOException("it lacks a controller");
            }
            if (closed) {
                release();
            }
            return !closed;
        } catch (IOException e) {
            LOG.warn("processes: cannot use the systemd scope {}, so a task starts outside of that scope: {}",
                    units.scope(), e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        release();
        return false;
    }

    /** The scope states the order itself: systemd would keep the name of an ended scope taken while another unit refers to it. */
    private Program create() {
        return units.systemdRun(units.scope(), "--scope", "--slice=" + SLICE, "--description=Process tasks of Osmia",
                "--property=Before=" + units.stopService(), "--property=Delegate=yes", "--property=TasksMax=infinity",
                "--property=TimeoutStopSec=10", "cat");
    }

    /** systemd-run executes the holder only when the scope exists. */
    private static void awaitEcho(Process holder) throws IOException, InterruptedException {
        holder.getOutputStream().write(0);
        holder.getOutputStream().flush();
        InputStream output = holder.getInputStream();
        StringBuilder printed = new StringBuilder();
        long end = System.nanoTime() + START_BOUND.toNanos();
        while (printed.indexOf("\0") < 0) {
            boolean ended = holder.waitFor(Duration.ofMillis(5));
            printed.append(new String(output.readNBytes(output.available()), StandardCharsets.UTF_8));
            if (ended || System.nanoTime() - end > 0) {
                throw new IOException(ended ? printed.toString().strip() : "systemd does not answer");
            }
        }
    }

    private void release() {
        if (holder instanceof Process running) {
            holder = null;
            running.destroyForcibly();
        }
    }

    @Override
    public void close() {
        closed = true;
        release();
    }
}
