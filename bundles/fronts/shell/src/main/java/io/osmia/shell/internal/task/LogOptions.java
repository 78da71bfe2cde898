package io.osmia.shell.internal.task;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.SinceFlag;
import io.osmia.wire.osmia.ReadLogsRequest;
import java.time.Instant;
import picocli.CommandLine.Option;

/** The flags of the log commands. */
public final class LogOptions {

    @Option(names = {"-f", "--follow"}, description = "Keep showing new output.")
    private boolean follow;

    @Option(names = "--tail", paramLabel = "N", defaultValue = "0", description = "Only the last lines of each task; also -n N.")
    private int tail;

    @Option(names = "--since", paramLabel = "TIME", defaultValue = "", description = "Only lines from this time on, such as 2026-01-31T12:00:00Z, or the last 10m.")
    private String since = "";

    @Option(names = {"-t", "--timestamps"}, description = "Begin each line with its time.")
    private boolean timestamps;

    public ReadLogsRequest.Builder request() {
        if (tail < 0) {
            throw Failure.usage("--tail takes a number that is not negative, not " + tail);
        }
        return ReadLogsRequest.newBuilder().setFollow(follow).setTail(tail);
    }

    /** The earliest time of a line; {@link Instant#EPOCH} for no limit. */
    Instant since(Instant now) {
        return since.isEmpty() ? Instant.EPOCH : SinceFlag.parse(since, now);
    }

    boolean showsTimes() {
        return timestamps;
    }
}
