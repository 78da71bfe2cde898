package io.osmia.network.internal.facts;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.osmia.NetworkFact;
import io.osmia.wire.osmia.NetworkNews;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NetworkStateTest {

    private final NetworkState state = Facts.state(
            Facts.BACK,
            Facts.peer("back", "me", "10.0.0.2", "192.168.0.1"),
            Facts.peer("back", "other", "10.0.0.3", "192.168.0.2"),
            Facts.peer("back", "odd", "10.0.0.7", "fd00::7"),
            Facts.task("back", "t1", "web", "me", "10.0.0.4", true),
            Facts.task("back", "t2", "web", "other", "10.0.0.5", false),
            Facts.task("back", "t3", "web", "unheard-of", "10.0.0.6", true));

    @Test
    void addressesOfOtherNodesAreReachedThroughTheirMachines() {
        assertThat(state.get("back").orElseThrow().remotes())
                .isEqualTo(Map.of("10.0.0.3", "192.168.0.2", "10.0.0.5", "192.168.0.2"));
        assertThat(state.ownTasks()).containsOnlyKeys("t1");
    }

    @Test
    void theOnlyTaskOnADownNodeServesWhileItsMachineAnswers() {
        NetworkFact.Builder down = Facts.peer("back", "other", "10.0.0.3", "192.168.0.2").toBuilder();
        down.getPeerBuilder().setDown(true);
        state.learn(Facts.news(down.build(), Facts.task("back", "t4", "db", "other", "10.0.0.8", true)));

        state.setSilent(new SilentNodes(Set.of(), Set.of("other")));
        assertThat(state.get("back").orElseThrow().backends()).containsKey("db");
        assertThat(state.setSilent(new SilentNodes(Set.of("other"), Set.of()))).isTrue();
        assertThat(state.get("back").orElseThrow().backends()).doesNotContainKey("db");
    }

    @Test
    void aFallbackGetsConnectionsOnlyWhileNoTaskServes() {
        NetworkFact.Builder starting = Facts.task("back", "t4", "db", "other", "10.0.0.8", false).toBuilder();
        starting.getEndpointBuilder().setFallback(true);
        state.learn(Facts.news(starting.build()));
        assertThat(state.get("back").orElseThrow().backends().get("db")).containsExactly("10.0.0.8");
        state.learn(Facts.news(Facts.task("back", "t5", "db", "other", "10.0.0.9", true)));
        assertThat(state.get("back").orElseThrow().backends().get("db")).containsExactly("10.0.0.9");
    }

    @Test
    void onlyWhatIsDifferentIsNews() {
        assertThat(state.learn(Facts.news(Facts.BACK))).isEmpty();
        assertThat(state.learn(Facts.news(Facts.task("back", "t2", "web", "other", "10.0.0.5", true))))
                .containsExactly("back");
        assertThat(state.learn(NetworkNews.newBuilder().addGone("back/task/t2").addGone("never there").build()))
                .containsExactly("back");
    }

    @Test
    void aCompleteMessageTakesThePlaceOfAllBefore() {
        assertThat(state.learn(NetworkNews.newBuilder().setComplete(true).addFacts(Facts.INGRESS).build()))
                .containsExactly("back", "ingress");
        assertThat(state.get("back")).isEmpty();
        assertThat(state.facts()).containsExactly(Facts.INGRESS);
    }

    @Test
    void aNetworkWithoutAnAddressOfThisNodeIsNone() {
        state.learn(NetworkNews.newBuilder().addGone("back/node/me").build());
        assertThat(state.get("back")).isEmpty();
        state.forget("back");
        assertThat(state.facts()).isEmpty();
    }
}
