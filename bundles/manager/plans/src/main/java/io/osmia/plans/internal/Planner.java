package io.osmia.plans.internal;

import io.grpc.Status;
import io.osmia.control.Refusal;
import io.osmia.control.admission.TeamQuotas;
import io.osmia.roles.Ids;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.CountingIds;
import io.osmia.transport.Caller;
import io.osmia.transport.memory.MemoryBudget;
import io.osmia.transport.memory.MemoryLease;
import io.osmia.transport.memory.MemoryRefusal;
import io.osmia.transport.memory.MemoryShare;
import io.osmia.wire.ClientRole;
import io.osmia.wire.HeapSize;
import io.osmia.wire.osmia.GetPlanRequest;
import io.osmia.wire.osmia.GetPlanResponse;
import io.osmia.wire.osmia.NodeLoss;
import io.osmia.wire.osmia.ObjectChange;
import io.osmia.wire.osmia.PlanChange;
import io.osmia.wire.osmia.QuotaChange;
import io.osmia.wire.osmia.ServicePlan;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Computes the plan for one request. Not thread-safe. */
public final class Planner {

    private static final int MOST_STEPS = 10_000;

    private final PlanChanges changes;
    private final Runnable timeCheck;
    private final PendingReasons reasons;
    private final Ids counter = new CountingIds();

    /** @param timeCheck called often; ends the plan by throwing an exception */
    public Planner(PlanChanges changes, Runnable timeCheck) {
        this.changes = changes;
        this.timeCheck = timeCheck;
        this.reasons = new PendingReasons(changes.placement().objections());
    }

    /**
     * @param origin a committed state of the cluster
     * @throws io.osmia.control.RefusedException when a change is refused, or the plan is too large
     */
    public GetPlanResponse plan(View origin, Instant now, GetPlanRequest request) {
        try (MemoryLease memory =
                MemoryBudget.PROCESS
                        .lease(changes.viewer() || ClientRole.isLimited(Caller.currentRole()) ? MemoryShare.VIEWERS
                                : MemoryShare.OPERATORS)) {
            return summary(origin, run(origin, now, request.getChangesList(), memory), request, memory);
        } catch (MemoryRefusal refusal) {
            throw new Refusal(Status.Code.RESOURCE_EXHAUSTED, "the plan is too large: " + refusal.reason()).exception();
        }
    }

    private GetPlanResponse summary(View origin, DryRun run, GetPlanRequest request, MemoryLease memory) {
        GetPlanResponse.Builder plan = GetPlanResponse.newBuilder()
                .addAllChanges(run.recorder().objectChanges(changes.viewer(), request.getShowValues()));
        plan.addAllFindings(run.warnings()).addAllQuotas(quotas(origin, run.view(), plan.getChangesList()));
        int stepsLeft = MOST_STEPS;
        for (ServiceTrace trace : run.recorder().affected()) {
            ServicePlan.Builder service = trace.summary(run.view(), reasons);
            trace.addDetails(service, run.view(), stepsLeft);
            stepsLeft -= service.getStepsCount();
            plan.addServices(service);
        }
        if (request.getAnyOneDown()) {
            run.view().find(Table.NODES, By.ALL).stream()
                    .filter(node -> node.getStatus().getState() != NodeStatus.State.DOWN)
                    .sorted(Comparator.comparing(ObjectChanges::name))
                    .forEach(node -> plan.addLosses(loss(run, node, memory)));
        }
        return plan.setOutcome(outcome(plan)).build();
    }

    private static List<QuotaChange> quotas(View before, View after, List<ObjectChange> changes) {
        return changes.stream().filter(change -> change.getKind().equals(Table.SERVICES.kind()))
                .flatMap(change -> Stream.of(before, after)
                        .flatMap(view -> view.find(Table.SERVICES, By.name(change.getName())).stream()))
                .flatMap(service -> TeamQuotas.limiting(after, service.getSpec()).stream()).distinct()
                .map(team -> QuotaChange.newBuilder().setTeam(team.getName()).setQuota(team.getQuota())
                        .setUsedBefore(TeamQuotas.used(before, team)).setUsedAfter(TeamQuotas.used(after, team))
                        .build())
                .toList();
    }

    private DryRun run(View origin, Instant now, List<PlanChange> wanted, MemoryLease memory) {
        // Counted ids make a plan repeatable. The prefix keeps them apart from the ids of a simulated cluster.
        DryRun run = new DryRun(origin, now, () -> "plan" + counter.next().substring(4), timeCheck, memory);
        run.run(wanted, changes);
        return run;
    }

    private NodeLoss loss(DryRun before, Node node, MemoryLease memory) {
        long held = memory.size();
        DryRun run =
                run(before.view(), before.now(), List.of(PlanChange.newBuilder().setNodeDown(node.getId()).build()),
                        memory);
        NodeLoss loss = NodeLoss.newBuilder()
                .setNode(ObjectChanges.name(node))
                .addAllShortServices(run.recorder().affected().stream()
                        .map(trace -> trace.summary(run.view(), reasons).build())
                        .filter(service -> !service.getConverges() || service.getWithoutDataCount() > 0)
                        .toList())
                .build();
        memory.release(memory.size() - held);
        memory.add(HeapSize.of(loss));
        return loss;
    }

    private static GetPlanResponse.Outcome outcome(GetPlanResponse.Builder plan) {
        if (!plan.getServicesList().stream().allMatch(ServicePlan::getConverges)
                || plan.getLossesList().stream().flatMap(loss -> loss.getShortServicesList().stream())
                        .anyMatch(service -> !service.getConverges())) {
            return GetPlanResponse.Outcome.WOULD_NOT_CONVERGE;
        }
        boolean changes = plan.getChangesCount() > 0
                || plan.getServicesList().stream().anyMatch(service -> service.getWaves() > 0);
        return changes ? GetPlanResponse.Outcome.CHANGE : GetPlanResponse.Outcome.NO_CHANGE;
    }
}
