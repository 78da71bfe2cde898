package io.osmia.shell.internal.task;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.SinceFlag;
import io.osmia.wire.osmia.ReadLogsRequest;
import java.time.Instant;
import picocli.CommandLine.Option;

/** The flags of the log commands. */
public final class LogOptions {

    private static final String ALL = "all";

    @Option(names = {"-f", "--follow"}, description = "Keep showing new output.")
    private boolean follow;

    @Option(names = "--tail", paramLabel = "N", description = "Only the last N lines of each task; 0 for only new lines. Default: all. Also -n N.")
    private String tail = ALL;

    @Option(names = "--since", paramLabel = "TIME", defaultValue = "", description = "Only lines from this time on, such as 2026-01-31T12:00:00Z, or the last 10m.")
    private String since = "";

    @Option(names = {"-t", "--timestamps"}, description = "Begin each line with its time.")
    private boolean timestamps;

    public ReadLogsRequest.Builder request() {
        ReadLogsRequest.Builder request = ReadLogsRequest.newBuilder().setFollow(follow);
        if (tail.equals(ALL)) {
            return request;
        }
        if (!tail.matches("[0-9]{1,9}")) {
            throw Failure.usage("--tail: give a whole number, not '" + tail
                    + "'; it must not be negative, and 'all' is the default");
        }
        int lines = Integer.parseInt(tail);
        return request.setTail(lines).setOnlyNew(lines == 0);
    }

    /** The earliest time of a line; {@link Instant#EPOCH} for no limit. */
    Instant since(Instant now) {
        return since.isEmpty() ? Instant.EPOCH : SinceFlag.parse(since, now);
    }

    boolean showsTimes() {
        return timestamps;
    }
}
