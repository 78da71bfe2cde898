package io.osmia.store.loop;

import io.osmia.roles.Ids;
import io.osmia.store.machine.LocalStore;
import java.time.Duration;
import java.time.Instant;

/** A {@link LoopRunner} with an empty store and sequential ids of its own, for tests and benchmarks of control loops. */
public final class Simulation extends LoopRunner {

    private final LocalStore store;
    private final Ids ids = new CountingIds();

    public Simulation(Instant start) {
        this(new VirtualClock(start));
    }

    private Simulation(VirtualClock clock) {
        this(new LocalStore(clock), clock);
    }

    private Simulation(LocalStore store, VirtualClock clock) {
        super(store, clock);
        this.store = store;
    }

    /** See {@link VirtualClock#shiftWallClock}. */
    public void set(Duration forward) {
        clock().shiftWallClock(forward);
    }

    /** The store; it accepts any term. */
    public LocalStore store() {
        return store;
    }

    public Ids ids() {
        return ids;
    }
}
