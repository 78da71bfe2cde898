package io.osmia.control.calls;

import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.osmia.control.Refusal;
import io.osmia.control.internal.rules.DeployerRules;
import io.osmia.control.internal.rules.TeamRules;
import io.osmia.model.Ownership;
import io.osmia.store.By;
import io.osmia.store.StoreException;
import io.osmia.store.Table;
import io.osmia.store.Teams;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.teams.TeamScope;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The transaction of a caller. {@link #get} hides the objects of other teams, so that a reference to one is "not found", and
 * writes stay within the caller's stacks. {@link #find} has all objects, since ports, subnets and names conflict across teams.
 */
record TeamTx(Tx whole, TeamScope scope) implements Tx {

    /** Stands for a hidden object in a refusal. */
    static final String HIDDEN = "(outside of your teams)";

    /** For what the cluster does by itself in the course of a call. */
    static Tx whole(Tx tx) {
        return tx instanceof TeamTx scoped ? scoped.whole : tx;
    }

    /** Whether a refusal must not name an object that {@link #find} has returned. */
    static <T extends Message> boolean hides(View view, Table<T> table, T object) {
        return view.get(table, table.id(object)) == null;
    }

    @Override
    public <T extends Message> @Nullable T get(Table<T> table, String id) {
        return scope.view(whole).get(table, id);
    }

    @Override
    public <T extends Message> T create(Table<T> table, T object) {
        if (isChecked(table)) {
            Refusal.raise(DeployerRules.creation(scope, table.kind(), object));
            Refusal.raise(DeployerRules.references(whole, scope, object.getDefaultInstanceForType(), object));
        }
        return withinShares(table, null, whole.create(table, object));
    }

    @Override
    public <T extends Message> T update(Table<T> table, T object) {
        T stored = owned(table, table.id(object));
        Refusal.raise(TeamRules.changeOfStack(whole, table.kind(), stored, object));
        if (isChecked(table)) {
            Refusal.raise(DeployerRules.references(whole, scope, stored, object));
        }
        return withinShares(table, stored, whole.update(table, object));
    }

    private <T extends Message> T withinShares(Table<T> table, @Nullable T former, T written) {
        if (isChecked(table) && !table.equals(Table.TASKS)) {
            Teams.owning(whole, Ownership.stack(Ownership.annotations(written)))
                    .ifPresent(team -> new TeamShares(whole, team).check(former, written));
        }
        return written;
    }

    @Override
    public <T extends Message> void delete(Table<T> table, String id) {
        whole.delete(table, table.id(owned(table, id)));
    }

    private <T extends Message> T owned(Table<T> table, String id) {
        T stored = whole.get(table, id);
        if (stored == null) {
            throw new StoreException(StoreException.Reason.NOT_EXIST);
        }
        if (isChecked(table) && !scope.owns(stored)) {
            throw Refusal.precondition(table.kind() + " " + id + " is not in a stack of your teams; ask an operator")
                    .exception();
        }
        return stored;
    }

    /** Handlers keep their records in resources. The methods that write resources directly are closed to teams. */
    private boolean isChecked(Table<?> table) {
        return scope.limited() && !table.equals(Table.RESOURCES) && !table.equals(Table.EXTENSIONS);
    }

    @Override
    public <T extends Message> List<T> find(Table<T> table, By by) {
        return whole.find(table, by);
    }

    @Override
    public int count(Table<?> table) {
        return whole.count(table);
    }

    @Override
    public long version() {
        return whole.version();
    }

    @Override
    public Timestamp now() {
        return whole.now();
    }
}
