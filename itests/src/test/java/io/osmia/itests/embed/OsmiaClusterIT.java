package io.osmia.itests.embed;

import static io.osmia.itests.harness.Node.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import com.google.protobuf.util.Durations;
import io.osmia.client.ServiceHandle;
import io.osmia.embed.NodeState;
import io.osmia.itests.harness.JvmLog;
import io.osmia.junit.ClusterNode;
import io.osmia.junit.OsmiaCluster;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The JUnit extension, and what only several embedded nodes show. */
class OsmiaClusterIT {

    static {
        JvmLog.quiet();
    }

    @RegisterExtension
    static final OsmiaCluster CLUSTER = OsmiaCluster.managers(3).workers(1);

    private static ServiceHandle converged(String name, int replicas) {
        ServiceSpec.Builder spec = OsmiaCluster.service(name, replicas);
        spec.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.RestartCondition.ANY)
                .setDelay(Durations.ZERO);
        return CLUSTER.client().services().create(spec.build()).awaitConverged(SOON, Duration.ZERO);
    }

    private static List<Task> running(ServiceHandle service) {
        return service.tasks().stream().filter(task -> task.getStatus().getState() == TaskState.RUNNING).toList();
    }

    @Test
    void aTaskThatIsToldToExitIsReplaced() {
        ServiceHandle service = converged("exits", 1);
        Task first = running(service).getFirst();

        CLUSTER.nodeOf(first).machine().exit(first.getId(), 3);

        await().atMost(SOON).until(() -> running(service).stream().anyMatch(now -> !now.getId().equals(first.getId())));
        assertThat(CLUSTER.client().tasks().get(first.getId()).getStatus().getContainer().getExitCode()).isEqualTo(3);
    }

    @Test
    void aLeaderTaskMovesWithTheLeadership() {
        Set<ClusterNode> acting = ConcurrentHashMap.newKeySet();
        CLUSTER.nodes().forEach(node -> node.embedded().whileLeading(client -> {
            client.nodes().list();
            acting.add(node);
            try {
                new CountDownLatch(1).await();
            } finally {
                acting.remove(node);
            }
        }));
        await().atMost(SOON).until(() -> acting.equals(Set.of(CLUSTER.leader())));

        CLUSTER.changeLeader();
        await().atMost(SOON).until(() -> acting.equals(Set.of(CLUSTER.leader())));

        ClusterNode stopped = CLUSTER.leader();
        stopped.stop();
        assertThat(acting).as("close waits for the task").doesNotContain(stopped);
        await().atMost(SOON).until(() -> acting.equals(Set.of(CLUSTER.leader())));
        converged("without-a-manager", 0);
        stopped.start();
    }

    @Test
    void theClusterStartsAgainWithItsTasks() {
        ServiceHandle service = converged("kept", 4);
        List<String> before = running(service).stream().map(Task::getId).toList();

        CLUSTER.nodes().forEach(node -> node.embedded().stop());
        CLUSTER.nodes().forEach(ClusterNode::stop);
        assertThatThrownBy(service::tasks).hasMessage("FAILED_PRECONDITION: this node has stopped");
        CLUSTER.startAll();

        service.awaitConverged(SOON, Duration.ZERO);
        assertThat(running(service)).extracting(Task::getId).containsExactlyInAnyOrderElementsOf(before);
    }

    @Test
    void theClientOfANodeFollowsItsRole() {
        ClusterNode worker = CLUSTER.node("worker-1");
        assertThatThrownBy(() -> worker.embedded().client().nodes().list()).hasMessageContaining("is a worker");

        CLUSTER.client().nodes().update(worker.id(), spec -> spec.toBuilder().setDesiredRole(NodeRole.MANAGER).build());
        worker.embedded().await(NodeState::isManager, SOON);
        assertThat(worker.embedded().client().nodes().list()).hasSize(4);

        CLUSTER.client().nodes().update(worker.id(), spec -> spec.toBuilder().setDesiredRole(NodeRole.WORKER).build());
        worker.embedded().await(state -> !state.isManager(), SOON);
        await().atMost(SOON).until(() -> !CLUSTER.client().nodes().get(worker.id()).hasManagerStatus());
    }
}
