package io.osmia.raft.internal.lifecycle;

import io.osmia.raft.internal.ratis.RatisServer;
import io.osmia.roles.ReadBarrier;
import io.osmia.roles.loops.RunningTime;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits until this member's store is new enough for a linearizable read (Raft's read index): asks the leader for its commit
 * index, and waits until that entry is applied here. The leader answers only after a majority has confirmed that it still
 * leads. While there is no leader, the question is repeated.
 */
public final class ReadIndexBarrier implements ReadBarrier {

    private static final Logger LOG = LoggerFactory.getLogger(ReadIndexBarrier.class);
    private static final Duration WAIT = Duration.ofSeconds(10);
    private static final long PAUSE_MILLIS = 50;
    private static final Executor PAUSE =
            CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, Thread::startVirtualThread);

    private final ManagedLog log;

    public ReadIndexBarrier(ManagedLog log) {
        this.log = log;
    }

    @Override
    public CompletableFuture<Void> linearizable() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        long until = System.nanoTime() + RunningTime.stretch(WAIT).toNanos();
        Thread.startVirtualThread(() -> ask(done, until));
        return done;
    }

    private void ask(CompletableFuture<Void> done, long until) {
        RatisServer server = log.server();
        if (server == null) {
            again(done, until, "the log is not open");
            return;
        }
        // Without others there is no leader to ask: this manager leads itself as soon as its log is applied.
        if (log.alone() && !log.leads()) {
            again(done, until, "the log is not applied yet");
            return;
        }
        CompletableFuture<Long> index = log.leads() ? log.readIndex() : server.leadersReadIndex();
        index.thenCompose(log.progress()::index)
                .orTimeout(until - System.nanoTime(), TimeUnit.NANOSECONDS)
                .whenCompleteAsync((reached, failure) -> answered(done, until, failure), Thread::startVirtualThread);
    }

    private void answered(CompletableFuture<Void> done, long until, @Nullable Throwable failure) {
        if (failure == null) {
            done.complete(null);
        } else {
            again(done, until, failure.toString());
        }
    }

    private void again(CompletableFuture<Void> done, long until, String why) {
        LOG.debug("raft: no read index yet: {}", why);
        if (System.nanoTime() >= until || log.closed()) {
            done.completeExceptionally(new IOException("raft: no leader confirmed that this manager's state is"
                    + " up to date: " + why));
        } else {
            PAUSE.execute(() -> ask(done, until));
        }
    }

    @Override
    public CompletableFuture<Void> reached(long version) {
        CompletableFuture<Void> reached = log.progress().version(version);
        RatisServer server = log.server();
        if (!reached.isDone() && server != null && !log.leads()) {
            // Only speeds up the wait, so the answer is ignored: the next entry or heartbeat also brings the commit
            // index.
            server.leadersCommitIndex();
        }
        return reached.orTimeout(RunningTime.stretch(WAIT).toMillis(), TimeUnit.MILLISECONDS);
    }
}
