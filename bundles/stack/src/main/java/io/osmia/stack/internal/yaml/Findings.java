package io.osmia.stack.internal.yaml;

import io.osmia.stack.model.StackException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Collects the problems of a stack, so that one run names several, and passes each warning on once. */
public final class Findings {

    private static final int MOST_PROBLEMS = 20;
    private static final int MOST_WARNINGS = 1000;
    /** Of each kind. */
    private static final int MOST_NOTES = 200;
    /** Shorter values, such as a number of replicas, occur in each message by chance. */
    private static final int SHORTEST_HIDDEN = 6;

    private final Set<String> problems = new LinkedHashSet<>();
    private final Set<String> warned = new HashSet<>();
    private final Map<String, Value> unset = new LinkedHashMap<>();
    private final Map<String, Value> harmless = new LinkedHashMap<>();
    private final Map<String, Value> unlikeCompose = new LinkedHashMap<>();
    private final Set<String> inserted = new HashSet<>();
    private final Consumer<String> warnings;

    public Findings(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    public void warn(String text) {
        String shown = warned.size() < MOST_WARNINGS || warned.contains(text) ? text : "further warnings are left out";
        if (warned.add(shown)) {
            warnings.accept(shown);
        }
    }

    public void warn(Value at, String text) {
        warn(at.position() + ": " + text);
    }

    /** Notes something without effect that an application does not depend on. */
    public void harmless(Value at, String subject) {
        note(harmless, subject, at);
    }

    /** Notes something that Compose mode would take differently. */
    public void unlikeCompose(Value at, String subject) {
        note(unlikeCompose, subject, at);
    }

    public void unsetVariable(Value at, String name) {
        note(unset, name, at);
    }

    /** For a name that may be the rest of a password. */
    public void unsetVariable(Value at) {
        warn(at, "a '$' names a variable that is not set and counts as empty; write $$ for a dollar sign");
    }

    private static void note(Map<String, Value> notes, String subject, Value at) {
        notes.putIfAbsent(notes.size() < MOST_NOTES ? subject : "and more", at);
    }

    /** Notes the value of a variable that has become part of the document. */
    public void inserted(String value) {
        if (value.length() >= SHORTEST_HIDDEN) {
            inserted.add(value);
        }
    }

    /** The problems with {@code ***} for each inserted value. */
    public StackException withoutValues(StackException refusal) {
        List<String> texts = new ArrayList<>(refusal.problems());
        // One value may contain another.
        for (String value : inserted.stream().sorted(Comparator.comparing(String::length).reversed()).toList()) {
            texts.replaceAll(text -> text.replace(value, "***"));
        }
        return new StackException(texts);
    }

    /** Gives one warning for each kind of notes. */
    public void summarize() {
        summarize(unset, "unset variables count as empty: ", "; write $$ for a dollar sign");
        summarize(harmless, "these keys have no effect in a cluster: ", "");
        summarize(unlikeCompose, "ignored, or not read as Compose reads it: ",
                "; if this file is written for Compose, use --compose");
    }

    private void summarize(Map<String, Value> notes, String before, String after) {
        notes.values().stream().findFirst().ifPresent(first -> warn(first, notes.entrySet().stream()
                .map(note -> note.getKey() + " (" + note.getValue().position().replace(first.file() + ", ", "") + ")")
                .collect(Collectors.joining(", ", before, after))));
    }

    /** Changes each entry of a mapping, and names the problems of all of them. */
    public Value changeEach(Value mapping, UnaryOperator<Value> change) {
        Map<String, Value> entries = new LinkedHashMap<>();
        mapping.map().forEach((name, entry) -> attempt(() -> entries.put(name, change.apply(entry))));
        return mapping.with(entries);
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
