package io.osmia.monitoring.internal;

import static io.osmia.monitoring.internal.ServiceProblem.ROLE_VACANT;
import static io.osmia.monitoring.internal.ServiceProblem.STOP_BLOCKED;
import static io.osmia.monitoring.internal.ServiceProblem.TASKS_UNREADY;
import io.osmia.api.notification.Problem;
import io.osmia.availability.RoleHolders;
import io.osmia.availability.StopGate;
import io.osmia.availability.TaskConditions;
import io.osmia.orchestrator.ServiceStops;
import io.osmia.roles.loops.Ticker;
import io.osmia.settings.ConditionRules;
import io.osmia.settings.ProbeLabels;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataNodes;
import io.osmia.wire.ProbeResults;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.Concern;
import io.osmia.wire.swarmkit.Meta;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The problems of a service whose tasks fail their probes, or wait at the gate for planned stops (rule 3.19.6). */
record ReadinessProblems(ServiceProblems.Facts facts, Service service) {

    /** A service without any ready task is down, so that is reported before the usual time. */
    private static final Duration OUTAGE = Duration.ofMinutes(1);

    /** If half of the tasks are unready, the others may be overloaded, or lack their quorum. */
    private static final Duration SHORTAGE = Duration.ofMinutes(3);

    Optional<Concern> unready() {
        TaskIndex.OfService tasks = facts.index().service(service.getId());
        List<Task> unready = tasks.unready.values().stream()
                .filter(task -> TaskConditions.of(facts.view(), task).isWorking()).toList();
        if (unready.isEmpty()) {
            return Optional.empty();
        }
        int running = tasks.tally.counts().getRunning()
                - facts.index().lost(service).values().stream().mapToInt(Integer::intValue).sum();
        boolean down = unready.size() >= running;
        // A new leader has not seen in which order they turned unready.
        Task task = Collections.min(unready, Comparator.comparing(one -> Times.of(one.getMeta().getUpdatedAt())));
        long wanted = service.getSpec().hasReplicated() ? service.getSpec().getReplicated().getReplicas() : running;
        boolean isUrgent =
                2L * (running - unready.size()) <= wanted && hasLasted(down ? OUTAGE : SHORTAGE, task.getMeta());
        if (!isUrgent && !hasLasted(facts.patience(), task.getMeta())) {
            return Optional.empty();
        }
        String cause = unready.size() + " of " + running + " running tasks " + traffic(unready) + "; "
                + Texts.name(task, facts.view()) + ": "
                + (task.getStatus().getErr().isEmpty() ? "it has not passed its readiness probe"
                        : task.getStatus().getErr());
        Problem problem = TASKS_UNREADY.of(service, down, cause);
        return ServiceProblems.withTask(
                problem.next("Read the task's logs, and check the probe.", "osmia service logs " + name()),
                task);
    }

    private String traffic(List<Task> unready) {
        long busy = unready.stream().filter(this::isBusy).count();
        return busy == 0 ? "get no traffic"
                : "are unready, " + busy
                        + " because their probe timed out; those still get traffic if no ready task can take it";
    }

    private boolean isBusy(Task task) {
        return ConditionRules.isBusy(task, TaskConditions.of(facts.view(), task));
    }

    Optional<Concern> vacantRole() {
        Set<String> vacant = new TreeSet<>(ProbeLabels.roles(service.getSpec().getTask()).keySet());
        if (vacant.isEmpty()) {
            return Optional.empty();
        }
        List<Task> ready = facts.view().find(Table.TASKS, By.service(service.getId())).stream()
                .filter(task -> ConditionRules.reported(task).isUp() && !isLongLost(task)).toList();
        ready.forEach(task -> ProbeResults.of(task.getStatus()).roles().forEach(vacant::remove));
        // Without a ready task, another problem has the cause.
        if (vacant.isEmpty() || ready.isEmpty()
                || !Ticker.hasPassed(OUTAGE, facts.index().service(service.getId()).lastChange(service), facts.now())) {
            return Optional.empty();
        }
        return ServiceProblems.withTask(ROLE_VACANT.of(service, false,
                vacancy(vacant))
                .next("Read the tasks' logs, and check the role's probe.", "osmia service logs " + name()),
                null);
    }

    /** A task that answers late keeps the connections of its roles (rule 5.15). */
    private String vacancy(Set<String> vacant) {
        View view = facts.view();
        Set<String> refused = new TreeSet<>(vacant);
        List<String> sentences = new ArrayList<>();
        for (Task task : view.find(Table.TASKS, By.service(service.getId()))) {
            boolean getsTraffic = isBusy(task) || (ConditionRules.reported(task).isUp() && !isLongLost(task));
            List<String> kept = RoleHolders.rolesOf(view, task).stream().filter(vacant::contains).toList();
            if (getsTraffic && !kept.isEmpty()) {
                kept.forEach(refused::remove);
                sentences.add(Texts.name(task, view)
                        + " does not answer a probe in time, but keeps the connections of the role "
                        + String.join(" and ", kept) + ".");
            }
        }
        if (!refused.isEmpty()) {
            sentences.addFirst("No ready task has the role " + String.join(" or ", refused)
                    + ", so connections to it are refused.");
        }
        return String.join(" ", sentences);
    }

    /** An election needs some time after the loss of a node. */
    private boolean isLongLost(Task task) {
        return DataNodes.isDown(facts.view(), task.getNodeId())
                && facts.view().get(Table.NODES, task.getNodeId()) instanceof Node node
                && hasLasted(OUTAGE, node.getMeta());
    }

    Optional<Concern> blocked() {
        if (!StopGate.limits(service.getSpec())
                || !Ticker.hasPassed(facts.patience(), facts.index().service(service.getId()).lastChange(service),
                        facts.now())) {
            return Optional.empty();
        }
        View view = facts.view();
        ServiceStops stops = new ServiceStops(view, service.getId());
        for (Task task : view.find(Table.TASKS, By.service(service.getId()))) {
            if (view.get(Table.NODES, task.getNodeId()) instanceof Node node
                    && hasLasted(facts.patience(), node.getMeta())
                    && stops.drainVeto(task).orElse(null) instanceof String veto) {
                return blocked("The drain of " + Texts.name(node), veto,
                        "node drain --allow-unavailable " + Texts.name(node));
            }
        }
        return stops
                .updateVeto(task -> !facts.dirtyCheck().dirty(service, task, view.get(Table.NODES, task.getNodeId())))
                .flatMap(veto -> blocked("The update", veto, "service update --allow-unavailable " + name()));
    }

    private Optional<Concern> blocked(String what, String veto, String override) {
        return ServiceProblems.withTask(
                STOP_BLOCKED.of(service, false, what + " waits: " + veto + ".")
                        .next("Fix the unavailable replicas, or accept an outage with 'osmia " + override + "'.",
                                "osmia service ps " + name()),
                null);
    }

    private boolean hasLasted(Duration time, Meta unchanged) {
        return Ticker.hasPassed(time, Times.of(unchanged.getUpdatedAt()), facts.now());
    }

    private String name() {
        return service.getSpec().getAnnotations().getName();
    }
}
