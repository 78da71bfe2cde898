package io.osmia.constraint.expression;

import io.osmia.api.NodeFacts;
import io.osmia.api.scheduling.AffinityPredicate;
import io.osmia.api.scheduling.ConstraintEvaluator.Operator;
import io.osmia.api.scheduling.NodeTasks;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Matches nodes that run certain tasks, or nodes that run none of them.
 *
 * @param wanted describes those tasks in messages
 * @param names gives the names to compare for the tasks of a node
 */
record Affinity(Operator operator, String wanted, Function<NodeTasks, Stream<String>> names, TextPattern pattern)
        implements AffinityPredicate {

    static Affinity service(Operator operator, String value, TextPattern pattern) {
        return new Affinity(operator, "task of service " + value, tasks -> tasks.services().stream(), pattern);
    }

    static Affinity image(Operator operator, String value, TextPattern pattern) {
        return new Affinity(
                operator, "task of image " + value, tasks -> tasks.images().stream().flatMap(Affinity::forms), pattern);
    }

    static Affinity container(Operator operator, String value, TextPattern pattern) {
        return new Affinity(operator, "container " + value, tasks -> tasks.containers().stream(), pattern);
    }

    static Affinity label(String key, Operator operator, String value, TextPattern pattern) {
        String prefix = key + "=";
        return new Affinity(operator, "container with the label " + prefix + value,
                tasks -> tasks.containerLabels().stream()
                        .filter(label -> label.startsWith(prefix))
                        .map(label -> label.substring(prefix.length())),
                pattern);
    }

    /** The image reference as written, without its digest, and without its tag. */
    private static Stream<String> forms(String image) {
        String tagged = image.split("@", 2)[0];
        int colon = tagged.lastIndexOf(':');
        String name = colon > tagged.lastIndexOf('/') ? tagged.substring(0, colon) : tagged;
        return Stream.of(image, tagged, name).distinct();
    }

    @Override
    public boolean test(NodeFacts node, NodeTasks tasks) {
        return has(tasks) == (operator == Operator.EQUAL);
    }

    @Override
    public String explain(NodeFacts node, NodeTasks tasks) {
        return "it has " + (has(tasks) ? "a" : "no") + " " + wanted;
    }

    private boolean has(NodeTasks tasks) {
        return names.apply(tasks).anyMatch(pattern);
    }
}
