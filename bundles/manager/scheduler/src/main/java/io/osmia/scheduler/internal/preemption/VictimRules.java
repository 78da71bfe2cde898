package io.osmia.scheduler.internal.preemption;

import io.osmia.availability.StopGate;
import io.osmia.model.StopCause;
import io.osmia.settings.ConditionRules;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataUse;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Which tasks may give way in one scheduling round, after the victims that it has chosen already (rule 4.7.5). */
final class VictimRules {

    /** Tasks that agree in this are the same to the gate. */
    private record Kind(String serviceId, long specVersion, boolean ready) {

        static Kind of(Task task) {
            return new Kind(task.getServiceId(), task.getSpecVersion().getIndex(),
                    ConditionRules.reported(task).isUp());
        }
    }

    private final View view;
    private final Priorities priorities;
    private final Set<String> chosenIds = new HashSet<>();
    /** The chosen victims that the gate counts. */
    private final List<Task> counted = new ArrayList<>();
    private final Map<String, Boolean> limited = new HashMap<>();
    /** The gate reads all tasks of a service, and each of its nodes would get the same answer. */
    private final Map<List<Kind>, String> vetoes = new HashMap<>();

    VictimRules(View view, Priorities priorities) {
        this.view = view;
        this.priorities = priorities;
    }

    /** Whether the task's replacement would wait for its data, which no label has accepted. */
    static boolean isKeptByData(View view, Task task) {
        DataUse use = DataUse.of(view, task);
        return !use.stays() && use.isPinned(view);
    }

    int priority(Task task) {
        return priorities.of(task.getServiceId());
    }

    boolean isStopping(Task task) {
        return Room.isStopping(task) || chosenIds.contains(task.getId());
    }

    void choose(Task victim) {
        chosenIds.add(victim.getId());
        if (isLimited(victim)) {
            counted.add(victim);
        }
    }

    /** Grows with each choice that can close the gate for others. */
    int gateUses() {
        return counted.size();
    }

    /** Why the task may not give way together with these others. */
    Optional<String> veto(Task task, List<Task> others) {
        Optional<String> veto = Optional.empty();
        if (isKeptByData(view, task)) {
            veto = Optional.of(
                    "it could not run elsewhere, because its data is on this node; set the label osmia.volumes=stay to allow preemption anyway");
        } else if (isLimited(task)) {
            veto = askGate(task, others);
        }
        if (veto.isPresent()) {
            priorities.noteVeto(task.getServiceId());
        }
        return veto;
    }

    private Optional<String> askGate(Task task, List<Task> others) {
        Predicate<Task> sameService = other -> other.getServiceId().equals(task.getServiceId());
        List<Task> together = new ArrayList<>(List.of(task));
        others.stream().filter(sameService).forEach(together::add);
        List<Kind> kinds = together.stream().map(Kind::of).toList();
        if (!vetoes.containsKey(kinds)) {
            counted.stream().filter(sameService).forEach(together::add);
            StopGate.veto(view, StopCause.PREEMPTION, together).ifPresent(veto -> vetoes.put(kinds, veto));
        }
        return Optional.ofNullable(vetoes.get(kinds));
    }

    private boolean isLimited(Task task) {
        return limited.computeIfAbsent(task.getServiceId(),
                id -> view.get(Table.SERVICES, id) instanceof Service service
                        && StopGate.limits(service.getSpec()));
    }
}
