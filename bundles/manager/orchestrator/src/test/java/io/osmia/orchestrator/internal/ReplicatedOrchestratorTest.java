package io.osmia.orchestrator.internal;

import static io.osmia.orchestrator.internal.Scene.image;
import static io.osmia.orchestrator.internal.Scene.replicas;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.orchestrator.internal.service.ReplicatedDiff;
import io.osmia.orchestrator.internal.service.ReplicatedOrchestrator;
import io.osmia.orchestrator.internal.task.TaskDiff;
import io.osmia.store.By;
import io.osmia.store.Subscription;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Reactor;
import io.osmia.store.loop.Reconciliation;
import io.osmia.wire.swarmkit.EndpointSpec;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ReplicatedOrchestratorTest {

    private final Scene scene = new Scene();

    @Test
    void aServiceThatWasThereBeforeGetsItsTasks() {
        String web = scene.service("web", 2);
        scene.replicated();
        assertThat(scene.tasks(web)).extracting(Task::getSlot).containsExactlyInAnyOrder(1L, 2L);
        assertThat(scene.tasks(web)).allSatisfy(t -> {
            assertThat(t.getDesiredState()).isEqualTo(TaskState.RUNNING);
            assertThat(t.getStatus().getState()).isEqualTo(TaskState.NEW);
            assertThat(t.getStatus().getMessage()).isEqualTo("created");
        });
    }

    @Test
    void aNewServiceGetsTasksThatCarryItsName() {
        scene.replicated();
        String web = scene.service("web", 3);
        assertThat(scene.tasks(web)).hasSize(3).allSatisfy(t -> {
            assertThat(t.getServiceAnnotations().getName()).isEqualTo("web");
            assertThat(t.getSpec()).isEqualTo(scene.get(web).getSpec().getTask());
            assertThat(t.hasSpecVersion()).isTrue();
            assertThat(t.hasEndpoint()).isTrue();
        });
    }

    @Test
    void scalingDownRemovesTheRest() {
        scene.replicated();
        String web = scene.service("web", 3);
        scene.update(web, replicas(1));
        assertThat(scene.tasks(web))
                .extracting(Task::getDesiredState)
                .containsExactlyInAnyOrder(TaskState.RUNNING, TaskState.REMOVE, TaskState.REMOVE);
    }

    @Test
    void aTaskThatIsDeletedComesBack() {
        scene.replicated();
        String web = scene.service("web", 1);
        String first = scene.live(web, 1).getId();
        scene.removeTask(first);
        assertThat(scene.live(web, 1).getId()).isNotEqualTo(first);
    }

    @Test
    void theTasksOfADeletedServiceAreToBeRemoved() {
        scene.replicated();
        String web = scene.service("web", 2);
        scene.removeService(web);
        assertThat(scene.tasks(web)).hasSize(2).allMatch(t -> t.getDesiredState() == TaskState.REMOVE);
    }

    @Test
    void theUnassignedTaskGoesFirst() {
        scene.replicated();
        String web = scene.service("web", 7);
        place(web, 1, "a", 2, "b", 3, "b", 5, "c", 6, "c", 7, "c");
        scene.update(web, replicas(6));
        assertThat(scene.live(web)).extracting(Task::getSlot).containsExactlyInAnyOrder(1L, 2L, 3L, 5L, 6L, 7L);
    }

    @Test
    void theFullestNodeGivesFirst() {
        scene.replicated();
        String web = scene.service("web", 6);
        place(web, 1, "c", 2, "c", 3, "c", 4, "b", 5, "b", 6, "a");
        scene.update(web, replicas(4));
        assertThat(scene.live(web)).extracting(Task::getNodeId).containsExactlyInAnyOrder("a", "b", "c", "c");
        scene.update(web, replicas(3));
        assertThat(scene.live(web)).extracting(Task::getNodeId).containsExactlyInAnyOrder("a", "b", "c");
    }

    @Test
    void amongEqualsTheOneThatDoesNotRunYetLosesThenTheHigherSlot() {
        scene.replicated();
        String web = scene.service("web", 4);
        place(web, 1, "a", 2, "b", 3, "a", 4, "b");
        scene.observe(scene.live(web, 3).getId(), TaskState.RUNNING);
        scene.observe(scene.live(web, 2).getId(), TaskState.RUNNING);
        scene.observe(scene.live(web, 4).getId(), TaskState.RUNNING);
        scene.update(web, replicas(2));
        assertThat(scene.live(web)).extracting(Task::getSlot).containsExactlyInAnyOrder(2L, 3L);
    }

    private void place(String service, Object... slotAndNode) {
        for (int i = 0; i < slotAndNode.length; i += 2) {
            String node = (String) slotAndNode[i + 1];
            scene.node(node);
            scene.assign(scene.live(service, (Integer) slotAndNode[i]).getId(), node);
        }
    }

    @Test
    void growingAgainUsesTheLowestFreeNumbers() {
        scene.replicated().reaper().workers();
        scene.node("a");
        String web = scene.service("web", 4);
        scene.removeTask(scene.live(web, 2).getId());
        assertThat(scene.live(web)).extracting(Task::getSlot).containsExactlyInAnyOrder(1L, 2L, 3L, 4L);
        scene.update(web, replicas(1));
        scene.update(web, replicas(3));
        assertThat(scene.live(web)).extracting(Task::getSlot).containsExactlyInAnyOrder(1L, 2L, 3L);
    }

    @Test
    void growingAgainWaitsForTheTaskThatStillStopsInTheSlot() {
        scene.node("a");
        scene.replicated().workers();
        String web = scene.service("web", 2, image("stubborn"));
        Task old = scene.live(web, 2);
        scene.update(web, replicas(1));
        scene.update(web, replicas(2));
        assertThat(scene.live(web, 2).getStatus().getState()).isEqualTo(TaskState.READY);
        scene.observe(old.getId(), TaskState.SHUTDOWN);
        assertThat(scene.live(web, 2).getStatus().getState()).isEqualTo(TaskState.RUNNING);
    }

    @Test
    void aTaskFoundRejectedIsReplacedInItsSlot() {
        String web = scene.service("web", 1);
        scene.node("a");
        scene.stored("t", web, 1, "a", TaskState.RUNNING, TaskState.REJECTED);
        scene.replicated();
        assertThat(scene.task("t").getDesiredState()).isEqualTo(TaskState.SHUTDOWN);
        assertThat(scene.live(web, 1).getDesiredState()).isEqualTo(TaskState.READY);
    }

    @Test
    void ofAFailedAndARunningTaskOnlyTheFailedIsReplaced() {
        String web = scene.service("web", 2);
        scene.node("a");
        scene.stored("failed", web, 1, "a", TaskState.RUNNING, TaskState.FAILED);
        scene.stored("running", web, 2, "a", TaskState.RUNNING, TaskState.RUNNING);
        scene.replicated();
        assertThat(scene.task("failed").getDesiredState()).isEqualTo(TaskState.SHUTDOWN);
        assertThat(scene.live(web, 2).getId()).isEqualTo("running");
        assertThat(scene.live(web)).hasSize(2);
    }

    @Test
    void aTaskFoundOnADownNodeIsReplaced() {
        String web = scene.service("web", 1);
        scene.down("a");
        scene.stored("t", web, 1, "a", TaskState.RUNNING, TaskState.RUNNING);
        scene.replicated();
        assertThat(scene.task("t").getDesiredState()).isEqualTo(TaskState.SHUTDOWN);
        assertThat(scene.live(web, 1).getNodeId()).isEmpty();
    }

    @Test
    void onlyDrainedDownAndMissingNodesAreLeft() {
        String web = scene.service("web", 6);
        scene.drain("drained");
        scene.down("down");
        scene.node("unknown", NodeStatus.State.UNKNOWN, NodeSpec.Availability.ACTIVE);
        scene.pause("paused");
        String[] nodes = {"drained", "down", "missing", "unknown", "paused", ""};
        for (int i = 0; i < nodes.length; i++) {
            scene.stored("t" + (i + 1), web, i + 1, nodes[i], TaskState.RUNNING, TaskState.NEW);
        }
        scene.replicated();
        assertThat(scene.live(web)).hasSize(6);
        assertThat(scene.live(web)).extracting(Task::getId).contains("t4", "t5", "t6");
        assertThat(scene.live(web)).extracting(Task::getId).doesNotContain("t1", "t2", "t3");
    }

    @Test
    void aTaskThatIsPlacedOnADrainedNodeIsReplaced() {
        scene.replicated();
        String web = scene.service("web", 1);
        scene.drain("a");
        String first = scene.live(web, 1).getId();
        scene.assign(first, "a");
        assertThat(scene.live(web, 1).getId()).isNotEqualTo(first);
    }

    @Test
    void drainingAndDeletingANodeReplacesItsTasks() {
        scene.replicated().workers();
        scene.node("a");
        String web = scene.service("web", 1);
        scene.node("b");
        scene.drain("a");
        assertThat(scene.live(web, 1).getNodeId()).isEqualTo("b");
        scene.node("c");
        scene.removeNode("b");
        assertThat(scene.live(web, 1).getNodeId()).isEqualTo("c");
    }

    @Test
    void zeroReplicasKeepTheServiceAndNoTask() {
        scene.replicated();
        String web = scene.service("web", 2);
        scene.update(web, replicas(0));
        assertThat(scene.tasks(web)).hasSize(2).allMatch(t -> t.getDesiredState() == TaskState.REMOVE);
        assertThat(scene.get(web)).isNotNull();
    }

    @Test
    void tasksWhoseServiceIsGoneAreDeletedByANewLeaderWhenTheyHaveStopped() {
        scene.stored("t", "gone", 1, "", TaskState.RUNNING, TaskState.NEW);
        scene.stored("running", "gone", 2, "a", TaskState.RUNNING, TaskState.RUNNING);
        scene.replicated().reaper();
        scene.sim.advance(Duration.ofSeconds(10));
        assertThat(scene.exists("t")).isFalse();
        assertThat(scene.task("running").getDesiredState()).isEqualTo(TaskState.REMOVE);
        scene.observe("running", TaskState.SHUTDOWN);
        scene.sim.advance(Duration.ofSeconds(10));
        assertThat(scene.exists("running")).isFalse();
    }

    @Test
    void aGreedyServiceDoesNotHoldUpTheOthers() {
        scene.service("greedy", 2L * TaskDiff.AT_ONCE + 1);
        scene.service("modest", 1);
        Reactor orchestrator = orchestrator();
        orchestrator.start(scene.sim.store().view(), scene.sim.now());
        orchestrator.tick(scene.sim.now());
        assertThat(scene.live("service-modest")).hasSize(1);
        assertThat(scene.live("service-greedy")).hasSize(TaskDiff.AT_ONCE);
        assertThat(orchestrator.deadline()).isBeforeOrEqualTo(scene.sim.now());
        tick(orchestrator, 2);
        assertThat(scene.live("service-greedy")).hasSize(2 * TaskDiff.AT_ONCE + 1);
        // one more pass, since the service's tasks may have changed meanwhile
        tick(orchestrator, 1);
        assertThat(orchestrator.deadline()).isNull();
    }

    @Test // rule 2.3
    void onlyFullStepsWithoutNetworksAndPortsSkipTheAllocator() {
        String plain = scene.service("plain", TaskDiff.AT_ONCE + 1);
        String attached = scene.service("attached", TaskDiff.AT_ONCE);
        String published = scene.service("published", TaskDiff.AT_ONCE);
        scene.update(attached, spec -> spec.setTask(
                spec.getTask().toBuilder().addNetworks(NetworkAttachmentConfig.newBuilder().setTarget("net"))));
        scene.update(published, spec -> spec.setEndpoint(EndpointSpec.newBuilder()
                .addPorts(PortConfig.newBuilder().setPublishMode(PortConfig.PublishMode.HOST))));
        Reactor orchestrator = orchestrator();
        orchestrator.start(scene.sim.store().view(), scene.sim.now());

        tick(orchestrator, 3);

        assertThat(scene.sim.store().view().count(Table.TASKS)).isEqualTo(3 * TaskDiff.AT_ONCE + 1);
        assertThat(scene.sim.store().view().find(Table.TASKS, By.observed(TaskState.PENDING))).hasSize(TaskDiff.AT_ONCE)
                .allMatch(task -> task.getServiceId().equals(plain));
    }

    @Test
    void aGreedyServiceIsShrunkAndRemovedByStepsToo() throws InterruptedException {
        String greedy = scene.service("greedy", 3L * TaskDiff.AT_ONCE);
        Reactor orchestrator = orchestrator();
        orchestrator.start(scene.sim.store().view(), scene.sim.now());
        tick(orchestrator, 3);
        assertThat(scene.live(greedy)).hasSize(3 * TaskDiff.AT_ONCE);
        Subscription commits = scene.sim.store().subscribe("test", 10);

        scene.update(greedy, replicas(TaskDiff.AT_ONCE + 1));
        hand(commits, orchestrator);
        tick(orchestrator, 1);
        assertThat(scene.live(greedy)).hasSize(2 * TaskDiff.AT_ONCE);
        tick(orchestrator, 1);
        assertThat(scene.live(greedy)).hasSize(TaskDiff.AT_ONCE + 1);
        // removed tasks that never ran are deleted too
        tick(orchestrator, 3);
        assertThat(scene.tasks(greedy)).hasSize(TaskDiff.AT_ONCE + 1);
        assertThat(orchestrator.deadline()).isNull();

        Subscription removal = scene.sim.store().subscribe("test", 10);
        scene.removeService(greedy);
        hand(removal, orchestrator);
        tick(orchestrator, 1);
        assertThat(scene.live(greedy)).hasSize(1);
        tick(orchestrator, 1);
        assertThat(scene.live(greedy)).isEmpty();
        tick(orchestrator, 1);
        assertThat(orchestrator.deadline()).isNull();
    }

    private Reactor orchestrator() {
        return new Reconciliation(
                scene.sim.store(), 1,
                new ReplicatedOrchestrator(scene.sim.ids(), Scene::match));
    }

    private void tick(Reactor orchestrator, int times) {
        for (int i = 0; i < times; i++) {
            orchestrator.tick(scene.sim.now());
        }
    }

    private void hand(Subscription commits, Reactor orchestrator) throws InterruptedException {
        assertThat(commits.poll(Duration.ZERO))
                .isInstanceOfSatisfying(
                        Subscription.Committed.class, next -> orchestrator.commit(next.commit(), scene.sim.now()));
    }

    @Test
    void aServiceOfAFormerBuildThatAsksForMoreThanTheLimitGetsNoMore() {
        String web = scene.service("web", 50);
        View view = scene.sim.store().view();
        TaskDiff plan = ReplicatedDiff.of(view, scene.get(web), 20);

        assertThat(plan.create()).hasSize(20);
    }

    @Test
    void anAnswerToACommitDoesNotWait() {
        scene.replicated();
        String web = scene.service("web", 1);
        assertThat(scene.live(web)).hasSize(1);
        assertThat(scene.sim.now()).isEqualTo(Scene.START);
        scene.sim.advance(Duration.ofMinutes(10));
        assertThat(scene.tasks(web)).hasSize(1);
    }
}
