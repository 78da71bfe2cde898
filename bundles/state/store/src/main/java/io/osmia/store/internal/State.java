package io.osmia.store.internal;

import com.google.protobuf.Message;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.StateDigest;
import io.osmia.store.StoreLimits;
import io.osmia.store.Table;
import io.osmia.store.View;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All tables at one version; immutable. */
public final class State implements View {

    public static final State EMPTY =
            new State(0, Schema.ALL.stream().map(TableState::empty).toArray(TableState<?>[]::new));

    private final long version;
    // indexed by Table.number() - 1; never modified
    private final TableState<?>[] tables;
    // null until it is requested or derived from the previous state
    private volatile @Nullable StateDigest digest;

    State(long version, TableState<?>[] tables) {
        this.version = version;
        this.tables = tables;
    }

    @Override
    public long version() {
        return version;
    }

    @Override
    public <T extends Message> @Nullable T get(Table<T> table, String id) {
        return table(table).objects().get(id);
    }

    @Override
    public <T extends Message> List<T> find(Table<T> table, By by) {
        return IndexQuery.find(table(table), by);
    }

    @Override
    public int count(Table<?> table) {
        return tables[table.number() - 1].objects().size();
    }

    @Override
    public StateDigest digest() {
        StateDigest known = digest;
        if (known == null) {
            known = StateDigest.of(this);
            digest = known;
        }
        return known;
    }

    public StoreLimits.Used used() {
        return Admission.used(tables);
    }

    /** Derives the digest from that of the previous state, which avoids reading all objects. */
    public void digestAfter(State before, List<Change<?>> changes) {
        digest = before.digest().after(changes);
    }

    @SuppressWarnings("unchecked") // the tables are in the order of their numbers
    <T extends Message> TableState<T> table(Table<T> table) {
        return (TableState<T>) tables[table.number() - 1];
    }

    TableState<?>[] tables() {
        return tables.clone();
    }
}
