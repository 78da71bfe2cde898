package io.osmia.constraint.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.api.NodeFacts;
import io.osmia.api.ResourceAmounts;
import io.osmia.api.scheduling.ConstraintEvaluator;
import io.osmia.api.scheduling.ConstraintExpression;
import io.osmia.api.scheduling.NodePredicate;
import io.osmia.tck.EvaluatorTck;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rule 3.10.1. */
class WhereConstraintsTest extends EvaluatorTck {

    private static final NodeFacts NODE = node(
            "10.1.2.3", Map.of("Zone", "Berlin", "cores", "16", "load", "0.5", "rack", "A 1"),
            Map.of("kernel", "5.15.0-91-generic", "docker", "v28.1", "text", "new"));

    @Override
    protected ConstraintEvaluator open() {
        return new WhereConstraints();
    }

    @Override
    protected List<String> accepted() {
        return List.of(
                "where==node.labels.zone in (a|b)", "where==node.labels.cores ge 16",
                "where!=version(engine.labels.kernel) lt 5.15", "where==node.ip in (10.0.0.0/24|10.0.0.0-10.0.0.9)");
    }

    @Override
    protected List<String> refused() {
        return List.of("where==x", "where==node.labels.zone in a", "where==node.colour in (red)");
    }

    @Override
    protected List<NodeFacts> nodes() {
        return List.of(NODE);
    }

    @ParameterizedTest
    @CsvSource({
        "node.labels.Zone in (Paris|berlin), true", "node.labels.Zone in (Paris), false",
        "node.labels.zone in (Berlin), false", "node.labels.rack in( a 1 | b 2 ), true",
        "node.role in (manager), false", "NODE.role in (Worker|manager), true", "node.hostname in (host), true"
    })
    void looksForTheValueInAList(String condition, boolean met) {
        checks(condition, met);
    }

    @ParameterizedTest
    @CsvSource({
        "node.labels.cores ge 16, true", "node.labels.cores gt 16, false", "node.labels.cores le 16.0, true",
        "node.labels.cores lt 100, true", "node.labels.load gt -1, true", "node.labels.load lt 0.25, false",
    })
    void comparesNumbers(String condition, boolean met) {
        checks(condition, met);
    }

    @ParameterizedTest
    @CsvSource({
        "version(engine.labels.kernel) ge 5.15, true", "version(engine.labels.kernel) le 5.15, true",
        "version(engine.labels.kernel) gt 5.9.9, true", "version( engine.labels.kernel ) lt 5.15.0.1, true",
        "version(engine.labels.docker) ge 28.1.0, true", "version(engine.labels.docker) lt v29, true"
    })
    void comparesVersions(String condition, boolean met) {
        checks(condition, met);
    }

    @ParameterizedTest
    @CsvSource({
        "node.ip in (10.1.2.3), true", "node.ip in (10.1.2.4), false", "node.ip in (192.168.0.0/16|10.1.0.0/16), true",
        "node.ip in (10.1.2.4/31), false", "node.ip in (0.0.0.0/0), true", "node.ip in (::/0), false",
        "node.ip in (10.1.2.3-10.1.2.9), true", "node.ip in (10.0.0.200 - 10.1.2.2), false",
        "Node.IP in (10.1.0.255-10.1.2.3), true"
    })
    void comparesAddresses(String condition, boolean met) {
        checks(condition, met);
    }

    private static void checks(String condition, boolean met) {
        assertThat(compile("where==" + condition).test(NODE)).isEqualTo(met);
        assertThat(compile("where!=" + condition).test(NODE)).isNotEqualTo(met);
    }

    @Test
    void comparesLongAddresses() {
        NodeFacts node = node("fe80::12", Map.of(), Map.of());
        assertThat(compile("where==node.ip in (fe80::2-fe80::ff)").test(node)).isTrue();
        assertThat(compile("where==node.ip in (fe80::/10)").test(node)).isTrue();
        assertThat(compile("where==node.ip in (fe80::13-fe80::ff|0.0.0.0/0)").test(node)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "node.labels.none ge 1", "node.labels.Zone lt 1", "version(engine.labels.text) ge 1",
        "version(node.labels.none) lt 9"
    })
    void aValueThatCannotBeReadMeetsNeitherTheConditionNorItsOpposite(String condition) {
        assertThat(compile("where==" + condition).test(NODE)).isFalse();
        assertThat(compile("where!=" + condition).test(NODE)).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "node.labels.zone; 'node.labels.zone' is not a condition",
        "node.labels.zone is a; is not a condition",
        "node.labels.zone in (a|); has an empty element",
        "node.labels.zone in (); has an empty element",
        "node.colour in (red); key 'node.colour' is not known",
        "node.labels. in (red); key 'node.labels.' is not known",
        "node.labels.cores ge many; 'many' is not a number",
        "node.labels.kernel ge 5.15.1; versions are compared with version(KEY)",
        "version(node.labels.kernel) ge new; 'new' is not a version",
        "version(node.labels.kernel) in (5.15); versions can only be compared",
        "node.ip in (10.1.2); '10.1.2' is not an address",
        "node.ip in (10.0.0.0/33); '10.0.0.0/33' is not an address",
        "node.ip in (localhost); 'localhost' is not an address",
        "node.ip in (10.0.0.9-10.0.0.1); ends before it begins",
        "node.ip in (10.0.0.9-::1); ends before it begins"
    })
    void saysWhatIsWrongWithACondition(String condition, String message) {
        assertThatThrownBy(() -> compile("where==" + condition))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void saysWhatTheNodeHas() {
        assertThat(compile("where==node.labels.cores gt 16").explain(NODE)).isEqualTo("node.labels.cores is \"16\"");
    }

    private static NodePredicate compile(String text) {
        ConstraintExpression expression = ConstraintExpression.parse(text);
        return new WhereConstraints().compile(expression.key(), expression.operator(), expression.value());
    }

    private static NodeFacts node(String address, Map<String, String> labels, Map<String, String> engine) {
        return new NodeFacts(
                "id", "HOST", address, false, "linux", "x86_64", labels, engine, Set.of(), ResourceAmounts.NONE);
    }
}
