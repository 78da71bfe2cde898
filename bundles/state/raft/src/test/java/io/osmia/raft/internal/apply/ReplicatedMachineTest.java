package io.osmia.raft.internal.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.raft.MemoryKeys;
import io.osmia.raft.MissingKey;
import io.osmia.raft.RaftLimits;
import io.osmia.raft.internal.check.GroupFiles;
import io.osmia.raft.internal.disk.FreeSpace;
import io.osmia.raft.internal.lifecycle.LifecycleEvent;
import io.osmia.raft.internal.seal.Sealer;
import io.osmia.raft.internal.write.PendingEntry;
import io.osmia.roles.LogTimings;
import io.osmia.store.Table;
import io.osmia.store.machine.StoreMachine;
import io.osmia.wire.osmia.LogEntry;
import io.osmia.wire.osmia.Transaction;
import io.osmia.wire.swarmkit.Node;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.statemachine.TransactionContext;
import org.junit.jupiter.api.Test;

/** The state machine reports the cause of a failure, since Ratis stops without giving one. */
class ReplicatedMachineTest {

    private final StoreMachine store = new StoreMachine();
    private final LinkedBlockingQueue<LifecycleEvent> events = new LinkedBlockingQueue<>();
    private final List<PendingEntry> applied = new ArrayList<>();

    private ReplicatedMachine machine(MemoryKeys keys, Consumer<PendingEntry> told) {
        Sealer sealer = new Sealer("cluster1", keys, MissingKey.NOBODY);
        FreeSpace space = new FreeSpace(() -> 1L << 40, System::nanoTime, 0);
        return new ReplicatedMachine(
                new GroupFiles(Path.of("unused")),
                store,
                new SnapshotTaker(store, sealer, space, RaftLimits.DEFAULT, index -> {}, LogTimings.NOBODY),
                new AppliedProgress(store),
                new StateChecks(1_000, () -> false, () -> {}),
                told,
                LifecycleEvent.of(1, events));
    }

    private static TransactionContext context(ReplicatedMachine machine, PendingEntry own) {
        return TransactionContext.newBuilder()
                .setStateMachine(machine)
                .setLogEntry(LogEntryProto.newBuilder()
                        .setTerm(1)
                        .setIndex(1)
                        .setStateMachineLogEntry(StateMachineLogEntryProto.getDefaultInstance())
                        .build())
                .build()
                .setStateMachineContext(own);
    }

    private Transaction creating(String id) {
        return store.propose(
                Instant.EPOCH,
                tx -> tx.create(Table.NODES, Node.newBuilder().setId(id).build()))
                .transaction();
    }

    private static PendingEntry entry(Transaction transaction) {
        return PendingEntry.of(1, LogEntry.newBuilder().addTransactions(transaction).build());
    }

    private void assertFailureIsTold() {
        assertThat(events).singleElement().isInstanceOf(LifecycleEvent.LogFailed.class);
    }

    @Test
    void anOwnEntryIsTold() {
        ReplicatedMachine machine = machine(MemoryKeys.first(), applied::add);
        PendingEntry own = entry(creating("a"));
        machine.applyTransaction(context(machine, own));
        assertThat(applied).containsExactly(own);
        assertThat(events).isEmpty();
    }

    /** A transaction that was not applied must not be acknowledged. */
    @Test
    void anOwnEntryWithAVersionThatWasTakenFails() {
        Transaction transaction = creating("a");
        store.abort();
        Transaction same = creating("b");
        assertThat(same.getVersion()).isEqualTo(transaction.getVersion());
        store.apply(transaction);
        ReplicatedMachine machine = machine(MemoryKeys.first(), applied::add);
        assertThatThrownBy(() -> machine.applyTransaction(context(machine, entry(same))))
                .hasRootCauseMessage("own entry 1 has versions of others");
        assertThat(applied).isEmpty();
        assertFailureIsTold();
    }

    @Test
    void anErrorWhileApplyingIsTold() {
        ReplicatedMachine machine = machine(MemoryKeys.first(), own -> {
            throw new OutOfMemoryError("of a test");
        });
        TransactionContext context = context(machine, entry(creating("a")));
        assertThatThrownBy(() -> machine.applyTransaction(context)).hasRootCauseMessage("of a test");
        assertFailureIsTold();
    }

    @Test
    void aSnapshotThatWasSentAndCannotBeLoadedIsTold() {
        ReplicatedMachine machine = machine(
                new MemoryKeys(1) {
                    @Override
                    public synchronized SortedSet<Integer> versions() {
                        throw new IllegalStateException("of a test");
                    }
                },
                applied::add);
        assertThatThrownBy(machine::reinitialize).hasMessage("of a test");
        assertFailureIsTold();
    }
}
