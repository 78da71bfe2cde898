package io.osmia.plugins.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.model.FeatureLevel;
import io.osmia.plugins.internal.framework.TrialReport;
import io.osmia.wire.osmia.PluginValues;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.NodeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SettingsRolloutTest {

    private static final List<Node> NODES =
            List.of(node("a", NodeRole.MANAGER), node("b", NodeRole.WORKER), node("c", NodeRole.MANAGER));

    private final List<String> events = new ArrayList<>();
    private TrialReport report = TrialReport.of(false, true);

    private static Node node(String id, NodeRole role) {
        Node.Builder node = Node.newBuilder().setId(id).setRole(role);
        node.getDescriptionBuilder().getEngineBuilder().setEngineVersion("1")
                .putLabels(FeatureLevel.LABEL, Integer.toString(FeatureLevel.CURRENT));
        return node.build();
    }

    private SettingsRollout refusedBy(String refusing) {
        PluginValues.Builder values = PluginValues.newBuilder().setName("acme");
        return new SettingsRollout((node, tried, _) -> {
            events.add(node + " " + tried.getValuesOrThrow("key"));
            return Optional.of("no").filter(_ -> node.equals(refusing));
        }, values.putValues("key", "old").build(), values.putValues("key", "new").build(), report);
    }

    @Test
    void theLeaderIsLastAndNodesThatCannotAnswerAreLeftOut() {
        List<Node> all = new ArrayList<>(NODES);
        Node.Builder stock = node("stock", NodeRole.WORKER).toBuilder();
        stock.getDescriptionBuilder().getEngineBuilder().clearLabels();
        all.add(stock.build());
        all.add(node("down", NodeRole.MANAGER).toBuilder()
                .setStatus(NodeStatus.newBuilder().setState(NodeStatus.State.DOWN)).build());

        assertThat(SettingsRollout.nodes(all, "a", true)).map(Node::getId).containsExactly("b", "c", "a");
        assertThat(SettingsRollout.nodes(all, "a", false)).map(Node::getId).containsExactly("c", "a");
    }

    @Test
    void aRefusalStopsTheChangeAndTakesItBack() {
        assertThatThrownBy(() -> refusedBy("b").run(NODES, () -> events.add("stored")))
                .hasMessageContaining("plugin acme fails with these settings on node b: no");
        assertThat(events).containsExactly("a new", "b new", "a old", "b old");
    }

    @Test
    void valuesThatCannotBeStoredAreTakenBack() {
        assertThatThrownBy(() -> refusedBy("none").run(NODES, () -> {
            throw new IllegalStateException("no majority");
        })).hasMessage("no majority");
        assertThat(events).containsExactly("a new", "b new", "c new", "a old", "b old", "c old");
    }

    @Test
    void aDryRunStoresNothing() {
        report = TrialReport.of(true, true);
        refusedBy("none").run(List.of(node("a", NodeRole.MANAGER)),
                () -> events.add("stored"));

        assertThat(events).containsExactly("a new");
    }
}
