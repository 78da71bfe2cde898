package io.osmia.shell.internal.machines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.model.FeatureLevel;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.Acknowledgement;
import io.osmia.wire.osmia.Concern;
import io.osmia.wire.swarmkit.Node;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UpgradeStepTest {

    @Test // rule 8.9.4
    void onlyANodeBeforeThePreviousReleasePreventsAnUpgrade() {
        Node.Builder stock = Node.newBuilder();
        stock.getDescriptionBuilder().getEngineBuilder().setEngineVersion("28.5.1");
        List<Node> nodes =
                List.of(stock.build(), node("n1", FeatureLevel.CURRENT), node("n2", FeatureLevel.CURRENT - 1),
                        node("n3", FeatureLevel.CURRENT - 2));

        assertThatThrownBy(() -> ClusterUpgrade.requireOneStep(nodes))
                .hasMessageStartingWith("node n3 runs Osmia 1.2.0")
                .hasMessageContainingAll("starts from " + FeatureLevel.PREVIOUS_RELEASE, "stop Osmia on all nodes");
    }

    @Test
    void aRepeatedUpgradeStopsAtTheSameProblemUntilThatIsAcknowledged() {
        Instant begun = Instant.ofEpochSecond(100);
        Concern old = Concern.newBuilder().setKey("old").setSince(Times.of(begun.minusSeconds(1))).build();
        Concern caused = Concern.newBuilder().setKey("new").setCode("engine-down")
                .setSince(Times.of(begun.plusSeconds(9))).build();
        List<Concern> both = List.of(old, caused);

        assertThat(UpgradeGuard.of(both, Optional.empty()).objection(both)).isEmpty();
        UpgradeGuard repeated = UpgradeGuard.of(both, Optional.of(begun));
        assertThat(repeated.objection(both)).get().asString().startsWith("engine-down");
        assertThat(repeated.objection(
                List.of(old, caused.toBuilder().setAcknowledgement(Acknowledgement.getDefaultInstance()).build())))
                .isEmpty();
    }

    private static Node node(String name, int level) {
        Node.Builder node = Node.newBuilder().setId(name);
        node.getDescriptionBuilder().setHostname(name).getEngineBuilder().setEngineVersion("1.2.0")
                .putLabels(FeatureLevel.LABEL, Integer.toString(level));
        return node.build();
    }
}
