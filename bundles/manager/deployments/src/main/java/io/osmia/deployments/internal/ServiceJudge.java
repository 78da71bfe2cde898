package io.osmia.deployments.internal;

import com.google.common.base.Suppliers;
import com.google.protobuf.Timestamp;
import io.osmia.availability.TaskConditions;
import io.osmia.model.ServiceDefaults;
import io.osmia.model.TaskFacts;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.queries.ServiceView;
import io.osmia.settings.Dependencies;
import io.osmia.settings.FailureRatio;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.UpdateTimes;
import io.osmia.settings.convergence.UpdateVerdict;
import io.osmia.settings.convergence.WaitingTasks;
import io.osmia.store.Table;
import io.osmia.volumerecords.DataUse;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.Times;
import io.osmia.wire.UpdateCodes;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.DeploymentFailure.Cause;
import io.osmia.wire.osmia.RouteTrial;
import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.osmia.ServiceProgress;
import io.osmia.wire.osmia.StoredDeployment;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.osmia.WaitingTask;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Judges one service of a deployment in one state of the store (rules 3.18.3 to 3.18.5), and advances its timers. */
final class ServiceJudge {

    /** Timers pause while there is no leader. A version that has run for days then must not be rolled back for one crash. */
    private static final Duration LONGEST_PAUSE = Duration.ofHours(6);

    /** How long tasks may fail their readiness probe during the observation. */
    private static final Duration LONGEST_UNREADY = Duration.ofMinutes(2);
    /** How much longer the observation may wait for the verdict on risen errors. */
    private static final Duration LONGEST_DOUBT = Duration.ofMinutes(15);

    private final RouteTrials routes;
    private final StoredDeployment stored;
    private final ServiceProgress.Builder progress;
    private final ServiceView tasks;
    private final Service service;
    /** Lazy: a service that is ready needs it only after a crash. */
    private final Supplier<ServiceConvergence> convergence;
    private final UpdateTimes times;
    private final boolean rollsBack;

    ServiceJudge(StoredDeployment stored, ServiceProgress.Builder progress, ServiceView tasks, RouteTrials routes) {
        this.routes = routes;
        this.stored = stored;
        this.progress = progress;
        this.tasks = tasks;
        this.service = tasks.service();
        this.convergence = Suppliers.memoize(tasks::convergence);
        this.rollsBack = stored.getDeployment().getState() == Deployment.State.ROLLING_BACK;
        this.times = new UpdateTimes(service.getSpec(), stored.getDeployment().getUnattended() || rollsBack);
    }

    /**
     * @param passed milliseconds since the last call
     * @param ended tasks that have ended since then; a short task history may have dropped them from the store
     */
    Finding judge(long passed, Collection<Task> ended, Timestamp now) {
        if (Specs.fingerprint(service.getSpec()) != progress.getSpec()) {
            return failedUpdate("its update was rolled back");
        }
        List<Task> crashed = crashed(ended);
        if (stored.getDeployment().getState() == Deployment.State.OBSERVING) {
            return observe(crashed, passed, Times.of(now));
        }
        if (!crashed.isEmpty()) {
            progress.clearReady(); // other services are still starting, and it may need them
        }
        if (progress.hasReady()) {
            return Finding.DONE;
        }
        Finding finding = awaitReady(passed, now);
        if (leavesVerdictToOthers(finding)) {
            progress.setReady(now);
            return Finding.DONE;
        }
        return finding;
    }

    private boolean leavesVerdictToOthers(Finding finding) {
        if (rollsBack) {
            return state().getJob() && finding instanceof Finding.Failed; // an old migration may refuse the newer schema
        }
        // A machine may stay off for days, in which nothing would observe the changed services.
        return progress.getBystander() && stored.getDeployment().getUnattended() && finding instanceof Finding.Waiting
                && new LostNodes(tasks).awaited().isPresent();
    }

    private Finding awaitReady(long passed, Timestamp now) {
        return switch (UpdateVerdict.of(state(), unchanged(passed), stableFor(), true)) {
            case READY -> {
                progress.setReady(now).clearWaited();
                yield Finding.DONE;
            }
            case PROMOTABLE -> {
                progress.clearWaited();
                yield rollsBack ? Finding.DONE
                        : new Finding.Waiting("service " + progress.getName() + " waits for its promotion", true);
            }
            case PAUSED, ROLLED_BACK -> failedUpdate("its new tasks have failed");
            case ENDED -> failed(Cause.ENDED, state().getJob() ? "the job has not completed" : "its tasks have ended");
            case PENDING -> timedOut().orElseGet(() -> pending(passed));
        };
    }

    /** An observation follows an unattended update, so a long monitor period is not needed. */
    private Duration stableFor() {
        return stored.getDeployment().getUnattended() && !state().getJob() ? ServiceDefaults.MONITOR : times.monitor();
    }

    /** Stops counting where no verdict depends on it, so that a deployment that waits for days writes nothing. */
    private Duration unchanged(long passed) {
        long digest = state().getTasksDigest() + state().getStateValue() + 1;
        long enough = Math.max(stableFor().toMillis(), UpdateVerdict.ENDED_FOR_GOOD.toMillis());
        progress.setUnchanged(digest == progress.getDigest() ? Math.min(enough, progress.getUnchanged() + passed) : 0)
                .setDigest(digest);
        return Duration.ofMillis(progress.getUnchanged());
    }

    private Finding observe(List<Task> crashed, long passed, Instant now) {
        boolean outdated =
                Times.of(stored.getDeployment().getReady()).plus(times.observation()).plus(LONGEST_PAUSE).isBefore(now);
        boolean wasUnready = progress.getWaited() > 0;
        if (outdated || progress.getBystander()) {
            return Finding.DONE;
        }
        Finding errors = judgeRoutes(passed);
        if (errors instanceof Finding.Failed
                || (stored.getElapsed() >= times.observation().toMillis() && !wasUnready)) {
            return errors;
        }
        if (areTooMany(crashed)) {
            return failedTask(Cause.CRASHED, crashed.getFirst(), "has ended");
        }
        List<Task> unready = turnedUnready();
        progress.setWaited(areTooMany(unready) ? progress.getWaited() + passed : 0);
        return progress.getWaited() < LONGEST_UNREADY.toMillis() ? Finding.BUSY
                : failedTask(Cause.NOT_READY, unready.getFirst(), "was unready for " + Lines.of(LONGEST_UNREADY));
    }

    private Finding judgeRoutes(long passed) {
        if (!progress.hasRoutes() || times.observation().isZero()
                || stored.getElapsed() >= times.observation().plus(LONGEST_DOUBT).toMillis()) {
            return Finding.DONE;
        }
        RouteTrial.Builder trial = progress.getRoutesBuilder();
        trial.setUnexplained(Math.min(trial.getUnexplained(), stored.getElapsed())); // a rest starts the observation over
        return switch (routes.judge(service.getSpec(), trial, passed)) {
            case RouteTrials.Risen(String counts) ->
                new Finding.Failed(Cause.ROUTE_ERRORS, progress.getName(), "", counts);
            case RouteTrials.None(boolean isOpen) -> isOpen ? Finding.BUSY : Finding.DONE;
        };
    }

    /** Tasks that scaling has added since the service was ready may still be warming up. */
    private List<Task> turnedUnready() {
        return tasks.counted().stream().filter(task -> TaskConditions.of(tasks.view(), task) == TaskCondition.UNREADY
                && !TaskStates.created(task).isAfter(Times.of(progress.getReady()))).toList();
    }

    private boolean areTooMany(List<Task> failed) {
        long slots = failed.stream().map(task -> TaskFacts.name(task, service)).distinct().count();
        return FailureRatio.isExceeded(service.getSpec().getUpdate().getMaxFailureRatio(), slots, state().getDesired());
    }

    private Finding failedTask(Cause cause, Task task, String what) {
        return new Finding.Failed(cause, progress.getName(), task.getId(),
                "task " + TaskFacts.name(task, service) + " " + what + " during the observation period"
                        + suffix(task.getStatus().getErr()));
    }

    /** The tasks that have crashed since the service was ready. */
    private List<Task> crashed(Collection<Task> ended) {
        if (!progress.hasReady() || rollsBack || times.observation().isZero()) {
            return List.of();
        }
        return Stream
                .concat(ended.stream().filter(task -> task.getServiceId().equals(service.getId())),
                        tasks.counted().stream())
                .filter(task -> tasks.hasCrashed(task, Times.of(progress.getReady()))).toList();
    }

    /** The limit of a person or program that waits. Unlike the deadline, it does not rest. */
    Optional<Finding> timedOut() {
        Duration limit = Times.of(stored.getTimeout());
        boolean applies = stored.hasTimeout() && !stored.getStaged() && !rollsBack;
        return applies && Duration.ofMillis(stored.getElapsed()).compareTo(limit) >= 0
                ? Optional.of(failed(Cause.NOT_READY, "it was not ready within " + Lines.of(limit)))
                : Optional.empty();
    }

    private Finding pending(long passed) {
        if (state().getDone() > progress.getDone()) {
            progress.setDone(state().getDone()).clearWaited();
        }
        Optional<Finding> excuse = excuse();
        Optional<Duration> limit =
                new UpdateTimes(service.getSpec(), times.unattended() || stored.getDeployment().getAtomic()).deadline();
        if (excuse.isPresent() || limit.isEmpty()) {
            return excuse.orElse(Finding.BUSY);
        }
        Duration deadline = limit.orElseThrow();
        progress.setWaited(progress.getWaited() + passed);
        return progress.getWaited() < deadline.plus(times.pauses()).toMillis() ? Finding.BUSY
                : failed(Cause.NOT_READY, "it was not ready within " + Lines.of(deadline));
    }

    /** The finding while the deadline rests. */
    private Optional<Finding> excuse() {
        UpdateCode code = UpdateCodes.of(service.getUpdateStatus());
        if (code == UpdateCode.PROMOTABLE || isWorkingJob() || isInitializing()) {
            return Optional.of(Finding.BUSY);
        }
        if (!state().getStopVeto().isEmpty()) {
            return Optional.of(new Finding.Waiting("service " + state().getStopVeto(), false));
        }
        List<String> awaited = new ArrayList<>();
        if (code == UpdateCode.AWAITING_DEPENDENCY || tasks.counted().stream().anyMatch(Dependencies::isHeld)) {
            awaited.addAll(ServiceSettings.DEPENDS_ON.of(service.getSpec()));
        } else if (state().getWaitingTotal() > 0
                && state().getWaitingList().stream().noneMatch(this::keepsFailing)) {
            awaited.add(progress.getName());
        }
        if (stored.getServicesList().stream().anyMatch(other -> !other.hasReady() && other.getSpec() != 0
                && !other.getName().equals(progress.getName()) && awaited.contains(other.getName()))) {
            return Optional.of(new Finding.Held());
        }
        return awaited.stream().flatMap(name -> Specs.service(tasks.view(), name).stream())
                .flatMap(needed -> new LostNodes(new ServiceView(tasks.view(), needed, tasks.placement())).awaited()
                        .stream())
                .findFirst()
                .map(node -> new Finding.Waiting("service " + progress.getName() + " waits for node " + node, false));
    }

    /** A kept task was ready after the last failure in its slot. */
    private boolean keepsFailing(WaitingTask waiting) {
        boolean isKept = tasks.view().get(Table.TASKS, waiting.getTaskId()) instanceof Task task
                && TaskConditions.of(tasks.view(), task) == TaskCondition.KEPT;
        return !isKept && !waiting.getPreviousErr().isEmpty();
    }

    /** A migration may take any time, and must not be stopped halfway, unless its own label asks for that. */
    private boolean isWorkingJob() {
        return state().getJob() && !ServiceSettings.DEADLINE.isSet(service.getSpec())
                && state().getWaitingList().stream()
                        .anyMatch(task -> task.getState() == TaskState.RUNNING && task.getPreviousErr().isEmpty());
    }

    /** A database that is stopped during its initialization comes back with half of its tables. The task's start period limits the wait. */
    private boolean isInitializing() {
        return !ServiceSettings.DEADLINE.isSet(service.getSpec())
                && NamedVolumes.anyWritten(service.getSpec().getTask(), true)
                && tasks.counted().stream().anyMatch(task -> DataUse.of(tasks.view(), task).initializes(tasks.view()));
    }

    private Finding failedUpdate(String why) {
        UpdateStatus status = service.getUpdateStatus();
        Optional<Task> blamed =
                tasks.counted().stream().filter(task -> UpdateCodes.blames(status, task.getId())).findFirst();
        String taskId = blamed.map(Task::getId).orElse("");
        if (UpdateCodes.of(status) == UpdateCode.DEADLINE_PASSED) {
            return new Finding.Failed(Cause.NOT_READY, progress.getName(), taskId, status.getMessage());
        }
        String error = blamed.map(task -> task.getStatus().getErr()).filter(text -> !text.isEmpty())
                .orElse(status.getMessage());
        return new Finding.Failed(Cause.UPDATE_FAILED, progress.getName(), taskId, why + suffix(error));
    }

    private Finding failed(Cause cause, String why) {
        Optional<WaitingTask> example = state().getWaitingList().stream().filter(task -> !task.getOutdated())
                .max(Comparator.comparing(WaitingTasks::hasReason));
        String detail = example.map(task -> task.getName() + " is " + task.getState()
                + suffix(task.getErr().isEmpty() ? task.getPreviousErr() : task.getErr()))
                .orElse(service.getUpdateStatus().getMessage());
        return new Finding.Failed(cause, progress.getName(), example.map(WaitingTask::getTaskId).orElse(""),
                why + suffix(detail));
    }

    private ServiceConvergence state() {
        return convergence.get();
    }

    private static String suffix(String detail) {
        return detail.isEmpty() ? "" : ": " + detail;
    }
}
