package io.osmia.launcher;

import io.osmia.api.program.Program;
import io.osmia.api.program.ProgramResult;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** The unit {@code osmia.service}, from outside. */
final class SystemdUnit {

    private static final String NAME = "osmia.service";
    private static final Duration TIME_LIMIT = Duration.ofMinutes(2);

    private final Instant since = Instant.now();

    void start() throws IOException {
        run("systemctl", "start", "--no-block", NAME);
    }

    void enableAndRestart() throws IOException {
        run("systemctl", "enable", NAME);
        run("systemctl", "restart", "--no-block", NAME);
    }

    void disableAndStop() throws IOException {
        run("systemctl", "disable", "--now", NAME);
    }

    /** A locked manager has not failed: a person may be about to give it its key. */
    boolean hasFailed() throws IOException {
        List<String> state = run("systemctl", "show", "--property=SubState,Job,ExecMainStatus", NAME).lines().toList();
        return state.contains("SubState=auto-restart")
                || (state.containsAll(List.of("SubState=failed", "Job="))
                        && !state.contains("ExecMainStatus=" + Systemd.LOCKED));
    }

    /** The node's last warnings since this object was made, else its last lines. */
    String lastMessages() throws IOException {
        String warnings = journal("warning");
        return warnings.isEmpty() ? journal("info") : warnings;
    }

    private String journal(String priority) throws IOException {
        return run("journalctl", "--quiet", "--identifier=osmia", "--since=@" + since.getEpochSecond(),
                "--priority=" + priority,
                "--lines=2", "--output=cat").lines().map(line -> line.replaceFirst("(.{300}).+", "$1...")).distinct()
                .collect(Collectors.joining("; "));
    }

    private static String run(String... command) throws IOException {
        ProgramResult result = Program.of(command).runUninterruptibly(TIME_LIMIT);
        if (!result.succeeded()) {
            throw new IOException("'" + String.join(" ", command) + "' has failed: " + result.errors().strip());
        }
        return result.output();
    }
}
