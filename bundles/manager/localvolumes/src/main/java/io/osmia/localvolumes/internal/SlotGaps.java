package io.osmia.localvolumes.internal;

import io.osmia.api.notification.Problem;
import io.osmia.availability.StopGate;
import io.osmia.model.TaskFacts;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** Finds the services with a limit whose slots have own volumes, and are not those from 1 to the number of replicas. */
public record SlotGaps(View view) {

    /** Problem: a service with a volume for each replica skips a replica number, and runs a higher one instead. */
    private static final String SLOT_MISSING = "slot-missing";

    public List<Problem> all() {
        return view.find(Table.SERVICES, By.ALL).stream()
                .filter(service -> StopGate.limits(service.getSpec())
                        && DataScheduling.hasIdentities(view, service))
                .flatMap(service -> problem(service).stream()).toList();
    }

    private Optional<Problem> problem(Service service) {
        List<Long> slots = view.find(Table.TASKS, By.service(service.getId())).stream().filter(TaskFacts::isWanted)
                .map(Task::getSlot).distinct().sorted().toList();
        long replicas = service.getSpec().getReplicated().getReplicas();
        if (slots.isEmpty() || slots.size() != replicas || slots.getLast() == replicas) {
            return Optional.empty();
        }
        String name = service.getSpec().getAnnotations().getName();
        long missing =
                LongStream.rangeClosed(1, replicas).filter(slot -> !slots.contains(slot)).findFirst().orElseThrow();
        return Optional.of(Problem.warning(SLOT_MISSING, "service", service.getId(), name,
                "%s.%s runs in place of %1$s.%s, which has different volumes.".formatted(name, slots.getLast(),
                        missing))
                .next("Scale the service up, and back to " + replicas
                        + " when all replicas are ready; or acknowledge this problem.",
                        "osmia service scale " + name + "=" + slots.getLast()));
    }
}
