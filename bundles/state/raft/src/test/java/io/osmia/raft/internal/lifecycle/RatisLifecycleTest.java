package io.osmia.raft.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import io.osmia.raft.Configs;
import io.osmia.raft.MemoryKeys;
import io.osmia.raft.RaftConfig;
import io.osmia.raft.RaftIdentity;
import io.osmia.raft.RaftLimits;
import io.osmia.raft.internal.ratis.RatisServer;
import io.osmia.roles.LogKeys;
import io.osmia.store.Table;
import io.osmia.store.machine.StoreMachine;
import io.osmia.wire.swarmkit.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link RatisLifecycle} when Ratis fails or misbehaves. */
class RatisLifecycleTest {

    private static final int SECONDS = 60;
    private static final String APPENDING = "RaftServerImpl.appendTransaction";
    private static final String STARTING = "RaftServerImpl.startComplete";

    @TempDir
    Path directory;

    private final Notifier notifier = new Notifier();
    private final List<OptionalLong> told = new CopyOnWriteArrayList<>();

    private RatisLifecycle lifecycle(LogKeys keys, Duration closeTimeout) {
        RaftLimits limits =
                new RaftLimits(10_000, 500, 0, Duration.ofSeconds(SECONDS), closeTimeout, 1_000);
        RaftIdentity identity = new RaftIdentity("cluster1", 0x5eed, "node1");
        RaftConfig config = Configs.alone(directory, identity, "127.0.0.1:4242", true, () -> Instant.EPOCH, limits);
        return new RatisLifecycle(Configs.withKeys(config, keys), new StoreMachine(), notifier);
    }

    private RatisLifecycle lifecycle() {
        return lifecycle(MemoryKeys.first(), Duration.ofSeconds(SECONDS));
    }

    @BeforeEach
    void listen() {
        notifier.onLeadership(told::add);
    }

    /** Waits for the next term in which this manager leads; from then on it accepts writes. */
    private long ledAfter(long before) {
        soon().until(() -> !told.isEmpty() && told.getLast().orElse(0) > before);
        return told.getLast().orElseThrow();
    }

    @AfterEach
    void removeWhatWasInjected() {
        CodeInjectionForTesting.remove(APPENDING);
        CodeInjectionForTesting.remove(STARTING);
        notifier.close(Duration.ofSeconds(SECONDS));
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(SECONDS)).pollInterval(Duration.ofMillis(5));
    }

    private static long term(RatisLifecycle lifecycle) throws Exception {
        RatisServer server = lifecycle.log().server();
        return server == null ? 0 : server.term();
    }

    private static boolean ratisLeads(RatisLifecycle lifecycle) {
        RatisServer server = lifecycle.log().server();
        return server != null && server.members().leads();
    }

    private static CompletableFuture<String> creating(RatisLifecycle lifecycle, long term, String id) {
        return lifecycle.log().proposer()
                .submit(
                        term,
                        tx -> tx.create(Table.NODES, Node.newBuilder().setId(id).build()).getId(),
                        Runnable::run);
    }

    /** Makes the next append of Ratis fail with this exception. */
    private static void failNextAppend(RuntimeException how) {
        AtomicBoolean failed = new AtomicBoolean();
        CodeInjectionForTesting.put(APPENDING, (local, remote, arguments) -> {
            if (failed.compareAndSet(false, true)) {
                throw how;
            }
            return false;
        });
    }

    private static void stepDown(RatisLifecycle lifecycle) throws Exception {
        RatisServer server = lifecycle.log().server();
        assertThat(server).isNotNull();
        long before = server.term();
        server.members().transfer(null, 20_000).get(SECONDS, TimeUnit.SECONDS);
        soon().until(() -> term(lifecycle) > before && ratisLeads(lifecycle));
    }

    /**
     * The test blocks the writer, and so the lifecycle, while Ratis wins two elections. The lifecycle then gets the
     * events of both terms at once.
     */
    @Test
    void whatIsToldLateOfAFormerTermDoesNotEndTheOneInForce() throws Exception {
        RatisLifecycle lifecycle = lifecycle();
        lifecycle.start();
        long first = ledAfter(0);
        CountDownLatch held = new CountDownLatch(1);
        CountDownLatch released = new CountDownLatch(1);
        Thread.ofVirtual()
                .start(() -> lifecycle.log().proposer()
                        .submit(
                                first,
                                tx -> {
                                    held.countDown();
                                    return awaited(released);
                                },
                                Runnable::run));
        assertThat(held.await(SECONDS, TimeUnit.SECONDS)).isTrue();
        stepDown(lifecycle);
        stepDown(lifecycle);
        released.countDown();
        long third = ledAfter(first + 1);
        lifecycle.close();
        notifier.close(Duration.ofSeconds(SECONDS));
        OptionalLong nobody = OptionalLong.empty();
        assertThat(told).containsExactly(nobody, OptionalLong.of(first), nobody, OptionalLong.of(third), nobody);
    }

    private static boolean awaited(CountDownLatch latch) {
        try {
            return latch.await(SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Simulates a leadership transfer that Ratis abandoned without clearing its state. */
    @Test
    void aLeaderThatRefusesWritesAndStaysIsElectedAnew() throws Exception {
        RatisLifecycle lifecycle = lifecycle();
        lifecycle.start();
        long first = ledAfter(0);
        failNextAppend(new CompletionException(new LeaderSteppingDownException("of a test")));
        CompletableFuture<String> refused = creating(lifecycle, first, "a");
        soon().until(refused::isDone);
        assertThat(refused).isCompletedExceptionally();
        long next = ledAfter(first);
        assertThat(creating(lifecycle, next, "b").get(SECONDS, TimeUnit.SECONDS)).isEqualTo("b");
        lifecycle.close();
    }

    @Test
    void aRatisThatEndsWithoutAWordIsOpenedAnew() throws Exception {
        AtomicBoolean failed = new AtomicBoolean();
        RatisLifecycle lifecycle = lifecycle(
                new MemoryKeys(1) {
                    @Override
                    public synchronized int current() {
                        if (Thread.currentThread().getName().contains("StateMachineUpdater")
                                && failed.compareAndSet(false, true)) {
                            throw new IllegalStateException("of a test");
                        }
                        return super.current();
                    }
                },
                Duration.ofSeconds(SECONDS));
        lifecycle.start();
        RatisServer first = lifecycle.log().server();
        soon().until(failed::get);
        soon().until(() -> lifecycle.log().server() != null && lifecycle.log().server() != first);
        assertThat(creating(lifecycle, ledAfter(1), "a").get(SECONDS, TimeUnit.SECONDS))
                .isEqualTo("a");
        lifecycle.close();
    }

    @Test
    void anOpeningThatTakesLongerThanClosingMayIsClosedBehindIt() throws Exception {
        CountDownLatch opening = new CountDownLatch(1);
        CountDownLatch released = new CountDownLatch(1);
        RatisLifecycle lifecycle = lifecycle(MemoryKeys.first(), Duration.ofMillis(200));
        lifecycle.start();
        long term = ledAfter(0);
        CodeInjectionForTesting.put(STARTING, (local, remote, arguments) -> {
            opening.countDown();
            return awaited(released);
        });
        failNextAppend(new IllegalStateException("of a test"));
        CompletableFuture<String> failed = creating(lifecycle, term, "a");
        assertThat(opening.await(SECONDS, TimeUnit.SECONDS)).isTrue();
        assertThat(failed).isCompletedExceptionally();
        lifecycle.close();
        released.countDown();
        soon().ignoreExceptions().until(this::opensAgain);
    }

    /** Whether the log can be opened again, which shows that the former lifecycle has closed it. */
    private boolean opensAgain() {
        RatisLifecycle again = lifecycle();
        again.start();
        again.close();
        return true;
    }
}
