package io.osmia.constraint.expression;

import io.osmia.api.NodeFacts;
import io.osmia.api.scheduling.ConstraintEvaluator;
import io.osmia.api.scheduling.NodePredicate;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import org.osgi.service.component.annotations.Component;

/** The constraints and affinities of the classic, standalone Docker Swarm (rule 3.10.3). */
@Component
public final class ClassicConstraints implements ConstraintEvaluator {

    private static final String CONSTRAINT = "constraint:";
    private static final String AFFINITY = "affinity:";
    private static final String LABEL = "label.";

    @Override
    public Set<String> keys() {
        return Set.of(CONSTRAINT, AFFINITY);
    }

    @Override
    public NodePredicate compile(String key, Operator operator, String value) {
        TextPattern pattern = TextPattern.of(value);
        if (key.toLowerCase(Locale.ROOT).startsWith(CONSTRAINT)) {
            return new Constraint(key, property(key.substring(CONSTRAINT.length())), operator, pattern);
        }
        String kind = key.substring(AFFINITY.length());
        return switch (kind.toLowerCase(Locale.ROOT)) {
            case "service" -> Affinity.service(operator, value, pattern);
            case "image" -> Affinity.image(operator, value, pattern);
            case "container" -> Affinity.container(operator, value, pattern);
            case String label when label.startsWith(LABEL) ->
                Affinity.label(kind.substring(LABEL.length()), operator, value, pattern);
            default -> throw new IllegalArgumentException("there is no affinity to '" + kind
                    + "', only to a service, an image, a container or a container's label.KEY");
        };
    }

    /** Labels are those of the engine, as in classic Swarm, or those that administrators gave to the node. */
    private static Function<NodeFacts, String> property(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "node" -> NodeFacts::hostname;
            case "node.id" -> NodeFacts::id;
            case "ostype" -> NodeFacts::os;
            case "architecture" -> NodeFacts::architecture;
            default -> node -> node.engineLabels()
                    .getOrDefault(name, node.nodeLabels().getOrDefault(name, ""));
        };
    }

    private record Constraint(
            String key, Function<NodeFacts, String> property, Operator operator, TextPattern pattern)
            implements NodePredicate {

        @Override
        public boolean test(NodeFacts node) {
            return pattern.test(property.apply(node)) == (operator == Operator.EQUAL);
        }

        @Override
        public String explain(NodeFacts node) {
            return key.substring(CONSTRAINT.length()) + " is \"" + property.apply(node) + "\"";
        }
    }
}
