package io.osmia.orchestrator.internal;

import static io.osmia.orchestrator.internal.Scene.image;
import static io.osmia.orchestrator.internal.Scene.policy;
import static io.osmia.orchestrator.internal.Scene.restart;
import static io.osmia.orchestrator.internal.UpdateTest.update;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.RestartPolicy.RestartCondition;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import org.junit.jupiter.api.Test;

/** An update whose leader is replaced: the next leader knows only the state in the store. */
class NewLeaderUpdateTest extends UpdatesUnderLeaders {

    @Test
    void aFailureAfterTheLastSlotIsNoticedByTheNextLeader() {
        String web = scene.service("web", 1);
        scene.update(web, image("two"));
        scene.sim.advance(MOMENT);
        leader.change();
        scene.sim.advance(MOMENT);
        assertThat(state(web)).isEqualTo(UpdateState.UPDATING);
        scene.observe(scene.live(web, 1).getId(), TaskState.FAILED);
        scene.sim.advance(LONG);
        assertThat(state(web)).isEqualTo(UpdateState.PAUSED);
    }

    @Test
    void theNextLeaderCountsFailuresOverAllSlots() {
        String web = scene.service("web", 4);
        scene.update(
                web, image("two"), update(UpdateTest.config().setDelay(Scene.proto(DELAY)).setMaxFailureRatio(0.5f)));
        scene.sim.advance(DELAY.multipliedBy(2).plus(MOMENT));
        leader.change();
        scene.sim.advance(DELAY);
        assertThat(scene.running(web)).containsExactly("two", "two", "two", "two");
        scene.observe(scene.live(web, 4).getId(), TaskState.FAILED);
        scene.sim.advance(LONG);
        assertThat(state(web)).isEqualTo(UpdateState.COMPLETED);
    }

    @Test
    void anUpdateHasNoRestartDelayUnderTheNextLeaderEither() {
        String web = scene.service("web", 1, image("stubborn"), restart(policy(RestartCondition.ANY, LONG)));
        Task old = scene.live(web, 1);
        scene.update(web, image("two"));
        leader.change();
        scene.observe(old.getId(), TaskState.SHUTDOWN);
        scene.sim.advance(MOMENT);
        assertThat(scene.running(web)).containsExactly("two");
    }

    @Test
    void aNewLeaderKnowsTheAttemptsOfAVersionThatWasRolledBackTo() {
        String web = scene.service(
                "web", 1, restart(policy(RestartCondition.ANY, MOMENT).setMaxAttempts(2)));
        scene.update(web, image("two"));
        scene.sim.advance(LONG);
        scene.rollBack(web);
        scene.sim.advance(LONG);
        fail(web);
        leader.change();
        fail(web);
        assertThat(scene.running(web)).containsExactly("one");
        fail(web);
        assertThat(scene.running(web)).isEmpty();
    }

    private void fail(String web) {
        scene.observe(scene.live(web, 1).getId(), TaskState.FAILED);
        scene.sim.advance(LONG);
    }
}
