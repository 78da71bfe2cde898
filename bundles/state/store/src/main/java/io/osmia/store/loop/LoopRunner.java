package io.osmia.store.loop;

import io.osmia.store.Store;
import io.osmia.store.machine.ForkedStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs control loops on the caller's thread with a virtual clock. On a {@link ForkedStore} it shows what the loops would do,
 * without changing the cluster. {@link #settle} and {@link #advance} run the loops in a fixed order; a caller that wants
 * another order steps the loops of {@link #due} itself. Not thread-safe.
 */
public class LoopRunner {

    /** Limit for rounds at one instant. Loops that need more are assumed to trigger each other for ever. */
    private static final int MAX_ROUNDS = 10_000;

    private static final long TERM = 1;

    private final Store store;
    private final VirtualClock clock;
    private final List<SteppedLoop> loops = new ArrayList<>();

    /** @param clock should also be the clock of the store */
    public LoopRunner(Store store, VirtualClock clock) {
        this.store = store;
        this.clock = clock;
    }

    public VirtualClock clock() {
        return clock;
    }

    /** Current time of the loops' monotonic clock. */
    public Instant now() {
        return clock.steady().now();
    }

    /** Adds and starts the loop of a reconciler, which writes in term 1. */
    public void add(String name, Reconciler reconciler) {
        add(name, new Reconciliation(store, TERM, reconciler));
    }

    /** Adds a loop and starts it from the committed state. It acts in the next {@link #settle} or {@link #advance}. */
    public void add(String name, Reactor reactor) {
        addUnstarted(name, reactor).start();
    }

    /** Adds a loop that starts in its first step, as a loop on a thread starts some time after it has subscribed. */
    public SteppedLoop addUnstarted(String name, Reactor reactor) {
        SteppedLoop loop = new SteppedLoop(name, store, clock.steady(), reactor);
        loops.add(loop);
        return loop;
    }

    /** The loops that have commits to read or have reached their deadline, in the order in which they were added. */
    public List<SteppedLoop> due() {
        List<SteppedLoop> due = new ArrayList<>();
        for (SteppedLoop loop : loops) {
            if (loop.isDue()) {
                due.add(loop);
            }
        }
        return due;
    }

    /** The earliest time at which a loop acts without a commit. */
    public Optional<Instant> deadline() {
        Instant earliest = null;
        for (SteppedLoop loop : loops) {
            if (loop.deadline() instanceof Instant next && (earliest == null || next.isBefore(earliest))) {
                earliest = next;
            }
        }
        return Optional.ofNullable(earliest);
    }

    /**
     * Steps all loops in the order in which they were added, until no loop writes any more. The clock does not advance.
     *
     * @throws IllegalStateException when the loops do not stop writing
     */
    public void settle() {
        long before;
        int rounds = 0;
        do {
            if (rounds++ > MAX_ROUNDS) {
                throw new IllegalStateException("does not settle at " + now() + ": version " + store.view().version()
                        + ", loops " + names(loops));
            }
            before = store.view().version();
            loops.forEach(SteppedLoop::step);
        } while (store.view().version() != before || loops.stream().anyMatch(SteppedLoop::hasUndeliveredCommits));
    }

    /** Settles at each deadline until none is left. Does not return while a loop has a periodic timer. */
    public void runUntilIdle() {
        settle();
        for (Optional<Instant> next = deadline(); next.isPresent(); next = deadline()) {
            clock.advanceTo(next.get());
            settle();
        }
    }

    /**
     * Settles, then advances the clock, stopping and settling at each deadline on the way.
     *
     * @throws IllegalStateException when the loops do not stop writing, or a loop's deadline does not advance
     */
    public void advance(Duration time) {
        Instant target = now().plus(time);
        settle();
        int stops = 0;
        for (Instant next = deadlineOrNever(); !next.isAfter(target); next = deadlineOrNever()) {
            stops = next.isAfter(now()) ? 0 : stops + 1;
            if (stops > MAX_ROUNDS) {
                throw new IllegalStateException("deadline " + next + " of " + names(due()) + " does not advance");
            }
            clock.advanceTo(next);
            settle();
        }
        clock.advanceTo(target);
        settle();
    }

    private Instant deadlineOrNever() {
        return deadline().orElse(Instant.MAX);
    }

    private static List<String> names(List<SteppedLoop> loops) {
        return loops.stream().map(SteppedLoop::name).toList();
    }

    /** Removes all loops and ends their subscriptions. */
    public void stop() {
        loops.forEach(SteppedLoop::close);
        loops.clear();
    }
}
