package io.osmia.control.internal.machines;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.notification.Problem;
import io.osmia.control.calls.StoreAccess;
import io.osmia.model.NodeCondition;
import io.osmia.store.Table;
import io.osmia.store.machine.LocalStore;
import io.osmia.transport.NodeCallRegistry;
import io.osmia.wire.swarmkit.Node;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConditionWatchTest {

    private final LocalStore store = new LocalStore(() -> Instant.EPOCH);
    private volatile List<String> codes = List.of();

    @ParameterizedTest
    @CsvSource({"LOOP_FAILING, loop-failing", "UNMEASURED, node-unmeasured", "PRESSURE, node-pressure",
        "DISK_LOW, disk-low", "DISK_FULL, disk-full", "DISK_STALLED, disk-stalled", "MEMORY_LOW, memory-low",
        "CLOCK_OFF, clock-off", "DISK_UNWRITABLE, disk-unwritable"})
    void aConditionIsAProblemWhileTheNodeHasIt(NodeCondition condition, String code) {
        Node.Builder node = Node.newBuilder().setId("a");
        node.getDescriptionBuilder().getEngineBuilder().putLabels(condition.label(), "a cause");
        store.update(1, tx -> tx.create(Table.NODES, node.build()));
        try (ConditionWatch watch =
                new ConditionWatch(new StoreAccess(store, 1, () -> Instant.EPOCH, () -> "id"), new NodeCallRegistry<>(),
                        (_, problems) -> codes = problems.stream().map(Problem::code).toList())) {
            Awaitility.await().until(() -> codes.equals(List.of(code)));

            store.update(1, tx -> tx.update(Table.NODES, NodeCondition.set(tx.get(Table.NODES, "a"), Map.of())));
            watch.wake();
            Awaitility.await().until(() -> codes.isEmpty());
        }
    }

    @ParameterizedTest
    @CsvSource({"/var, disk-full", "/srv, disk-low disk-full"})
    void aFullDiskIsNotAlsoLow(String lowDisk, String expected) {
        Node.Builder node = Node.newBuilder().setId("a");
        node.getDescriptionBuilder().getEngineBuilder()
                .putLabels(NodeCondition.DISK_LOW.label(),
                        "the disk of " + lowDisk + " is nearly full: free space fell below 2048 MiB")
                .putLabels(NodeCondition.DISK_FULL.label(),
                        "the disk of /var is nearly full: free space fell below 1024 MiB");
        store.update(1, tx -> tx.create(Table.NODES, node.build()));
        try (ConditionWatch _ =
                new ConditionWatch(new StoreAccess(store, 1, () -> Instant.EPOCH, () -> "id"), new NodeCallRegistry<>(),
                        (_, problems) -> codes = problems.stream().map(Problem::code).toList())) {
            Awaitility.await().until(() -> !codes.isEmpty());
            assertThat(codes).containsExactly(expected.split(" "));
        }
    }
}
