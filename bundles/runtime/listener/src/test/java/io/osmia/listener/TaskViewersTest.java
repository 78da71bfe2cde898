package io.osmia.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import io.osmia.roles.Credentials;
import io.osmia.settings.DockerSocket;
import io.osmia.settings.ServiceSettings;
import io.osmia.transport.Caller;
import io.osmia.wire.swarmkit.ListConfigsRequest;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.WatchMessage;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rule 7.9.9. */
class TaskViewersTest extends TwoManagers {

    private static final String WORKER = "worker";

    private final HeldWatches watches = new HeldWatches();

    @BeforeEach
    void assignATask() {
        leader.offer(watches);
        store(task -> {});
    }

    private void store(Consumer<Task.Builder> change, String... removed) {
        Task.Builder task = Task.newBuilder().setId("t1").setNodeId(WORKER).setDesiredState(TaskState.RUNNING);
        task.getServiceAnnotationsBuilder().putLabels(ServiceSettings.DOCKER_SOCKET.key(), "viewer");
        task.getSpecBuilder().getContainerBuilder().addMountsBuilder().setSource(DockerSocket.PATH);
        change.accept(task);
        List.of(leader, follower)
                .forEach(manager -> manager.services.addStore(new BlacklistingStore(removed).with(task.build())));
    }

    private static Channel forTask(ListenerFixture manager, String role) throws Exception {
        Metadata headers = new Metadata();
        headers.put(Caller.TASK, "t1");
        return ClientInterceptors.intercept(manager.withCertificate(WORKER, role, ListenerFixture.CLUSTER),
                MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static void assertRefused(Channel channel) throws Exception {
        assertThat(HeldWatches.open(channel).read().status().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
    }

    @Test
    void aWorkerReadsUntilItsTaskIsToStop() throws Exception {
        var watch = HeldWatches.open(forTask(leader, Credentials.WORKER_NAME)).read();
        var handler = watches.next();
        handler.onNext(WatchMessage.getDefaultInstance());
        store(task -> task.setDesiredState(TaskState.SHUTDOWN));
        handler.onNext(WatchMessage.getDefaultInstance());

        assertThat(watch.status().getDescription()).contains("is not to run a task t1");
        assertThat(watch.messages).hasSize(1);
    }

    @Test
    void neitherAWorkerNorAManagerChangesAnythingForItsTask() throws Exception {
        for (String role : List.of(Credentials.WORKER_NAME, Credentials.MANAGER_NAME)) {
            for (ListenerFixture manager : List.of(leader, follower)) {
                Channel channel = forTask(manager, role);
                assertThatThrownBy(() -> control(channel).createSecret(secret("s")))
                        .hasMessageContaining("PERMISSION_DENIED");
            }
        }
        assertThat(names).isEmpty();
    }

    @Test
    void aTaskReadsNoConfigs() throws Exception {
        Channel channel = forTask(leader, Credentials.WORKER_NAME);
        assertThatThrownBy(() -> control(channel).listConfigs(ListConfigsRequest.getDefaultInstance()))
                .hasMessageContaining("is not allowed on a task's socket");
    }

    @Test
    void theTaskMustBeALiveViewerOfThisNode() throws Exception {
        Channel worker = forTask(leader, Credentials.WORKER_NAME);
        for (Consumer<Task.Builder> change : List.<Consumer<Task.Builder>>of(
                task -> task.setId("another"),
                task -> task.setNodeId("another"),
                task -> task.getServiceAnnotationsBuilder().putLabels(ServiceSettings.DOCKER_SOCKET.key(), "swarm"),
                task -> task.getStatusBuilder().setState(TaskState.FAILED))) {
            store(change);
            assertRefused(worker);
        }
    }

    @Test
    void onlyANodeOfTheClusterCanCallForATask() throws Exception {
        assertRefused(forTask(leader, Credentials.VIEWER_NAME));
        store(task -> {}, WORKER);
        assertRefused(forTask(leader, Credentials.WORKER_NAME));
    }
}
