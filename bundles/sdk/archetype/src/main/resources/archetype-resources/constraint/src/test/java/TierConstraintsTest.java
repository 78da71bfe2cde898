package ${package};

import static org.assertj.core.api.Assertions.assertThat;

import io.osmia.api.NodeFacts;
import io.osmia.api.ResourceAmounts;
import io.osmia.api.scheduling.ConstraintEvaluator;
import io.osmia.api.scheduling.ConstraintEvaluator.Operator;
import io.osmia.tck.EvaluatorTck;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Also runs the tests that every constraint evaluator has to pass. */
class TierConstraintsTest extends EvaluatorTck {

    @Override
    protected ConstraintEvaluator open() {
        return new TierConstraints();
    }

    @Override
    protected List<String> accepted() {
        return List.of("${artifactId}.tier==silver", "${artifactId}.tier!=GOLD");
    }

    @Override
    protected List<String> refused() {
        return List.of("${artifactId}.tier==wood");
    }

    @Override
    protected List<NodeFacts> nodes() {
        return List.of(node("bronze"), node("silver"), node("gold"));
    }

    @Test
    void aBetterTierWillDo() {
        assertThat(silver(Operator.EQUAL)).containsExactly(false, true, true);
        assertThat(silver(Operator.NOT_EQUAL)).containsExactly(true, false, false);
    }

    private List<Boolean> silver(Operator operator) {
        var constraint = new TierConstraints().compile("${artifactId}.tier", operator, "silver");
        return nodes().stream().map(constraint::test).toList();
    }

    private static NodeFacts node(String tier) {
        return new NodeFacts(
                tier, "host", "10.0.0.1", false, "linux", "x86_64", Map.of("tier", tier), Map.of(), Set.of(),
                ResourceAmounts.NONE);
    }
}
