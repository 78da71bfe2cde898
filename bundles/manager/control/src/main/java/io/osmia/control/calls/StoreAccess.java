package io.osmia.control.calls;

import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.grpc.Status;
import io.osmia.control.Refusal;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.store.Store;
import io.osmia.store.StoreException;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.teams.TeamScope;
import io.osmia.transport.Caller;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Version;
import java.util.function.Function;

/**
 * Access to the store for one leadership, with the clock and the ids for new objects.
 *
 * @param term the term of that leadership
 */
public record StoreAccess(Store store, long term, Clock clock, Ids ids) {

    /** For calls that change nothing. */
    public static StoreAccess reading(Store store) {
        return new StoreAccess(
                store,
                NO_TERM,
                () -> {
                    throw new IllegalStateException("a read has no time");
                },
                () -> {
                    throw new IllegalStateException("a read makes no objects");
                });
    }

    /** A term of no leadership, so that the store refuses writes with LOST_LEADERSHIP. */
    private static final long NO_TERM = -1;

    /** The state as the caller of the current call sees it. */
    public View view() {
        return TeamScope.view(store.view(), Caller.currentRole());
    }

    public TeamScope scope() {
        return TeamScope.of(store.view(), Caller.currentRole());
    }

    /** Runs a {@link TeamTx} and waits until it is committed here. A refusal raised inside undoes it. */
    public <R> R write(Function<Tx, R> body) {
        String role = Caller.currentRole();
        return store.update(term, tx -> body.apply(new TeamTx(tx, TeamScope.of(tx, role))));
    }

    public Timestamp now() {
        return Times.of(clock.now());
    }

    /**
     * Returns the object. Throws the given refusal for an empty id, and NOT_FOUND for an unknown id (rules 1.3.1 and
     * 1.3.2).
     */
    static <T extends Message> T existing(View view, Table<T> table, String id, Refusal withoutId) {
        if (id.isEmpty()) {
            throw withoutId.exception();
        }
        T object = view.get(table, id);
        if (object == null) {
            throw Refusal.notFound(table.kind(), id).exception();
        }
        return object;
    }

    static <T extends Message> T existing(View view, Table<T> table, String id) {
        return existing(view, table, id, Refusal.INVALID_ARGUMENT);
    }

    /** Like {@code existing}, with the NOT_FOUND message that SwarmKit has for some removals (rule 1.3.2). */
    static <T extends Message> T toRemove(View view, Table<T> table, String id, Refusal withoutId) {
        T object = id.isEmpty() ? null : view.get(table, id);
        if (!id.isEmpty() && object == null) {
            throw new Refusal(Status.Code.NOT_FOUND, "could not find " + table.kind() + " " + id).exception();
        }
        return existing(view, table, id, withoutId);
    }

    /** Creates the object; throws the given refusal if its name is taken. */
    static <T extends Message> T create(Tx tx, Table<T> table, T object, Refusal taken) {
        try {
            return tx.create(table, object);
        } catch (StoreException refused) {
            throw refused.reason() == StoreException.Reason.NAME_CONFLICT
                    ? taken.because(RefusalCode.NAME_TAKEN, "").exception()
                    : refused;
        }
    }

    /** Refuses a stale version as the store would, before other checks compare the request with a newer object. */
    static <T extends Message> void sameVersion(Table<T> table, T stored, Version given) {
        if (table.meta(stored).getVersion().getIndex() != given.getIndex()) {
            throw new StoreException(StoreException.Reason.OUT_OF_SEQUENCE);
        }
    }

    /** Refuses a call that lacks a mandatory argument (rule 1.3.1). */
    static void need(boolean given) {
        if (!given) {
            throw Refusal.INVALID_ARGUMENT.exception();
        }
    }
}
