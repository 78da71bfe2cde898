package io.osmia.api.executor;

import java.time.Instant;
import org.osgi.annotation.versioning.ConsumerType;

/** Optional interface of an {@link Executor}: reads the output of its workloads. */
@ConsumerType
public interface TaskOutput {

    /**
     * Reads output line by line. The lines of each stream are in the order in which they were written; the order
     * between the two streams is as exact as the executor can make it. Returns when there is no more output, or the
     * sink has returned false; when following, not before the workload has ended. Before the start of the workload
     * there is no output; following then waits for the start.
     *
     * <p>The sink is called on the caller's thread, one line at a time, and may block. That delays the reading, but not
     * the workload. An unfinished last line is delivered when the workload has ended. A line longer than 16 KiB may be
     * delivered in several parts.
     *
     * @throws ExecutorException temporary, when the engine cannot be reached or the executor is detached: the caller
     *     continues with another instance after the position of its last line. Permanent, when the workload does not
     *     exist, writes to a terminal, or has a log driver that cannot be read, or when the request has a limit that
     *     the executor does not support
     */
    void read(TaskHandle handle, OutputRequest request, Sink sink) throws ExecutorException, InterruptedException;

    /** Receives the lines. */
    @FunctionalInterface
    interface Sink {
        /** Takes a line; returns false to stop reading. */
        boolean line(OutputLine line);
    }

    /**
     * A line of output.
     *
     * @param stderr whether it was written to standard error
     * @param data the bytes without the line end
     * @param at when it was written; {@link Instant#EPOCH} when unknown
     * @param position position after this line, for both streams together. Any instance of this executor accepts it as
     *     {@link OutputRequest#after} as long as the workload exists. Opaque, at most 256 characters. Empty for the
     *     unfinished last line of a running workload, which a read without {@code follow} may deliver, and a later one delivers again
     */
    record OutputLine(boolean stderr, byte[] data, Instant at, String position) {}

    /**
     * Selects the output to read.
     *
     * @param stdout whether to read standard output
     * @param stderr whether to read standard error
     * @param follow whether to wait for new output until the workload has ended
     * @param tail number of lines to start with, from the end of the output, or of each stream if their common order
     *     is unknown; negative for all. Ignored together with {@code after}
     * @param since earliest time of a line; {@link Instant#EPOCH} for no limit
     * @param until latest time of a line; {@link Instant#MAX} for no limit
     * @param after position after which to continue, without repeating or skipping a line; empty to start from the
     *     beginning
     */
    record OutputRequest(
            boolean stdout, boolean stderr, boolean follow, int tail, Instant since, Instant until, String after) {

        /** All existing output. */
        public static final OutputRequest ALL =
                new OutputRequest(true, true, false, -1, Instant.EPOCH, Instant.MAX, "");

        /** The same request, but waiting for new output. */
        public OutputRequest following() {
            return new OutputRequest(stdout, stderr, true, tail, since, until, after);
        }

        /** The same request, limited to the last lines. */
        public OutputRequest last(int lines) {
            return new OutputRequest(stdout, stderr, follow, lines, since, until, after);
        }

        /** The same request, limited to a period of time. */
        public OutputRequest between(Instant from, Instant to) {
            return new OutputRequest(stdout, stderr, follow, tail, from, to, after);
        }

        /** The same request, continued after a position. */
        public OutputRequest goingOnAfter(String position) {
            return new OutputRequest(stdout, stderr, follow, tail, since, until, position);
        }
    }
}
