package io.osmia.control.internal.placement;

import io.osmia.api.NodeFacts;
import io.osmia.api.scheduling.AffinityPredicate;
import io.osmia.api.scheduling.ConstraintEvaluator;
import io.osmia.api.scheduling.ConstraintExpression;
import io.osmia.api.scheduling.NodePredicate;
import io.osmia.api.scheduling.NodeTasks;
import io.osmia.scheduler.PlacementRules;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What nodes have instead of what constraints demand, in the words of the evaluators that are installed. */
public final class ConstraintReasons {

    private final Collection<ConstraintEvaluator> evaluators;

    public ConstraintReasons(Collection<ConstraintEvaluator> evaluators) {
        this.evaluators = evaluators;
    }

    /**
     * Why the node does not meet the constraint; empty if it does, or if nobody can read the constraint.
     *
     * @param tasks those that the node has
     * @param rules limit the time of the evaluator
     */
    Optional<String> against(String constraint, NodeFacts node, NodeTasks tasks, PlacementRules rules) {
        ConstraintExpression expression;
        try {
            expression = ConstraintExpression.parse(constraint);
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // such a constraint is no obstacle (rule 3.10)
        }
        if (expression.soft()) {
            return Optional.empty();
        }
        try {
            return owner(expression.key())
                    .map(evaluator -> rules.guarded(evaluator, () -> reason(evaluator, expression, node, tasks)))
                    .orElseGet(() -> Optional.of(
                            expression + ": no installed plugin knows the key " + expression.key()));
        } catch (RuntimeException | LinkageError | StackOverflowError e) { // whatever a plugin throws
            return Optional.of(expression + ": its plugin fails: " + e.getMessage());
        }
    }

    private static Optional<String> reason(
            ConstraintEvaluator evaluator, ConstraintExpression expression, NodeFacts node, NodeTasks tasks) {
        @Nullable NodePredicate predicate =
                evaluator.compile(expression.key(), expression.operator(), expression.value());
        if (predicate == null) {
            return Optional.of(expression + ": its plugin gives no answer");
        }
        NodePredicate here = predicate instanceof AffinityPredicate affinity ? new Here(affinity, tasks) : predicate;
        if (here.test(node)) {
            return Optional.empty();
        }
        @Nullable String actual = here.explain(node);
        return Optional.of(
                actual == null || actual.isEmpty() ? expression + " is not met" : expression + ", but " + actual);
    }

    /** An affinity, asked about the present tasks of the node. */
    private record Here(AffinityPredicate affinity, NodeTasks tasks) implements NodePredicate {

        @Override
        public boolean test(NodeFacts node) {
            return affinity.test(node, tasks);
        }

        @Override
        public String explain(NodeFacts node) {
            return affinity.explain(node, tasks);
        }
    }

    /** The evaluator with the longest key or prefix. */
    private Optional<ConstraintEvaluator> owner(String key) {
        String name = key.toLowerCase(Locale.ROOT);
        return evaluators.stream()
                .flatMap(evaluator -> evaluator.keys().stream().map(owned -> Map.entry(owned, evaluator)))
                .filter(owned -> isPrefix(owned.getKey()) ? name.startsWith(owned.getKey())
                        : name.equals(owned.getKey()))
                .max(Comparator.comparing(owned -> owned.getKey().length()))
                .map(Map.Entry::getValue);
    }

    private static boolean isPrefix(String key) {
        return key.endsWith(".") || key.endsWith(":");
    }
}
