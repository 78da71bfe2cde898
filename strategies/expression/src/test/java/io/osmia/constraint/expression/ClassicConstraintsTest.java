package io.osmia.constraint.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.api.NodeFacts;
import io.osmia.api.ResourceAmounts;
import io.osmia.api.scheduling.AffinityPredicate;
import io.osmia.api.scheduling.ConstraintEvaluator;
import io.osmia.api.scheduling.ConstraintExpression;
import io.osmia.api.scheduling.NodePredicate;
import io.osmia.api.scheduling.NodeTasks;
import io.osmia.tck.EvaluatorTck;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rule 3.10.3. */
class ClassicConstraintsTest extends EvaluatorTck {

    private static final NodeFacts NODE = new NodeFacts(
            "id", "db-1", "10.1.2.3", false, "linux", "x86_64",
            Map.of("storage", "disk", "zone", "a"), Map.of("storage", "ssd", "long", "a".repeat(100) + "b"), Set.of(),
            ResourceAmounts.NONE);

    private static final NodeTasks TASKS =
            new NodeTasks(Set.of("shop-db", "web"), Set.of("redis:7@sha256:abc", "host:5000/team/app"),
                    Set.of("cache"), Set.of("tier=back"));

    @Override
    protected ConstraintEvaluator open() {
        return new ClassicConstraints();
    }

    @Override
    protected List<String> accepted() {
        return List.of(
                "constraint:storage==ssd", "constraint:node!=/db-[0-9]/", "affinity:service==web",
                "affinity:image!=redis");
    }

    @Override
    protected List<String> refused() {
        return List.of(
                "constraint:storage==/(/", "affinity:volume==data", "constraint:node==/(a)\\1/",
                "constraint:node==" + "a".repeat(4_097));
    }

    @Override
    protected List<NodeFacts> nodes() {
        return List.of(NODE);
    }

    @Override
    protected NodeTasks tasks() {
        return TASKS;
    }

    @ParameterizedTest
    @CsvSource({
        "storage==ssd, true", "storage==disk, false", "zone==a, true", "none==x, false", "storage==s*, true",
        "storage==s, false", "storage==/ssd|nvme/, true", "storage==/^s.$/, false", "node==DB-*, true",
        "node.id==/^(a|id)$/, true", "ostype==linux, true", "architecture==x86*, true"
    })
    void aConstraintComparesAPropertyOfTheNode(String constraint, boolean met) {
        assertThat(compile("constraint:" + constraint).test(NODE)).isEqualTo(met);
        assertThat(compile("constraint:" + constraint.replace("==", "!=")).test(NODE)).isNotEqualTo(met);
    }

    @ParameterizedTest
    @CsvSource({
        "service==web, true", "service==db, false", "service==*-db, true", "image==redis, true", "image==redis:7, true",
        "image==redis:6, false", "image==host:5000/team/app, true", "image==app, false", "image==/app/, true",
        "container==ca*, true", "container==web, false", "label.tier==back, true", "label.tie==*, false"
    })
    void anAffinityLooksAtTheTasksOfTheNode(String affinity, boolean met) {
        assertThat(affinity(affinity).test(NODE, TASKS)).isEqualTo(met);
        assertThat(affinity(affinity.replace("==", "!=")).test(NODE, TASKS)).isNotEqualTo(met);
    }

    @Test
    void anAffinityNeverRemovesATask() {
        assertThat(affinity("service==db").test(NODE)).isTrue();
        assertThat(affinity("service!=web").test(NODE)).isTrue();
    }

    @Test
    void saysWhatSpeaksAgainstTheNode() {
        assertThat(affinity("service==db").explain(NODE, TASKS)).isEqualTo("it has no task of service db");
        assertThat(affinity("image!=redis").explain(NODE, TASKS)).isEqualTo("it has a task of image redis");
        assertThat(compile("constraint:storage==disk").explain(NODE)).isEqualTo("storage is \"ssd\"");
    }

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aRegularExpressionCannotHoldUpTheScheduler() {
        assertThat(compile("constraint:node==/" + "(|)".repeat(60) + "\\A\\z/").test(NODE)).isFalse();
        assertThat(compile("constraint:long==/^(a|aa)+c$/").test(NODE)).isFalse();
        assertThat(compile("constraint:long==" + "*a".repeat(30) + "c").test(NODE)).isFalse();
    }

    @Test
    void aLongPatternIsNotMatchedAgainstALongText() {
        assertThatThrownBy(() -> TextPattern.of("a*".repeat(1_000)).test("a".repeat(100_000)))
                .hasMessage("the regular expression takes too long");
    }

    private static AffinityPredicate affinity(String text) {
        return (AffinityPredicate) compile("affinity:" + text);
    }

    private static NodePredicate compile(String text) {
        ConstraintExpression expression = ConstraintExpression.parse(text);
        return new ClassicConstraints().compile(expression.key(), expression.operator(), expression.value());
    }
}
