package io.osmia.executor.process.internal;

import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.Health;
import io.osmia.executor.process.internal.TaskFiles.Run;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs health checks when they are due. There is no background thread: the threads that wait for a task do it. The
 * result is stored in the task's folder. This class only keeps the time of the next check and the number of consecutive
 * failures.
 */
final class HealthChecks {

    private static final Logger LOG = LoggerFactory.getLogger(HealthChecks.class);

    private final TaskFiles files;
    private final Execs execs;
    private final Map<String, Round> rounds = new ConcurrentHashMap<>();

    HealthChecks(TaskFiles files, Execs execs) {
        this.files = files;
        this.execs = execs;
    }

    /** The checks of one task. */
    private static final class Round {
        private final ReentrantLock running = new ReentrantLock();
        private volatile Instant due;
        /** Guarded by running. */
        private int failures;

        /** Output of the last check. Guarded by running. */
        private String output = "";

        Round(Instant due) {
            this.due = due;
        }
    }

    private Round round(String taskId, HealthSchedule schedule, Instant startedAt) {
        return rounds.computeIfAbsent(taskId, id -> new Round(startedAt.plus(schedule.pause(startedAt, startedAt))));
    }

    /** Time until the next check. */
    Duration untilDue(String taskId, HealthSchedule schedule, Instant startedAt) {
        Duration left = Duration.between(Instant.now(), round(taskId, schedule, startedAt).due);
        // If the check is overdue, another thread may be running it.
        return left.compareTo(Duration.ofMillis(50)) < 0 ? Duration.ofMillis(50) : left;
    }

    /** Runs the check if it is due; returns the known health of the task. */
    Health look(String taskId, HealthSchedule schedule, Run run, Instant startedAt)
            throws IOException, InterruptedException {
        Round round = round(taskId, schedule, startedAt);
        if (Instant.now().isBefore(round.due) || !round.running.tryLock()) {
            return files.health(taskId);
        }
        try {
            Health known = files.health(taskId);
            if (known == Health.UNHEALTHY) {
                return known;
            }
            ByteArrayOutputStream output = new ByteArrayOutputStream();
            boolean passed = passes(taskId, schedule, run, output);
            round.output = output.toString(StandardCharsets.UTF_8);
            // A check that failed because the task has ended in the meantime does not count.
            return passed || run.process().runsProgram() ? judge(taskId, schedule, round, known, passed, startedAt)
                    : known;
        } finally {
            round.due = Instant.now().plus(schedule.pause(startedAt, Instant.now()));
            round.running.unlock();
        }
    }

    private boolean passes(String taskId, HealthSchedule schedule, Run run, ByteArrayOutputStream output)
            throws IOException, InterruptedException {
        try {
            return execs.succeeds(taskId, run, schedule.command(), schedule.timeout(), output);
        } catch (ClosedByInterruptException e) {
            throw e;
        } catch (ExecutorException | IOException e) {
            LOG.debug("task {}: its health check cannot be run: {}", taskId, e.getMessage());
            output.writeBytes(String.valueOf(e.getMessage()).getBytes(StandardCharsets.UTF_8));
            return false;
        }
    }

    private Health judge(
            String taskId, HealthSchedule schedule, Round round, Health known, boolean passed, Instant startedAt)
            throws IOException {
        boolean starting = known != Health.HEALTHY && Instant.now().isBefore(startedAt.plus(schedule.startPeriod()));
        round.failures = passed || starting ? 0 : round.failures + 1;
        Health now = passed ? Health.HEALTHY : round.failures >= schedule.retries() ? Health.UNHEALTHY : known;
        if (now == Health.UNHEALTHY) {
            files.setHealthOutput(taskId, round.output);
        }
        if (now != known) {
            files.setHealth(taskId, now);
        }
        return now;
    }

    void forget(String taskId) {
        rounds.remove(taskId);
    }
}
