package io.osmia.stack.internal.compose;

import io.osmia.stack.internal.yaml.Value;
import io.osmia.stack.internal.yaml.YamlReader;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Counts what all files of one stack expand to. Anchors, variables and short forms multiply their input, so a value counts as soon as it
 * is made. Most values count again as part of a finished service, so the meter gets the larger of these two sums.
 */
final class StackBudget {

    private static final int MOST_INCLUDES = 100;
    private static final long MOST_INCLUDED = 8 << 20;
    private static final long MOST_INSERTED = 8 << 20;

    private final Consumer<LongSupplier> meter;
    private int includes;
    private long included;
    private long inserted;
    private long made;
    private long finished;
    private long metered;

    /** @param meter gets sizes in bytes, and may end the reading by an exception */
    StackBudget(Consumer<LongSupplier> meter) {
        this.meter = meter;
    }

    /** Returns the document. */
    Value countInclude(Value entry, Value document) {
        includes++;
        included += document.size();
        if (includes > MOST_INCLUDES || included > MOST_INCLUDED) {
            throw entry.problem("'include' forms a cycle, or leads to more than " + MOST_INCLUDES + " files or "
                    + (MOST_INCLUDED >> 20) + " MiB");
        }
        return document;
    }

    /** Counts the value of a variable, before it is inserted. */
    void countInserted(Value at, String text) {
        inserted += text.length();
        if (inserted > MOST_INSERTED) {
            throw at.problem("the variables of all files expand to more than " + (MOST_INSERTED >> 20) + " MiB");
        }
        countBytes(text.length());
    }

    /** Returns the value. */
    Value count(Value value) {
        countBytes(value.size());
        return value;
    }

    /** Counts entries whose texts have been counted. */
    void countEntries(long entries) {
        countBytes(entries * YamlReader.NODE_SIZE);
    }

    void countBytes(long bytes) {
        made += bytes;
        report();
    }

    /** Counts a service, a definition or an env file in its long form, and returns it. */
    Value countFinished(Value part) {
        finished += part.size();
        report();
        return part;
    }

    private void report() {
        long growth = Math.max(made, finished) - metered;
        metered += growth;
        meter.accept(() -> growth);
    }
}
