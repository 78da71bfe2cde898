package io.osmia.simulation;

import static io.osmia.simulation.Rules.require;
import io.osmia.control.admission.TeamQuotas;
import io.osmia.settings.Priority;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Teams;
import io.osmia.store.View;
import io.osmia.wire.osmia.Team;
import io.osmia.wire.osmia.TeamResources;
import io.osmia.wire.swarmkit.Service;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Invariants of teams whose quotas and nodes stay as they are. */
final class QuotaRules {

    private QuotaRules() {}

    /** Holds after every commit, also after those of loops that know nothing of quotas. */
    static void look(View view) {
        for (Team team : Teams.all(view)) {
            TeamResources used = TeamQuotas.used(view, team);
            require(used.getTasks() <= team.getQuota().getTasks()
                    && used.getMemoryBytes() <= team.getQuota().getMemoryBytes(),
                    "the counted use stays within the quota", used);
            for (Service service : view.find(Table.SERVICES, Teams.objectsOf(team))) {
                require(Priority.of(service) <= team.getMaxPriority(), "a team keeps to its highest priority",
                        service.getId());
            }
        }
    }

    /** Holds once the orchestrator has followed the specs. The tasks that overlap in a slot count as the larger one. */
    static void requireTasksFit(View view, Team team) {
        Map<List<?>, Long> slots = view.find(Table.SERVICES, Teams.objectsOf(team)).stream()
                .flatMap(service -> view.find(Table.TASKS, By.service(service.getId())).stream())
                .filter(task -> Rules.wanted(task) && !Rules.ended(task))
                .collect(Collectors.toMap(task -> List.of(Rules.slot(task), StagingRules.role(view, task)),
                        task -> task.getSpec().getResources().getReservations().getMemoryBytes(), Math::max));
        TeamResources used = TeamQuotas.used(view, team);
        require(slots.size() <= used.getTasks()
                && slots.values().stream().reduce(0L, Long::sum) <= used.getMemoryBytes(),
                "the tasks of a team need no more than is counted", slots + " against " + used);
    }
}
