package io.osmia.executor.shared;

import io.osmia.api.executor.TaskOutput.OutputLine;
import io.osmia.api.executor.TaskOutput.Sink;
import java.util.ArrayDeque;
import java.util.Deque;

/** Keeps the last lines of an output. */
public final class Tail implements Sink {

    private final int most;
    private final Deque<OutputLine> lines = new ArrayDeque<>();

    public Tail(int most) {
        this.most = most;
    }

    @Override
    public boolean line(OutputLine line) {
        lines.addLast(line);
        if (lines.size() > most) {
            lines.removeFirst();
        }
        return true;
    }

    /** Delivers the lines; false when the sink has returned false. */
    public boolean give(Sink sink) {
        return lines.stream().allMatch(sink::line);
    }
}
