package io.osmia.data;

import com.google.common.primitives.Longs;
import io.osmia.model.TaskFacts;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.swarmkit.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Looks up the slots behind the names in a copy. A name outlives its service, and passes to the next service that has it. */
public record DataUsers(View view, LocalData copy) {

    /** Empty if the service is gone, or neither its spec nor a task of the slot writes these data. */
    public Optional<DataUse> find(String user) {
        if (!(Longs.tryParse(user.substring(user.lastIndexOf('.') + 1)) instanceof Long slot)) {
            return Optional.empty();
        }
        for (Service service : view.find(Table.SERVICES, By.name(serviceName(user)))) {
            Stream<DataUse> ofTasks = view.find(Table.TASKS, By.slot(service.getId(), slot)).stream()
                    .filter(TaskFacts::isAlive).map(task -> DataUse.of(view, task));
            return Stream.concat(Stream.of(DataUse.of(view, service, slot)), ofTasks)
                    .filter(use -> use.written().contains(copy.getName())).findFirst();
        }
        return Optional.empty();
    }

    static String serviceName(String user) {
        return user.substring(0, Math.max(0, user.lastIndexOf('.')));
    }

    /** The existing slots that start on the copy. */
    public List<DataUse> present() {
        return copy.getUsersList().stream().flatMap(user -> find(user).stream()).toList();
    }

    /** The names that stand for no slot any more. */
    public List<String> gone() {
        return copy.getUsersList().stream().filter(user -> find(user).isEmpty()).toList();
    }

    /** As {@link #gone}, without the services that may mount the data again. */
    List<String> removed() {
        return copy.getUsersList().stream()
                .filter(user -> view.find(Table.SERVICES, By.name(serviceName(user))).isEmpty()).toList();
    }

    /** Whether an existing slot that has had a task with these data uses or misses the copy. */
    public boolean isInUse() {
        return Stream.concat(copy.getUsersList().stream(), copy.getMissedByList().stream())
                .flatMap(user -> find(user).stream()).anyMatch(use -> use.hasUsed(view, copy.getName()));
    }

    /** The user, and then those who have to see the same files. Replicas ask for several nodes, so each is on its own. */
    public List<String> sharingWith(DataUse use) {
        List<String> group = new ArrayList<>(List.of(use.user()));
        for (String other : use.spreads() ? List.<String>of() : copy.getUsersList()) {
            boolean sibling = serviceName(other).equals(serviceName(use.user()));
            boolean shares = sibling ? use.replicasShare() : find(other).filter(DataUse::spreads).isEmpty();
            if (shares && !other.equals(use.user())) {
                group.add(other);
            }
        }
        return group;
    }
}
