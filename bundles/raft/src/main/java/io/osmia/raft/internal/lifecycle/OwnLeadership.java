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
import io.osmia.store.StoreMachine;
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
 * The leadership of this manager: the terms in which it leads, what it writes into the log then, and whether it still leads.
 * Terms begin and end on the keeper's thread; the rest is for any thread.
 */
final class OwnLeadership {

    private static final Logger LOG = LoggerFactory.getLogger(OwnLeadership.class);

    /** The election of a sole member takes milliseconds on an idle machine. */
    private static final Duration ELECTION = Duration.ofSeconds(10);

    private static final Duration ELECTION_POLL = Duration.ofMillis(5);

    /** Closes Ratis and opens it again. */
    @FunctionalInterface
    interface Reopening {
        void run() throws IOException;
    }

    private final StoreMachine machine;
    private final Sealer sealer;
    private final RatisInstances openings;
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
            RatisInstances openings,
            Notifier notifier,
            Queue<LifecycleEvent> events) {
        this.machine = machine;
        this.sealer = sealer;
        this.openings = openings;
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

    /** What an opening of Ratis needs of this manager. */
    RatisServer.Owner owner(int opening) {
        return new RatisServer.Owner(
                (entry, cause) -> {
                    proposer.notAppended(entry);
                    events.add(new LifecycleEvent.EntryFailed(opening, entry.term(), cause));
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

    /** Ratis has won an election. Returns false when it has lost the term again, or when this manager led in it before. */
    boolean begin() throws IOException {
        RatisServer of = openings.current();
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

    /** Polls, because this is the thread that would get the event of the election. */
    private boolean continueAfterElection() throws IOException, InterruptedException {
        RatisServer now = openings.current();
        long until = System.nanoTime() + ELECTION.toNanos();
        while (now != null && !openings.ended() && System.nanoTime() - until < 0) {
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

    /** Ratis has lost a term, and does not say which: when it is a former one, this manager already leads in a newer one. */
    void lost() {
        if (!leadsIn(term.term())) {
            end(Reason.LOST_LEADERSHIP);
        }
    }

    /** @param reason what writes that were not sent yet are refused with */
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
     * To be called when an entry was not committed, which ends the leadership.
     *
     * @return whether the log has failed. It has not when Ratis no longer leads either, or when it is about to hand
     *     leadership over: then it still leads, but takes no entries
     */
    boolean endWithEntry(long of, Throwable cause) {
        if (of != term.term()) {
            return false;
        }
        end(Reason.LOST_LEADERSHIP);
        RatisServer now = openings.current();
        return now != null && now.leadsIn(of) && !(cause instanceof LeaderSteppingDownException);
    }

    /** Whether Ratis leads while this manager does not: after an entry was refused, it writes only in the next term. */
    boolean idle() {
        RatisServer now = openings.current();
        return !leads() && now != null && now.members().leads();
    }

    /** Has Ratis give up a term in which this manager writes nothing, so that there is a next one. */
    void stepDownIfIdle() throws IOException {
        RatisServer now = openings.current();
        if (now != null && idle()) {
            now.members().transfer(null, stepDownTimeout.toMillis());
        }
    }

    private void append(PendingEntry entry) {
        RatisServer to = openings.current();
        if (to == null) {
            events.add(new LifecycleEvent.EntryFailed(
                    openings.newest(), entry.term(), new IOException("the log is not open")));
        } else {
            to.append(entry, sealer.seal(entry.entry()));
        }
    }

    /** Called on the thread that applies the log, which must not wait for Ratis: so another one appends. */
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
        RatisServer now = openings.current();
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
        RatisServer now = openings.current();
        return now == null
                ? CompletableFuture.failedFuture(new IOException("the log is not open"))
                : now.highestTerm();
    }

    private boolean leadsIn(long of) {
        RatisServer now = openings.current();
        return of == term.term() && now != null && now.leadsIn(of);
    }
}
