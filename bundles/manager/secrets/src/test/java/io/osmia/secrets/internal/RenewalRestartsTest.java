package io.osmia.secrets.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.loop.Reconciliation;
import io.osmia.store.loop.Simulation;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rule 9.5.6. */
class RenewalRestartsTest {

    private final Store store = new Simulation(Instant.EPOCH).store();
    private Instant givenUntil = Instant.MIN;

    private void create(TaskState state) {
        Secret.Builder secret = Secret.newBuilder().setId("s");
        secret.getSpecBuilder().getAnnotationsBuilder().setName("db");
        secret.getSpecBuilder().getDriverBuilder().setName("vault");
        Service.Builder service = Service.newBuilder().setId("web");
        service.getSpecBuilder().getAnnotationsBuilder().setName("web");
        service.getSpecBuilder().getTaskBuilder().getContainerBuilder().putLabels("osmia.on-secret-renewal", "restart")
                .addSecretsBuilder().setSecretId("s");
        Task.Builder task = Task.newBuilder().setId("t").setServiceId("web").setSpec(service.getSpec().getTask())
                .setDesiredState(TaskState.RUNNING);
        task.getStatusBuilder().setState(state);
        store.update(1, tx -> List.of(tx.create(Table.SECRETS, secret.build()),
                tx.create(Table.SERVICES, service.build()), tx.create(Table.TASKS, task.build())));
    }

    private Service service() {
        return Objects.requireNonNull(store.view().get(Table.SERVICES, "web"));
    }

    private void change(Consumer<Service.Builder> change) {
        Service.Builder service = service().toBuilder();
        change.accept(service);
        store.update(1, tx -> tx.update(Table.SERVICES, service.build()));
    }

    private long restartsAfterANewLeaderSees(String digest) {
        RenewalRestarts restarts = new RenewalRestarts();
        Reconciliation loop = new Reconciliation(store, 1, restarts);
        loop.start(store.view(), Instant.EPOCH);
        restarts.sharedValue("s", digest, store.view(), givenUntil);
        loop.tick(Instant.EPOCH);
        return service().getSpec().getTask().getForceUpdate();
    }

    @Test
    void eachNewValueCausesOneRestart() {
        create(TaskState.RUNNING);
        assertThat(Stream.of("a", "a", "b", "b", "a").map(this::restartsAfterANewLeaderSees)).containsExactly(0L, 0L,
                1L, 1L, 2L);
    }

    @Test
    void tasksThatNeverHadTheFormerValueStay() {
        create(TaskState.ASSIGNED);
        assertThat(Stream.of("a", "b").map(this::restartsAfterANewLeaderSees)).containsExactly(0L, 0L);
    }

    @Test
    void aTaskThatPullsItsImageMayHaveTheFormerValue() {
        create(TaskState.PREPARING);
        givenUntil = Instant.MAX;

        assertThat(Stream.of("a", "b").map(this::restartsAfterANewLeaderSees)).containsExactly(0L, 1L);
    }

    @Test
    void aRestartWaitsForTheEndOfAnUpdate() {
        create(TaskState.RUNNING);
        restartsAfterANewLeaderSees("a");
        change(service -> service.getSpecBuilder().getTaskBuilder().getContainerBuilder().setImage("new"));
        assertThat(restartsAfterANewLeaderSees("b")).isZero();
        change(service -> service.getUpdateStatusBuilder().setState(UpdateState.PAUSED));
        assertThat(restartsAfterANewLeaderSees("c")).isZero();
        change(service -> service.getUpdateStatusBuilder().setState(UpdateState.COMPLETED));
        assertThat(restartsAfterANewLeaderSees("c")).isOne();
    }
}
