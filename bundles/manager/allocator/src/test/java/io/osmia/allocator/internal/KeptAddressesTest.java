package io.osmia.allocator.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KeptAddressesTest extends AllocatedCluster {

    /** The subnet has three addresses beside those of the gateway and the two services. */
    @BeforeEach
    void aMemberThatRanBeforeTheRecordsExisted() {
        network("back", "10.9.0.0/29");
        service("db", in("back").andThen(spec -> {
            spec.getReplicatedBuilder().setReplicas(1);
            spec.getTaskBuilder().getContainerBuilder().addMountsBuilder().setType(Mount.Type.VOLUME)
                    .setSource("db-{{.Task.Slot}}");
        }));
        service("web", in("back"));
        start();
        member("first");
        move("first", TaskState.RUNNING, "a");
        loseLeader();
        start();
    }

    private List<String> member(String id) {
        Task task = Task.newBuilder().setId(id).setServiceId("db").setSlot(1).setDesiredState(TaskState.RUNNING)
                .setSpec(service("db").getSpec().getTask()).build();
        store.update(1, tx -> tx.create(Table.TASKS, task));
        simulation.settle();
        return addresses(id);
    }

    private List<String> other(String id) {
        task(id, "web");
        simulation.settle();
        return addresses(id);
    }

    @Test
    void othersGetAKeptAddressOnlyIfThereIsNoOther() {
        move("first", TaskState.FAILED, "a");
        for (String id : List.of("w1", "w2", "w3")) {
            assertThat(other(id)).hasSize(1).isNotEqualTo(addresses("first"));
            move(id, TaskState.FAILED, "a");
        }
        other("w4");
        other("w5");
        assertThat(other("w6")).isEqualTo(addresses("first"));
        assertThat(member("second")).isEmpty();
    }

    @Test
    void aStoppedStackKeepsItsAddressesAndARemovedServiceDoesNot() {
        move("first", TaskState.SHUTDOWN, "a");
        List<String> kept = addresses("first");
        store.batch(1, List.of(tx -> tx.delete(Table.TASKS, "first")));
        change("db", spec -> {
            spec.getReplicatedBuilder().setReplicas(0);
            ServiceSettings.STOPPED.set(spec, "replicas=1");
        });
        assertThat(member("second")).isEqualTo(kept);

        store.batch(1, List.of(tx -> tx.delete(Table.SERVICES, "db")));
        simulation.settle();
        assertThat(RecordKind.SLOT_ADDRESSES.keys(store.view())).isEmpty();
    }

    @Test
    void aTaskOfARemovedNodeMayStillUseItsAddress() {
        move("first", TaskState.ORPHANED, "a");

        assertThat(member("second")).hasSize(1).isNotEqualTo(addresses("first"));
    }

    @Test
    void soMayATaskThatWasDeletedWhileItRan() {
        List<String> used = addresses("first");
        store.batch(1, List.of(tx -> tx.delete(Table.TASKS, "first")));

        assertThat(member("second")).hasSize(1).isNotEqualTo(used);
    }
}
