package io.osmia.shell.internal.cluster;

import io.osmia.model.ProblemGroup;
import io.osmia.shell.internal.text.Age;
import io.osmia.wire.osmia.Concern;
import io.osmia.wire.osmia.TaskFailure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The lines of {@code osmia status} about one problem. */
final class ProblemLines {

    private ProblemLines() {}

    /** Some of the lines may be empty. */
    static List<String> of(ProblemGroup group, Instant now) {
        Concern problem = group.cause();
        List<String> lines = new ArrayList<>();
        lines.add(
                text(problem) + " (" + problem.getSeverity().name().toLowerCase(Locale.ROOT) + ", " + problem.getCode()
                        + (problem.hasSince() ? ", began " + Age.of(problem.getSince(), now) : "") + ")");
        lines.add(advice(problem));
        lines.add((restarts(problem.getFailure()) + " " + change(problem.getFailure(), now)).strip());
        group.effects().forEach(effect -> lines.add(effect(effect)));
        return lines;
    }

    static String text(Concern problem) {
        return problem.getKind() + " " + problem.getName() + ": " + problem.getReason();
    }

    private static String advice(Concern problem) {
        return (problem.getNextStep() + (problem.getCommand().isEmpty() ? "" : " '" + problem.getCommand() + "'"))
                .strip();
    }

    private static String restarts(TaskFailure failure) {
        return failure.getRestarts() == 0 ? ""
                : "Restarts of " + failure.getTaskName() + ": " + failure.getRestarts() + ".";
    }

    private static String change(TaskFailure failure, Instant now) {
        if (!failure.hasRevision()) {
            return "";
        }
        TaskFailure.Revision revision = failure.getRevision();
        return "Deployed " + Age.of(revision.getTime(), now) + " by " + revision.getAuthor() + ", as revision "
                + (failure.getStackRevision() == 0 ? revision.getNumber() + " of the service."
                        : failure.getStackRevision() + " of the stack.");
    }

    /** The reason of an effect repeats its cause after a colon. */
    private static String effect(Concern effect) {
        String what = effect.getReason().split(": |\\.$", 2)[0];
        return ("Effect on " + effect.getKind() + " " + effect.getName() + ": " + what + " (" + effect.getCode() + "). "
                + advice(effect)).strip();
    }
}
