package io.osmia.stack.internal.yaml;

import io.osmia.stack.StackException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Collects the problems of a stack, so that one run names several, and passes each warning on once. */
public final class Findings {

    private static final int MOST_PROBLEMS = 20;

    private final Set<String> problems = new LinkedHashSet<>();
    private final Set<String> warned = new HashSet<>();
    private final Consumer<String> warnings;

    public Findings(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    public void warn(String text) {
        if (warned.add(text)) {
            warnings.accept(text);
        }
    }

    public void warn(Value at, String text) {
        warn(at.position() + ": " + text);
    }

    /** @throws StackException if there are too many problems to go on */
    public void add(StackException problem) {
        problems.addAll(problem.problems());
        if (problems.size() >= MOST_PROBLEMS) {
            throwIfAny();
        }
    }

    /** Runs a step that is independent of the following ones, and records its problem. */
    public void attempt(Runnable step) {
        try {
            step.run();
        } catch (StackException problem) {
            add(problem);
        }
    }

    public void throwIfAny() {
        if (!problems.isEmpty()) {
            throw new StackException(problems);
        }
    }
}
