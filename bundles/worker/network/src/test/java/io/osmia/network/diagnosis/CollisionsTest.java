package io.osmia.network.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.network.internal.facts.Facts;
import io.osmia.network.internal.kernel.ListeningPort;
import io.osmia.wire.VxlanIds;
import io.osmia.wire.osmia.NetworkFact;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CollisionsTest {

    @Test
    void theNumberOfAnEarlierVersionIsNamedBesideASwarm() {
        List<NetworkFact> facts =
                List.of(Facts.network("a", 4097, "10.1.0.0/24"), Facts.network("b", VxlanIds.FIRST, "10.2.0.0/24"));

        assertThat(Collisions.of(facts, Set.of())).isEmpty();
        assertThat(Collisions.of(facts, Set.of(new ListeningPort("tcp", 7946, "")))).singleElement().asString()
                .contains("VXLAN number 4097");
    }
}
