package io.osmia.scheduler.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.model.ExecutorClaims;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Rule 4.2.7. */
class EngineVersionTest {

    private final Scene scene = new Scene();

    @Test
    void aTaskWaitsForAnEngineThatKnowsItsFields() {
        node("old", "docker", "20.10.24+dfsg1");
        scene.service("web", 0, Map.of());
        String checked = scene.task("web", task -> task.getSpecBuilder().getContainerBuilder().setImage("web")
                .getHealthcheckBuilder().getStartIntervalBuilder().setSeconds(1));
        String mounting = scene.task("web", task -> task.getSpecBuilder().getContainerBuilder().setImage("web")
                .addMountsBuilder().getVolumeOptionsBuilder().setSubpath("logs"));
        scene.start();
        assertThat(scene.error(checked))
                .contains("healthcheck.start_interval needs Docker 25 or later, not docker 20.10.24");

        node("other", "podman", "4.3.1");
        assertThat(scene.run().nodeOf(checked)).isEqualTo("other");
        assertThat(scene.nodeOf(mounting)).isEmpty();

        node("new", "docker", "26.0.0");
        assertThat(scene.run().nodeOf(mounting)).isEqualTo("new");
    }

    private void node(String id, String kind, String version) {
        scene.node(id,
                FiltersTest.plugins("Executor/" + kind + "@1.0.0")
                        .andThen(node -> node.getDescriptionBuilder().getEngineBuilder()
                                .putLabels(ExecutorClaims.ENGINE_VERSION + kind, version)));
    }
}
