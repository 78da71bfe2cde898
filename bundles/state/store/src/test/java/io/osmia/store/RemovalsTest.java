package io.osmia.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.store.StoreException.Reason;
import io.osmia.store.machine.StoreMachine;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Instant;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Which changes are accepted when the log is short of disk space. */
class RemovalsTest {

    private final StoreMachine machine = new StoreMachine();

    RemovalsTest() {
        machine.propose(Instant.EPOCH, tx -> {
            Service.Builder web = Samples.service("web", "web").toBuilder();
            web.getSpecBuilder().getReplicatedBuilder().setReplicas(2);
            tx.create(Table.SERVICES, web.build());
            return tx.create(
                    Table.TASKS,
                    Task.newBuilder().setId("t").setDesiredState(TaskState.RUNNING).build());
        });
    }

    private void remove(Consumer<Tx> body) {
        machine.proposeRemoval(Instant.EPOCH, tx -> {
            body.accept(tx);
            return "";
        }, _ -> true);
    }

    private void isRefused(Consumer<Tx> body) {
        assertThatThrownBy(() -> remove(body)).hasMessage(Reason.NO_SPACE.text());
    }

    private static void scale(Tx tx, long replicas) {
        Service.Builder web = tx.get(Table.SERVICES, "web").toBuilder();
        web.getSpecBuilder().getReplicatedBuilder().setReplicas(replicas);
        tx.update(Table.SERVICES, web.build());
    }

    private static void report(Tx tx, TaskState desired, String message) {
        Task.Builder task = tx.get(Table.TASKS, "t").toBuilder().setDesiredState(desired);
        task.getStatusBuilder().setMessage(message);
        tx.update(Table.TASKS, task.build());
    }

    @Test
    void aServiceIsRemovedWithAllThatItsTasksGoThrough() {
        remove(tx -> tx.delete(Table.SERVICES, "web"));
        remove(tx -> report(tx, TaskState.REMOVE, ""));
        remove(tx -> report(tx, TaskState.REMOVE, "shut down"));
        remove(tx -> tx.delete(Table.TASKS, "t"));

        assertThat(machine.tentative().count(Table.TASKS)).isZero();
    }

    @Test
    void aServiceIsScaledDownAndNotUp() {
        isRefused(tx -> scale(tx, 3));
        isRefused(tx -> scale(tx, 2));
        remove(tx -> scale(tx, 0));
    }

    @Test
    void whatAddsWaits() {
        isRefused(tx -> tx.create(Table.SERVICES, Samples.service("other", "other")));
        isRefused(tx -> report(tx, TaskState.RUNNING, "runs"));
        isRefused(tx -> tx.create(
                Table.TASKS,
                Task.newBuilder().setId("new").setDesiredState(TaskState.REMOVE).build()));
    }
}
