package io.osmia.monitoring.internal;

import io.osmia.api.notification.Problem;
import io.osmia.availability.RoleHolders;
import io.osmia.availability.TaskConditions;
import io.osmia.settings.ExclusiveRoles;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the exclusive roles that several tasks keep claiming (rule 5.17). Not thread-safe. */
final class ContestedRoles {

    /** Problem: several tasks have claimed an exclusive role for a minute. */
    private static final String ROLE_CONTESTED = "role-contested";

    /** A second claim is usual after a failover, until the program has demoted its former primary. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** By service id, when the second claim was first seen. */
    private Map<String, Instant> since = new HashMap<>();

    /** Continues from the records of the former leader. */
    ContestedRoles(View view) {
        ProblemMessages.stored(view).values().stream().filter(problem -> problem.getCode().equals(ROLE_CONTESTED))
                .forEach(problem -> since.put(problem.getId(), Instant.EPOCH));
    }

    List<Problem> find(View view, Instant now) {
        Map<String, Instant> contested = new HashMap<>();
        List<Problem> lasting = new ArrayList<>();
        for (Service service : view.find(Table.SERVICES, By.ALL)) {
            contest(view, service).ifPresent(problem -> {
                Instant begin = since.getOrDefault(service.getId(), now);
                contested.put(service.getId(), begin);
                if (!now.isBefore(begin.plus(PATIENCE))) {
                    lasting.add(problem);
                }
            });
        }
        since = contested;
        return lasting;
    }

    private static Optional<Problem> contest(View view, Service service) {
        String name = service.getSpec().getAnnotations().getName();
        for (String role : ExclusiveRoles.of(service.getSpec())) {
            // A machine that is off cannot withdraw its claim.
            List<String> claimants = RoleHolders.claimants(view, service.getId(), role).stream()
                    .filter(task -> TaskConditions.of(view, task).isWorking()).map(task -> Texts.name(task, view))
                    .sorted().toList();
            if (claimants.size() > 1) {
                Task holder = RoleHolders.holder(view, service.getId(), role).orElseThrow();
                return Optional.of(Problem.critical(ROLE_CONTESTED, "service", service.getId(), name,
                        claimants.size() + " tasks claim the role " + role + ": " + String.join(", ", claimants)
                                + ". Only "
                                + Texts.name(holder, view) + " gets its connections.")
                        .next("Their data may differ. Demote or restart the wrong ones, or check the role's probe.",
                                "osmia service logs " + name));
            }
        }
        return Optional.empty();
    }
}
