package io.osmia.store.loop;

import io.osmia.store.Commit;
import io.osmia.store.Store;
import io.osmia.store.StoreException;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the edits of a {@link Reconciler} in as few transactions as the store's limits allow, and handles refusals. An
 * invalid edit is logged and skipped. A temporary refusal, such as a full disk, is thrown, and the loop restarts from
 * the committed state.
 */
public final class Reconciliation implements Reactor {

    private static final Logger LOG = LoggerFactory.getLogger(Reconciliation.class);

    private final Store store;
    private final long term;
    private final Reconciler reconciler;

    public Reconciliation(Store store, long term, Reconciler reconciler) {
        this.store = store;
        this.term = term;
        this.reconciler = reconciler;
    }

    @Override
    public Set<Table<?>> tables() {
        return reconciler.tables();
    }

    /**
     * Waits until all pending transactions are committed, then starts the reconciler. After a restart they may include
     * this loop's own edits, which it would otherwise make a second time.
     */
    @Override
    public void start(View view, Instant now) {
        store.update(term, Tx::version);
        reconciler.start(store.view(), now);
    }

    @Override
    public void commit(Commit commit, Instant now) {
        reconciler.commit(commit, now);
    }

    @Override
    public void tick(Instant now) {
        Result result;
        do {
            result = reconciler.decide(store.view(), now);
            if (!result.edits().isEmpty()) {
                write(store, term, result.edits());
                reconciler.written(store.view(), now);
            }
        } while (result.more());
    }

    /** Writes edits for a reactor that has inputs apart from the store. */
    public static void write(Store store, long term, List<? extends Edit> edits) {
        List<Consumer<Tx>> steps = edits.stream().<Consumer<Tx>>map(edit -> edit::apply).toList();
        List<@Nullable StoreException> refusals = store.batch(term, steps);
        for (int i = 0; i < refusals.size(); i++) {
            @Nullable StoreException refusal = refusals.get(i);
            if (refusal == null) {
                continue;
            }
            if (refusal.reason().passes()) {
                throw refusal;
            }
            LOG.error("left out, {}: {}", refusal.getMessage(), edits.get(i).describe());
        }
    }

    @Override
    public @Nullable Instant deadline() {
        return reconciler.deadline();
    }
}
