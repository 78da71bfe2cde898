package io.osmia.raft.internal.lifecycle;

import io.osmia.raft.RaftConfig;
import io.osmia.raft.internal.apply.StateChecks;
import io.osmia.raft.internal.disk.FreeSpace;
import io.osmia.raft.internal.disk.RecordFormat;
import io.osmia.raft.internal.ratis.RatisServer;
import io.osmia.raft.internal.seal.Sealer;
import io.osmia.raft.internal.write.Confirmations;
import io.osmia.raft.internal.write.PendingEntry;
import io.osmia.raft.internal.write.Proposer;
import io.osmia.store.StoreException.Reason;
import io.osmia.store.machine.StoreMachine;
import io.osmia.wire.osmia.LogEntry;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This manager's leadership: its terms, its writes to the log, and the confirmation that it still leads. Terms begin
 * and end on the lifecycle thread; all other methods are thread-safe.
 */
final class OwnLeadership {

    private static final Logger LOG = LoggerFactory.getLogger(OwnLeadership.class);

    /** Time limit for the election of a sole member, which takes milliseconds on an idle machine. */
    private static final Duration ELECTION = Duration.ofSeconds(10);

    private static final Duration ELECTION_POLL = Duration.ofMillis(5);

    /** Closes Ratis and opens it again. */
    @FunctionalInterface
    interface Reopening {
        void run() throws IOException;
    }

    private final StoreMachine machine;
    private final Sealer sealer;
    private final RatisInstances instances;
    private final Notifier notifier;
    private final Queue<LifecycleEvent> events;
    private final Duration stepDownTimeout;
    private final OwnTerm term = new OwnTerm();
    private final Confirmations confirmations;
    private final Proposer proposer;
    private final StateChecks checks;

    /** @param events told of entries that cannot be appended */
    OwnLeadership(
            RaftConfig config,
            StoreMachine machine,
            FreeSpace space,
            Sealer sealer,
            RatisInstances instances,
            Notifier notifier,
            Queue<LifecycleEvent> events) {
        this.machine = machine;
        this.sealer = sealer;
        this.instances = instances;
        this.notifier = notifier;
        this.events = events;
        this.stepDownTimeout = config.limits().closeTimeout();
        this.confirmations = new Confirmations(this::askMajority, this::leadsIn);
        this.proposer = new Proposer(
                machine,
                config.clock(),
                space,
                this::append,
                confirmations,
                Thread::startVirtualThread,
                config.limits(),
                config.timings());
        this.checks = new StateChecks(config.limits().checkInterval(), this::leads, this::proposeCheck);
    }

    Proposer proposer() {
        return proposer;
    }

    StateChecks checks() {
        return checks;
    }

    /** The callbacks for the instance of Ratis with this number. */
    RatisServer.Owner owner(int instance) {
        return new RatisServer.Owner(
                (entry, cause) -> {
                    proposer.notAppended(entry);
                    events.add(new LifecycleEvent.EntryFailed(instance, entry.term(), cause));
                },
                this::readIndex);
    }

    boolean leads() {
        return term.leads();
    }

    /** Returns once this manager leads. */
    void await(long seconds) throws InterruptedException, TimeoutException {
        term.await(seconds);
    }

    /**
     * Begins to lead after Ratis has won an election. Returns false when it has lost the term again, or this manager
     * has led in it before.
     */
    boolean begin() throws IOException {
        RatisServer of = instances.current();
        if (of == null) {
            return false;
        }
        long leading = of.term();
        if (!of.leadsIn(leading) || !term.begin(leading)) {
            return false;
        }
        proposer.lead(leading);
        LOG.info("raft: leading in term {}", leading);
        notifier.leadership(OptionalLong.of(leading));
        notifier.membership();
        return true;
    }

    /**
     * Keeps the leadership of the only member while Ratis is opened again (rule 8.4.9). Nobody else can lead meanwhile, so
     * writers only wait, and listeners are not told of the new raft term. If a step fails, the leadership ends.
     */
    void keepDuring(Reopening reopening) throws IOException, InterruptedException {
        boolean kept = false;
        proposer.pause();
        try {
            if (!proposer.drain()) {
                end(Reason.LOST_LEADERSHIP);
            }
            reopening.run();
            kept = leads() && continueAfterElection();
        } finally {
            if (!kept) {
                end(Reason.LOST_LEADERSHIP);
            }
            proposer.resume();
        }
    }

    /** Waits for the election by polling, because this thread is the one that would handle its event. */
    private boolean continueAfterElection() throws IOException, InterruptedException {
        RatisServer now = instances.current();
        long until = System.nanoTime() + ELECTION.toNanos();
        while (now != null && !instances.ended() && System.nanoTime() - until < 0) {
            long elected = now.term();
            if (now.leadsIn(elected) && term.begin(elected)) {
                proposer.continueIn(elected);
                LOG.info("raft: still leading, now in term {}", elected);
                notifier.membership();
                return true;
            }
            Thread.sleep(ELECTION_POLL);
        }
        return false;
    }

    /**
     * Ends the leadership after Ratis has lost a term. The event names no term, so it is ignored if this manager
     * already leads in a newer one.
     */
    void lost() {
        if (!leadsIn(term.term())) {
            end(Reason.LOST_LEADERSHIP);
        }
    }

    /** @param reason the refusal for writes that were not sent yet */
    void end(Reason reason) {
        if (leads()) {
            LOG.info("raft: no longer leading in term {}", term.term());
            notifier.membership();
        }
        term.end();
        proposer.lose(reason);
        notifier.leadership(OptionalLong.empty());
    }

    /**
     * Ends the leadership because an entry was not committed.
     *
     * @return whether the log has failed. It has not when Ratis no longer leads either, or when it is about to hand
     *     leadership over: then it still leads, but takes no entries
     */
    boolean endWithEntry(long of, Throwable cause) {
        if (of != term.term()) {
            return false;
        }
        end(Reason.LOST_LEADERSHIP);
        RatisServer now = instances.current();
        return now != null && now.leadsIn(of) && !(cause instanceof LeaderSteppingDownException);
    }

    /** Whether Ratis leads while this manager does not: after an entry was refused, it writes only in the next term. */
    boolean idle() {
        RatisServer now = instances.current();
        return !leads() && now != null && now.members().leads();
    }

    /** Makes Ratis step down from a term in which this manager cannot write, so that a new term begins. */
    void stepDownIfIdle() throws IOException {
        RatisServer now = instances.current();
        if (now != null && idle()) {
            now.members().transfer(null, stepDownTimeout.toMillis());
        }
    }

    private void append(PendingEntry entry) {
        RatisServer to = instances.current();
        if (to == null) {
            events.add(new LifecycleEvent.EntryFailed(
                    instances.newest(), entry.term(), new IOException("the log is not open")));
        } else {
            to.append(entry, sealer.seal(entry.entry()));
        }
    }

    /**
     * Appends a digest of the state on another thread, because the calling thread applies the log and must not wait for
     * Ratis.
     */
    private void proposeCheck() {
        long leading = term.term();
        LogEntry check = LogEntry.newBuilder()
                .setFormat(RecordFormat.ENTRY_FORMAT)
                .setCheck(StateChecks.of(machine.committed()))
                .build();
        if (leading != 0) {
            Thread.ofVirtual().name("raft-check").start(() -> append(PendingEntry.of(leading, check)));
        }
    }

    /**
     * Index up to which a member must have applied the log to know everything that was acknowledged before the call. Fails when
     * this manager does not lead, or a majority does not confirm that it does.
     */
    CompletableFuture<Long> readIndex() {
        RatisServer now = instances.current();
        long leading = term.term();
        if (now == null || leading == 0) {
            return CompletableFuture.failedFuture(new IOException("this manager does not lead"));
        }
        try {
            long committed = now.commitIndex();
            return confirmations.leading(leading).thenApply(confirmed -> committed);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<Long> askMajority() {
        RatisServer now = instances.current();
        return now == null
                ? CompletableFuture.failedFuture(new IOException("the log is not open"))
                : now.highestTerm();
    }

    private boolean leadsIn(long of) {
        RatisServer now = instances.current();
        return of == term.term() && now != null && now.leadsIn(of);
    }
}
