package io.osmia.network.internal.task;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.network.internal.facts.Facts;
import io.osmia.network.internal.facts.NetworkState;
import io.osmia.network.internal.kernel.Flows.Flow;
import io.osmia.wire.osmia.NetworkNews;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EndedTaskFlowsTest {

    private static final Flow TO_A = new Flow("tcp", "10.0.0.2", 80, "10.0.0.6", 80);
    private static final Flow TO_B = new Flow("tcp", "10.0.0.2", 80, "10.0.0.7", 80);
    private static final NetworkNews END_OF_B = NetworkNews.newBuilder().addGone("back/task/b").build();

    private final NetworkState state = new NetworkState("me");
    private final Map<String, List<Flow>> removed = new HashMap<>();
    private final EndedTaskFlows flows = new EndedTaskFlows(state,
            (namespace, stale) -> removed.put(namespace, Stream.of(TO_A, TO_B).filter(stale).toList()));

    @BeforeEach
    void twoTasks() {
        learn(Facts.news(Facts.BACK, Facts.peer("back", "me", "10.0.0.9", "192.168.0.1"),
                Facts.task("back", "a", "web", "me", "10.0.0.6", true),
                Facts.task("back", "b", "web", "other", "10.0.0.7", true)));
    }

    private void learn(NetworkNews news) {
        state.learn(news).forEach(flows::observe);
    }

    @Test
    void flowsToAnEndedTaskAreRemovedOnceFromTheGatewayAndTheTasks() throws Exception {
        learn(END_OF_B);
        flows.remove();
        assertThat(removed).isEqualTo(Map.of("osm-gw", List.of(TO_B), "osm-t-a", List.of(TO_B)));

        removed.clear();
        flows.remove();
        assertThat(removed).isEmpty();
    }

    @Test
    void aTaskThatNoLongerServesKeepsItsConnections() throws Exception {
        learn(Facts.news(Facts.task("back", "b", "web", "other", "10.0.0.7", false)));
        flows.remove();
        assertThat(removed).isEmpty();
    }

    @Test
    void aNewTaskWithTheSameAddressKeepsItsConnections() throws Exception {
        learn(END_OF_B);
        learn(Facts.news(Facts.task("back", "c", "web", "other", "10.0.0.7", true)));
        flows.remove();
        assertThat(removed).isEmpty();
    }
}
