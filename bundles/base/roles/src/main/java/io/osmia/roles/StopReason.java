package io.osmia.roles;

import io.osmia.api.program.Program;
import io.osmia.api.program.ProgramResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Why systemd stops this process. The signal is the same in all cases, but the queue of systemd's jobs differs. */
public enum StopReason {

    /** The machine shuts down or reboots, and its workloads will end. */
    SHUTDOWN,

    /** The unit of this process restarts. */
    RESTART,

    /** Any other stop, also without systemd. */
    OTHER;

    /** How much longer a node may take to stop at a shutdown. systemd kills it after 90 s. */
    public static final Duration WITHDRAWAL = Duration.ofMinutes(1);

    /** Blocks for at most 15 s. */
    public static StopReason ofThisProcess() {
        if (System.getenv("INVOCATION_ID") == null) {
            return OTHER;
        }
        try {
            ProgramResult jobs = Program.of("systemctl", "list-jobs", "--no-legend", "--full").mergeErrors()
                    .runUninterruptibly(Duration.ofSeconds(15));
            List<String> rows = jobs.output().lines().toList();
            if (!jobs.succeeded()) {
                throw new IOException("systemctl has failed: " + rows);
            }
            return of(rows, Files.readString(Path.of("/proc/self/cgroup")));
        } catch (IOException e) {
            LoggerFactory.getLogger(StopReason.class).warn("node: cannot ask systemd whether this stop is a restart or"
                    + " a shutdown, and treats it as a plain stop: {}", e.getMessage());
            return OTHER;
        }
    }

    /** @param jobs lines with number, unit, type and state */
    static StopReason of(List<String> jobs, String ownGroups) {
        List<String> ownUnits = List.of(ownGroups.split("[/\n]"));
        List<String[]> rows = jobs.stream().map(job -> job.strip().split(" +")).filter(row -> row.length > 2).toList();
        if (rows.stream().anyMatch(row -> row[1].equals("shutdown.target") && row[2].equals("start"))) {
            return SHUTDOWN;
        }
        return rows.stream().anyMatch(row -> ownUnits.contains(row[1]) && row[2].equals("restart")) ? RESTART : OTHER;
    }
}
