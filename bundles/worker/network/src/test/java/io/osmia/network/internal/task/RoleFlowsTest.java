package io.osmia.network.internal.task;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.network.internal.facts.Facts;
import io.osmia.network.internal.facts.NetworkState;
import io.osmia.network.internal.facts.SilentNodes;
import io.osmia.network.internal.kernel.Flows.Flow;
import io.osmia.wire.osmia.NetworkFact;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RoleFlowsTest {

    private static final Flow BY_ROLE = new Flow("tcp", "10.0.0.3", 80, "10.0.0.7", 80);
    private static final Flow BY_SERVICE = new Flow("tcp", "10.0.0.2", 80, "10.0.0.7", 80);
    private static final NetworkFact OLD = Facts.task("back", "old", "pg", "other", "10.0.0.7", true);
    private static final NetworkFact NEW = Facts.task("back", "new", "pg", "me", "10.0.0.6", true);

    private final NetworkState state =
            Facts.state(Facts.BACK, Facts.peer("back", "me", "10.0.0.9", "192.168.0.1"), NEW);
    private final List<Flow> reset = new ArrayList<>();
    private final RoleFlows flows =
            new RoleFlows((_, stale) -> Stream.of(BY_ROLE, BY_SERVICE).filter(stale).forEach(reset::add), _ -> true);

    @BeforeEach
    void aPrimaryOnAnotherNode() throws Exception {
        NetworkFact.Builder service = Facts.service("back", "pg", "10.0.0.2", "pg").toBuilder();
        service.getServiceBuilder().addRolesBuilder().setName("primary").setVirtualAddress("10.0.0.3");
        learn(service.build(), primary(OLD));
    }

    private static NetworkFact primary(NetworkFact task) {
        return Facts.with(task, endpoint -> endpoint.addRoles("primary"));
    }

    private void learn(NetworkFact... facts) throws Exception {
        state.learn(Facts.news(facts));
        flows.reset(state.joined(), true);
    }

    private List<String> backends() {
        return state.joined().getFirst().virtualAddresses(false).get("10.0.0.3");
    }

    @Test
    void aLostRoleResetsOnlyItsOwnConnectionsOnce() throws Exception {
        learn(OLD);
        learn();

        assertThat(reset).containsExactly(BY_ROLE);
    }

    @Test
    void anUnreadyTaskKeepsItsConnectionsAndGetsNoNewOnes() throws Exception {
        learn(Facts.with(primary(OLD), endpoint -> endpoint.setServing(false)));

        assertThat(reset).isEmpty();
        assertThat(backends()).isEmpty();
    }

    @Test
    void aSilentMachineKeepsItsRoleUntilThereIsASuccessor() throws Exception {
        state.setSilent(new SilentNodes(Set.of("other"), Set.of()));
        learn();
        assertThat(reset).isEmpty();
        assertThat(backends()).containsExactly("10.0.0.7");

        learn(primary(NEW));
        assertThat(reset).containsExactly(BY_ROLE);
        assertThat(backends()).containsExactly("10.0.0.6");
    }

    @Test
    void aPinnedTaskKeepsItsRoleWhileOnlyItsNodeIsDownUntilThereIsASuccessor() throws Exception {
        NetworkFact.Builder down = Facts.peer("back", "other", "10.0.0.10", "192.168.0.2").toBuilder();
        down.getPeerBuilder().setDown(true);
        learn(down.build());
        assertThat(reset).isEmpty();
        assertThat(backends()).containsExactly("10.0.0.7");

        learn(primary(NEW));
        assertThat(reset).containsExactly(BY_ROLE);
        assertThat(backends()).containsExactly("10.0.0.6");
    }
}
