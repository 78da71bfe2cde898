package io.osmia.store.teams;

import com.google.protobuf.Message;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Teams;
import io.osmia.store.View;
import io.osmia.store.machine.StoreMachine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The state as a caller who is limited to teams sees it. A query reads the objects of these teams, and no others. */
record ScopedView(View whole, TeamScope scope) implements View {

    private static final Set<Table<?>> OWNED =
            Set.of(Table.SERVICES, Table.TASKS, Table.NETWORKS, Table.SECRETS, Table.CONFIGS, Table.VOLUMES);

    @Override
    public long version() {
        return whole.version();
    }

    @Override
    public <T extends Message> @Nullable T get(Table<T> table, String id) {
        T object = whole.get(table, id);
        return object == null || !OWNED.contains(table) || scope.sees(object) ? object : null;
    }

    @Override
    public <T extends Message> List<T> find(Table<T> table, By by) {
        if (!OWNED.contains(table)) {
            return whole.find(table, by);
        }
        Stream<T> found = isNarrow(by)
                ? whole.find(table, by).stream()
                : whole.find(table, candidates(table)).stream().filter(StoreMachine.matcher(table, by))
                        .sorted(Comparator.comparing(table::id));
        return found.filter(scope::sees).toList();
    }

    /** Whether the result of a query does not grow with the cluster. */
    private static boolean isNarrow(By by) {
        return switch (by) {
            case By.Name _,By.ServiceId _,By.Slot _ -> true;
            case By.Or(List<By> terms) -> terms.stream().allMatch(ScopedView::isNarrow);
            default -> false;
        };
    }

    private By candidates(Table<?> table) {
        if (table.equals(Table.TASKS)) {
            return By.or(find(Table.SERVICES, By.ALL).stream().map(service -> By.service(service.getId())).toList());
        }
        List<By> terms = new ArrayList<>(scope.teams().stream().map(Teams::objectsOf).toList());
        scope.shared(table).map(By::name).forEach(terms::add);
        if (table.equals(Table.NETWORKS)) {
            terms.add(By.name("ingress"));
        }
        return By.or(terms);
    }

    @Override
    public int count(Table<?> table) {
        return find(table, By.ALL).size();
    }
}
