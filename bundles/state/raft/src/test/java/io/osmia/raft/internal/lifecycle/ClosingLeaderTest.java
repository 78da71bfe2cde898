package io.osmia.raft.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import io.osmia.raft.Configs;
import io.osmia.raft.MemoryKeys;
import io.osmia.raft.MissingKey;
import io.osmia.raft.RaftConfig;
import io.osmia.raft.RaftIdentity;
import io.osmia.raft.RaftLimits;
import io.osmia.raft.internal.apply.AppliedProgress;
import io.osmia.raft.internal.apply.ReplicatedMachine;
import io.osmia.raft.internal.apply.SnapshotTaker;
import io.osmia.raft.internal.apply.StateChecks;
import io.osmia.raft.internal.disk.FreeSpace;
import io.osmia.raft.internal.ratis.LogWriter;
import io.osmia.raft.internal.ratis.RatisServer;
import io.osmia.raft.internal.recovery.GroupStorage;
import io.osmia.raft.internal.seal.Sealer;
import io.osmia.raft.internal.write.PendingEntry;
import io.osmia.roles.LogTimings;
import io.osmia.store.machine.StoreMachine;
import io.osmia.wire.osmia.LogEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When Ratis closes, the state machine keeps the log open for the thread that still leads. */
@SuppressWarnings("SynchronizeOnNonFinalField") // the tests hold the monitors of Ratis, which are set once for each test
class ClosingLeaderTest {

    private static final Duration LONG = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private final StoreMachine store = new StoreMachine();
    private final LinkedBlockingQueue<LifecycleEvent> events = new LinkedBlockingQueue<>();
    private ReplicatedMachine machine;
    private RatisServer ratis;
    private RaftServer.Division division;

    @BeforeEach
    void lead() throws IOException {
        RaftConfig config = Configs.alone(
                directory,
                new RaftIdentity("cluster1", 0x5eed, "node1"),
                "127.0.0.1:4242",
                true,
                () -> Instant.EPOCH, RaftLimits.DEFAULT);
        new GroupStorage(config).prepare();
        Sealer sealer = new Sealer("cluster1", MemoryKeys.first(), MissingKey.NOBODY);
        FreeSpace space = new FreeSpace(() -> 1L << 40, System::nanoTime, 0);
        machine = new ReplicatedMachine(
                new GroupStorage(config).files(),
                store,
                new SnapshotTaker(store, sealer, space, RaftLimits.DEFAULT, index -> {}, LogTimings.NOBODY),
                new AppliedProgress(store),
                new StateChecks(1_000, () -> false, () -> {}),
                own -> {},
                LifecycleEvent.of(1, events));
        RatisServer.Owner owner =
                new RatisServer.Owner((entry, cause) -> {}, () -> CompletableFuture.completedFuture(0L));
        ratis = RatisServer.start(config, null, machine, owner);
        division = machine.getServer().join().getDivision(machine.getGroupId());
        soon().until(() -> ratis.members().leads());
    }

    @AfterEach
    void close() {
        ratis.close(LONG);
    }

    private static ConditionFactory soon() {
        return await().atMost(LONG).pollInterval(Duration.ofMillis(5));
    }

    @Test
    void whoEndsLeadingWaitsForWhatIsBeingDoneToTheLog() throws InterruptedException {
        Thread ending = new Thread(() -> machine.notifyNotLeader(List.of()));
        synchronized (division) {
            ending.start();
            soon().until(() -> EnumSet.of(Thread.State.BLOCKED, Thread.State.TERMINATED)
                    .contains(ending.getState()));
            assertThat(ending.getState()).isEqualTo(Thread.State.BLOCKED);
        }
        ending.join();
    }

    @Test
    void whoWinsAnElectionWhileItClosesDoesNotLead() {
        events.clear();
        machine.notifyLeaderChanged(division.getMemberId(), division.getId());
        assertThat(events).containsExactly(new LifecycleEvent.LeaderChanged(1));

        ratis.close(LONG);
        assertThatThrownBy(() -> machine.notifyLeaderChanged(division.getMemberId(), division.getId()))
                .hasMessageContaining("closes");
    }

    @Test
    void anEntryThatFailsDuringTheCloseDoesNotHoldItUp() throws IOException {
        long term = ratis.term();
        soon().until(() -> ratis.leadsIn(term));
        synchronized (machine) {
            ratis.append(PendingEntry.of(term, LogEntry.getDefaultInstance()), new byte[1]);
            soon().until(() -> isInside("applyTransaction", Thread.State.BLOCKED));
            machine.detach();
            ratis.close(Duration.ZERO);
            soon().until(() -> isInside("stopAndJoin", Thread.State.WAITING));
        }
        soon().until(ratis::closed);
    }

    @Test
    void aCloseEndsWhileTheThreadOfAFailedEntryIsClosingRatis() throws IOException, InterruptedException {
        long term = ratis.term();
        soon().until(() -> ratis.leadsIn(term));
        Thread closing = new Thread(() -> {
            synchronized (division) {
                soon().until(() -> isInside("checkStateAndClose", Thread.State.BLOCKED));
                // The monitor holds the failed thread in its own close for the whole time limit.
                ratis.close(Duration.ofMillis(500));
            }
        });
        synchronized (machine) {
            ratis.append(PendingEntry.of(term, LogEntry.getDefaultInstance()), new byte[1]);
            soon().until(() -> isInside("applyTransaction", Thread.State.BLOCKED));
            machine.detach();
            closing.start();
            soon().until(() -> closing.getState() == Thread.State.TIMED_WAITING);
        }
        closing.join();
        soon().until(ratis::closed);
    }

    private static boolean isInside(String method, Thread.State state) {
        return Thread.getAllStackTraces().entrySet().stream().filter(thread -> thread.getKey().getState() == state)
                .flatMap(thread -> Stream.of(thread.getValue()))
                .anyMatch(frame -> frame.getMethodName().equals(method));
    }

    @Test
    void theThreadThatWritesTheLogEndsWithTheLogAndNotBefore() throws Exception {
        LogWriter writer = new LogWriter(division.getRaftLog());
        writer.endIfIdle();
        assertThat(writer.ended()).isFalse();

        ratis.close(LONG);
        assertThat(writer.ended()).isTrue();
    }
}
