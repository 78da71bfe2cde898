package ${package};

import io.osmia.api.NodeFacts;
import io.osmia.api.scheduling.ConstraintEvaluator;
import io.osmia.api.scheduling.NodePredicate;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.osgi.service.component.annotations.Component;

/**
 * The constraint {@code ${artifactId}.tier==silver} is satisfied by nodes whose label {@code tier} is silver or better, and
 * {@code !=} by all others.
 */
@Component
public final class TierConstraints implements ConstraintEvaluator {

    private static final List<String> TIERS = List.of("bronze", "silver", "gold");

    @Override
    public Set<String> keys() {
        return Set.of("${artifactId}.tier");
    }

    /** Users see the message of the exception. */
    @Override
    public NodePredicate compile(String key, Operator operator, String value) {
        int required = rank(value);
        if (required < 0) {
            throw new IllegalArgumentException("tier '" + value + "' is not one of " + TIERS);
        }
        return new NodePredicate() {
            @Override
            public boolean test(NodeFacts node) {
                return rank(tier(node)) >= required == (operator == Operator.EQUAL);
            }

            @Override
            public String explain(NodeFacts node) {
                return "tier is \"" + tier(node) + "\"";
            }
        };
    }

    private static String tier(NodeFacts node) {
        return node.nodeLabels().getOrDefault("tier", "");
    }

    /** The position in the list; -1 for a tier that is not in it. */
    private static int rank(String tier) {
        return TIERS.indexOf(tier.toLowerCase(Locale.ROOT));
    }
}
