package io.osmia.orchestrator.internal;

import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;

/** Three nodes with services that are updated, and a leader that can be replaced. */
abstract class UpdatesUnderLeaders {

    static final List<String> NODES = List.of("a", "b", "c");
    static final Duration DELAY = Duration.ofSeconds(20);
    static final Duration MOMENT = Duration.ofSeconds(2);
    static final Duration LONG = Duration.ofMinutes(5);

    final Scene scene = new Scene();
    final Switch leader = new Switch(scene);

    @BeforeEach
    void cluster() {
        NODES.forEach(scene::node);
        scene.sim.add("leader", leader);
        scene.workers();
    }

    UpdateState state(String service) {
        return scene.get(service).getUpdateStatus().getState();
    }
}
