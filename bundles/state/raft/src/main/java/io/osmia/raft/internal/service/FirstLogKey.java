package io.osmia.raft.internal.service;

import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Reactor;
import java.time.Instant;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the first log key, before another reactor does anything with log keys.
 *
 * @param missing whether there is to be a log key and is none
 * @param make makes it; called again after a second when it throws
 * @param then the other reactor
 */
record FirstLogKey(BooleanSupplier missing, Runnable make, Reactor then) implements Reactor {

    @Override
    public Set<Table<?>> tables() {
        return then.tables();
    }

    @Override
    public void start(View view, Instant now) {
        then.start(view, now);
    }

    @Override
    public void commit(Commit commit, Instant now) {
        then.commit(commit, now);
    }

    @Override
    public void tick(Instant now) {
        if (missing.getAsBoolean()) {
            make.run();
        }
        then.tick(now);
    }

    @Override
    public @Nullable Instant deadline() {
        return then.deadline();
    }
}
