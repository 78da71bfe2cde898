package io.osmia.control.admission;

import com.google.common.math.LongMath;
import io.osmia.control.Refusal;
import io.osmia.model.Ownership;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.orchestrator.Staging;
import io.osmia.settings.Autoscale;
import io.osmia.settings.StagingLabels;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.Teams;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.osmia.Team;
import io.osmia.wire.osmia.TeamResources;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.UpdateConfig;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Counts for each service the most that it can run without a further request. The cluster's own changes, such as autoscaling
 * and a rollback after a failure, thus stay within the quota without being asked about.
 */
public final class TeamQuotas {

    private TeamQuotas() {}

    /** A kind of resource that has a quota. */
    private enum Measure {
        CPU, MEMORY, TASKS;

        long of(TeamResources amounts) {
            return switch (this) {
                case CPU -> amounts.getNanoCpus();
                case MEMORY -> amounts.getMemoryBytes();
                case TASKS -> amounts.getTasks();
            };
        }

        /** The limit of a task, or its reservation if that is higher. */
        long of(TaskSpec task) {
            Resources limits = task.getResources().getLimits();
            Resources reserved = task.getResources().getReservations();
            return Math.max(0, switch (this) {
                case CPU -> Math.max(limits.getNanoCpus(), reserved.getNanoCpus());
                case MEMORY -> Math.max(limits.getMemoryBytes(), reserved.getMemoryBytes());
                case TASKS -> 1;
            });
        }

        String text(long amount) {
            return switch (this) {
                case CPU -> BigDecimal.valueOf(amount, 9).stripTrailingZeros().toPlainString() + " CPUs";
                case MEMORY -> Math.ceilDiv(amount, 1 << 20) + " MiB of memory";
                case TASKS -> amount + " tasks";
            };
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The team of the service, if it has a quota. */
    public static Optional<Team> limiting(View view, ServiceSpec spec) {
        return Optional.of(Ownership.stack(spec.getAnnotations())).filter(stack -> !stack.isEmpty())
                .flatMap(stack -> Teams.owning(view, stack))
                .filter(team -> !team.getQuota().equals(TeamResources.getDefaultInstance()));
    }

    public static TeamResources used(View view, Team team) {
        return TeamResources.newBuilder().setNanoCpus(used(view, team, Measure.CPU))
                .setMemoryBytes(used(view, team, Measure.MEMORY))
                .setTasks(used(view, team, Measure.TASKS)).build();
    }

    /**
     * Refuses a change by which a service asks for more while its team is then above a quota. It belongs into the transaction
     * of the change, which makes it exact.
     *
     * @param tx has the changed service already
     * @param former the default instance for a new service
     * @param formerStaging the staged update before the change, which may have begun or ended one
     */
    public static void check(Tx tx, Service former, StagedUpdate formerStaging, Service changed) {
        limiting(tx, changed.getSpec()).ifPresent(team -> {
            boolean counted = Ownership.ownsStack(team, Ownership.stack(former.getSpec().getAnnotations()));
            Stream.of(Measure.values()).filter(measure -> measure.of(team.getQuota()) > 0)
                    .flatMap(measure -> excess(tx, team, measure, counted ? former : Service.getDefaultInstance(),
                            formerStaging, changed).stream())
                    .findFirst().ifPresent(text -> {
                        throw Refusal.precondition(text).because(RefusalCode.OVER_QUOTA, team.getName()).exception();
                    });
        });
    }

    private static Optional<String> excess(View view, Team team, Measure measure, Service stored,
            StagedUpdate formerStaging, Service changed) {
        ServiceSpec former = stored.getSpec();
        ServiceSpec spec = changed.getSpec();
        long quota = measure.of(team.getQuota());
        long tasks = mostTasks(view, spec);
        long size = measure.of(spec.getTask());
        boolean moreTasks = tasks > mostTasks(view, former);
        String start = "team " + team.getName() + " has a quota of " + measure.text(quota);
        if (size == 0 && tasks > 0 && (moreTasks || measure.of(former.getTask()) > 0)) {
            return Optional.of(start + ", so service " + spec.getAnnotations().getName()
                    + " needs a limit or a reservation: --limit-"
                    + measure.word() + ", or deploy.resources in a stack file");
        }
        boolean grows = moreTasks || (tasks > 0 && size > measure.of(former.getTask()))
                || used(view, changed, measure) > used(view, stored, formerStaging, measure);
        long used = grows ? used(view, team, measure) : 0;
        return used <= quota ? Optional.empty()
                : Optional.of(start + ", and would use " + measure.text(used) + " with up to " + tasks
                        + " tasks of service "
                        + spec.getAnnotations().getName() + "; an operator can raise it with 'osmia team update "
                        + team.getName() + " --" + measure.word() + "'");
    }

    private static long used(View view, Team team, Measure measure) {
        return view.find(Table.SERVICES, Teams.objectsOf(team)).stream()
                .mapToLong(service -> used(view, service, measure)).reduce(0, LongMath::saturatedAdd);
    }

    private static long used(View view, Service service, Measure measure) {
        return used(view, service, RecordKind.STAGED_UPDATE.get(view, service.getId()), measure);
    }

    /** Until an update has replaced its larger tasks, each task of the service counts with their size. */
    private static long used(View view, Service service, StagedUpdate staging, Measure measure) {
        ServiceSpec spec = service.getSpec();
        long tasks = mostTasks(view, spec);
        long size = measure.of(spec.getTask());
        List<TaskSpec> outdated = view.find(Table.TASKS, By.service(service.getId())).stream()
                .filter(task -> TaskFacts.isWanted(task) && !Rejections.isOver(task)
                        && !task.getSpecVersion().equals(service.getSpecVersion()))
                .map(Task::getSpec).toList();
        for (TaskSpec task : outdated) {
            size = Math.max(size, measure.of(task));
        }
        ServiceSpec previous = service.getPreviousSpec();
        boolean twoSets = Staging.hasTwoSets(staging);
        if (twoSets) {
            // The old set keeps its own replicas. A promoted set is complete, also if the label has changed since.
            long newSet = Staging.isUnpromoted(staging) ? stagedTasks(view, spec) : replicas(view, spec);
            tasks = Math.max(tasks, LongMath.saturatedAdd(replicas(view, previous), newSet));
        }
        if (twoSets || isUnfinished(service, outdated)) {
            // New tasks get the previous spec while an update is paused. A rollback also restores its replicas.
            size = Math.max(size, measure.of(previous.getTask()));
            if (twoSets || spec.getUpdate().getFailureAction() == UpdateConfig.FailureAction.ROLLBACK) {
                tasks = Math.max(tasks, mostTasks(view, previous));
            }
        }
        return LongMath.saturatedMultiply(tasks, size);
    }

    /** A new update has no status yet. */
    private static boolean isUnfinished(Service service, List<TaskSpec> outdated) {
        UpdateState state = service.getUpdateStatus().getState();
        return service.hasUpdateStatus() ? state != UpdateState.COMPLETED && state != UpdateState.ROLLBACK_COMPLETED
                : outdated.stream().anyMatch(task -> !task.equals(service.getSpec().getTask())
                        || Staging.differ(service.getPreviousSpec(), service.getSpec()));
    }

    private static long mostTasks(View view, ServiceSpec spec) {
        return LongMath.saturatedAdd(replicas(view, spec), stagedTasks(view, spec));
    }

    /** The canaries, or the second set. */
    private static long stagedTasks(View view, ServiceSpec spec) {
        return Math.min(replicas(view, spec),
                StagingLabels.isBlueGreen(spec) ? Long.MAX_VALUE : StagingLabels.canaries(spec));
    }

    private static long replicas(View view, ServiceSpec spec) {
        long given = switch (spec.getModeCase()) {
            case GLOBAL, GLOBAL_JOB -> view.count(Table.NODES);
            case REPLICATED, REPLICATED_JOB ->
                Autoscale.of(spec).map(Autoscale::max).orElse(ReviewedObjects.replicas(spec));
            case MODE_NOT_SET -> 0;
        };
        return given < 0 ? Long.MAX_VALUE : given; // unsigned in the protocol
    }
}
