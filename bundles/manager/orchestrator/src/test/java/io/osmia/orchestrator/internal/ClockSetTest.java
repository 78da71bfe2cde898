package io.osmia.orchestrator.internal;

import static io.osmia.orchestrator.internal.Scene.image;
import static io.osmia.orchestrator.internal.Scene.policy;
import static io.osmia.orchestrator.internal.Scene.restart;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.model.ServiceDefaults;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.RestartPolicy.RestartCondition;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The time of day is set by hours, forward or back, while services run. */
class ClockSetTest {

    private static final Duration DELAY = Duration.ofSeconds(1);

    private final Scene scene = new Scene();

    @BeforeEach
    void nodes() {
        scene.node("a");
    }

    @ParameterizedTest
    @ValueSource(longs = {-2, 2})
    void attemptsStayLimited(long hours) {
        scene.replicated().workers();
        String web = scene.service(
                "web",
                1,
                restart(policy(RestartCondition.ANY, DELAY)
                        .setMaxAttempts(2)
                        .setWindow(Scene.proto(Duration.ofMinutes(10)))));
        fail(web);
        scene.sim.set(Duration.ofHours(hours));
        int more = 0;
        while (!scene.live(web).isEmpty()) {
            fail(web);
            more++;
            assertThat(more).as("what was before the step may be forgotten, what is after it counts").isLessThan(4);
        }
        scene.sim.advance(Duration.ofHours(3));
        assertThat(scene.live(web)).isEmpty();
    }

    private void fail(String web) {
        scene.observe(scene.live(web, 1).getId(), TaskState.FAILED);
        scene.sim.advance(DELAY);
    }

    @ParameterizedTest
    @ValueSource(longs = {-2, 0, 2})
    void aNewLeaderWhoseClockDiffersWaitsNoLongerThanTheDelay(long hours) {
        String web = scene.service("web", 1);
        scene.stored("old", web, 1, "a", TaskState.SHUTDOWN, TaskState.FAILED);
        scene.sim.set(Duration.ofHours(hours));
        scene.stored("next", web, 1, "a", TaskState.READY, TaskState.READY);
        scene.replicated();
        scene.sim.advance(ServiceDefaults.RESTART_DELAY);
        assertThat(scene.task("next").getDesiredState()).isEqualTo(TaskState.RUNNING);
    }

    @Test
    void whatIsStoredBearsTheTimeOfDay() {
        scene.replicated().workers();
        String web = scene.service("web", 1);
        scene.sim.set(Duration.ofHours(-2));
        scene.update(web, image("two"));
        scene.sim.advance(Duration.ofMinutes(1));
        assertThat(Times.of(scene.get(web).getUpdateStatus().getStartedAt()))
                .isEqualTo(Scene.START.minus(Duration.ofHours(2)));
        assertThat(Times.of(scene.get(web).getUpdateStatus().getCompletedAt()))
                .isBetween(Scene.START.minus(Duration.ofHours(2)), Scene.START.minus(Duration.ofMinutes(118)));
        assertThat(Times.of(scene.live(web, 1).getStatus().getTimestamp()))
                .isBefore(Scene.START.minus(Duration.ofMinutes(118)));
    }
}
