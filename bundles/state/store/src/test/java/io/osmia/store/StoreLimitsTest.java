package io.osmia.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.protobuf.ByteString;
import io.osmia.store.StoreException.Reason;
import io.osmia.store.machine.LocalStore;
import io.osmia.store.machine.StoreMachine;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Which writes the limits refuse, and which they never refuse. */
class StoreLimitsTest {

    private static final int MEBIBYTE = 1 << 20;
    private static final StoreLimits SMALL = new StoreLimits(4 * MEBIBYTE, 1000);

    private final LocalStore store = new LocalStore(() -> Instant.EPOCH, SMALL);

    private static Service replicated(String name, long replicas, int labelBytes) {
        Service.Builder service = Samples.service("id-of-" + name, name).toBuilder();
        service.getSpecBuilder().getReplicatedBuilder().setReplicas(replicas);
        service.getSpecBuilder().getAnnotationsBuilder().putLabels("big", "x".repeat(labelBytes));
        return service.build();
    }

    private static Service global(String name) {
        Service.Builder service = Samples.service("id-of-" + name, name).toBuilder();
        service.getSpecBuilder().getGlobalBuilder();
        return service.build();
    }

    private static Config config(int number, int bytes) {
        Config.Builder config = Samples.config("c" + number, "config" + number).toBuilder();
        config.getSpecBuilder().setData(ByteString.copyFrom(new byte[bytes]));
        return config.build();
    }

    private Service create(Service service) {
        return store.update(1, tx -> tx.create(Table.SERVICES, service));
    }

    private Service scale(String name, long replicas) {
        return store.update(1, tx -> {
            Service.Builder service = tx.get(Table.SERVICES, "id-of-" + name).toBuilder();
            service.getSpecBuilder().getReplicatedBuilder().setReplicas(replicas);
            return tx.update(Table.SERVICES, service.build());
        });
    }

    private static void isFull(ThrowingCallable change, String... texts) {
        assertThatThrownBy(change)
                .isInstanceOfSatisfying(
                        StoreException.class, e -> assertThat(e.reason()).isEqualTo(Reason.FULL))
                .hasMessageContainingAll(texts);
    }

    @Test
    void moreReplicasThanTheLimitAreRefusedWithTheLimit() {
        isFull(() -> create(replicated("web", 9_999_999_999L, 0)), "service web", "9999999999 tasks", "limit is 1000");
        isFull(() -> create(replicated("web", Long.MAX_VALUE, 0)), "limit is 1000");

        assertThat(store.view().count(Table.SERVICES)).isZero();
    }

    @Test
    void theTasksOfAllServicesCountTogetherHoweverTheyAreAskedFor() {
        create(replicated("one", 600, 0));
        create(replicated("two", 400, 0));

        isFull(() -> create(replicated("three", 1, 0)), "1001 tasks");
        isFull(() -> scale("two", 401), "1001 tasks");

        scale("one", 599);
        create(replicated("three", 1, 0));
    }

    @Test
    void aGlobalServiceCountsOnEachNodeAlsoOnThoseThatJoinLater() {
        create(replicated("web", 998, 0));
        create(global("agent"));
        store.update(1, tx -> tx.create(Table.NODES, Samples.node("n1", "one")));
        store.update(1, tx -> tx.create(Table.NODES, Samples.node("n2", "two")));

        isFull(() -> store.update(1, tx -> tx.create(Table.NODES, Samples.node("n3", "three"))), "node three", "1001");
        isFull(() -> create(global("other")), "1002 tasks");
    }

    @Test
    void manyShortLabelsCountWithTheirHeap() {
        Config.Builder labelled = config(1, 0).toBuilder();
        for (int i = 0; i < 40_000; i++) {
            labelled.getSpecBuilder().getAnnotationsBuilder().putLabels(Integer.toString(i), "");
        }

        isFull(() -> store.update(1, tx -> tx.create(Table.CONFIGS, labelled.build())), "config1", "limit is 4 MiB");
    }

    @Test
    void configsFillTheMemoryUpToTheLimitAndNoFurther() {
        for (int i = 0; i < 4; i++) {
            int number = i;
            store.update(1, tx -> tx.create(Table.CONFIGS, config(number, 1_000_000)));
        }

        isFull(() -> store.update(1, tx -> tx.create(Table.CONFIGS, config(9, 1_000_000))), "config9",
                "limit is 4 MiB");
        store.update(1, tx -> {
            tx.delete(Table.CONFIGS, "c0");
            return tx.create(Table.CONFIGS, config(9, 1_000_000));
        });
    }

    @Test
    void whatTasksRepeatOfTheirServiceCountsForEachOfThem() {
        isFull(() -> create(replicated("web", 100, 100_000)), "labels", "limit is 4 MiB");
        create(replicated("web", 10, 100_000));
        isFull(() -> scale("web", 100), "labels");
    }

    @Test
    void aSpecHasAGreatestSize() {
        isFull(() -> create(replicated("web", 1, StoreLimits.SPEC_BYTES)), "service web", "limit is 512000");
        create(replicated("web", 1, StoreLimits.SPEC_BYTES - 1000));
        // the update writes both the former spec and the new one
        scale("web", 2);
    }

    @Test
    void eachStepOfABatchIsJudgedByItself() {
        List<Consumer<Tx>> steps = List.of(
                tx -> tx.create(Table.SERVICES, replicated("one", 900, 0)),
                tx -> tx.create(Table.SERVICES, replicated("two", 900, 0)),
                tx -> tx.create(Table.SERVICES, replicated("three", 100, 0)));

        List<StoreException> refusals = store.batch(1, steps);

        assertThat(refusals.get(0)).isNull();
        assertThat(refusals.get(1)).hasMessageContaining("1800 tasks");
        assertThat(refusals.get(2)).isNull();
    }

    @Test
    void whatAFormerBuildLetInIsKeptAndCanBeWorkedWith() throws IOException {
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        try (StoreMachine former = new StoreMachine(new StoreLimits(Long.MAX_VALUE, Long.MAX_VALUE))) {
            former.apply(former.propose(Instant.EPOCH, tx -> tx.create(
                    Table.SERVICES, replicated("web", 9_999_999_999L, 0))).transaction());
            former.apply(former.propose(Instant.EPOCH, tx -> tx.create(Table.CONFIGS, config(1, 1_000_000)))
                    .transaction());
            former.writeSnapshot(former.committed(), snapshot);
        }
        try (StoreMachine machine = new StoreMachine(new StoreLimits(1000, 10))) {
            machine.restore(new ByteArrayInputStream(snapshot.toByteArray()));

            machine.propose(Instant.EPOCH, tx -> {
                Service service = tx.get(Table.SERVICES, "id-of-web");
                return tx.update(Table.SERVICES, service.toBuilder().setPreviousSpec(service.getSpec()).build());
            });
            machine.propose(Instant.EPOCH, tx -> tx.create(Table.TASKS, Task.newBuilder().setId("t").build()));
            isFull(() -> machine.propose(Instant.EPOCH, tx -> tx.create(Table.CONFIGS, config(2, 1))), "limit");
            machine.propose(Instant.EPOCH, tx -> {
                tx.delete(Table.SERVICES, "id-of-web");
                tx.delete(Table.CONFIGS, "c1");
                return tx.create(Table.SERVICES, replicated("new", 0, 0));
            });
        }
    }

    @Test
    void theLimitsFollowTheHeap() {
        // what Java reports for -Xmx512m
        StoreLimits usual = StoreLimits.ofHeap(518_979_584);

        assertThat(usual).isEqualTo(new StoreLimits(194_617_344, 100_000));
        assertThat(StoreLimits.ofHeap(2L << 30).tasks()).isEqualTo(400_000);
        assertThat(StoreLimits.ofHeap(64L << 20).tasks()).isEqualTo(100_000);
    }
}
