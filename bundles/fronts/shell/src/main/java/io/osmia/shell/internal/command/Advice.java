package io.osmia.shell.internal.command;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Adds what to do to refusals of the API. Their texts are fixed, because programs compare them. */
final class Advice {

    /** @param more is appended to the refusal; {@code $1} stands for the first group of the pattern */
    private record Case(Pattern refusal, String more) {

        Case(String refusal, String more) {
            this(Pattern.compile(refusal), more);
        }
    }

    private static final List<Case> CASES = List.of(
            new Case("update out of sequence", ": it was changed meanwhile; try again"),
            new Case(".*already exists", "; choose another name, or update the existing object"),
            new Case("ingress network \\((\\S+)\\) is already present", "; 'osmia network rm $1' removes it"),
            new Case("network \\S+ not manually attachable",
                    "; containers can only join a network that was created with --attachable"),
            new Case("value '.*[<>].*' is invalid \\(constraint .*",
                    "; write lt, le, gt or ge for <, <=, > or >=, as in 'where==node.labels.cores ge 16'"),
            new Case("plugin \"([^\"]+)\" not found",
                    "; start it on each manager, with the socket /run/docker/plugins/$1.sock"),
            new Case("plugin [^\" ]+ not found", "; 'osmia plugin ls' lists them"));

    private Advice() {}

    /** The refusal, with advice if there is any. */
    static String addedTo(String refusal) {
        for (Case known : CASES) {
            Matcher found = known.refusal().matcher(refusal);
            if (found.matches()) {
                return refusal + found.replaceFirst(known.more());
            }
        }
        return refusal;
    }
}
