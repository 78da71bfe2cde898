package io.osmia.deployments.internal;

import com.google.common.collect.Maps;
import io.osmia.orchestrator.Revision;
import io.osmia.orchestrator.StackHistory;
import io.osmia.settings.ServiceWrites;
import io.osmia.store.View;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.Deployment.State;
import io.osmia.wire.osmia.DeploymentFailure;
import io.osmia.wire.osmia.DeploymentFailure.Cause;
import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.osmia.ServiceProgress;
import io.osmia.wire.osmia.ServiceWrite;
import io.osmia.wire.osmia.StoredDeployment;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.UpdateConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * The states of one deployment (rule 3.18). A new state is stored before the work that follows it. Timers are stored now and then,
 * so a new leader continues with nearly the same times.
 */
final class DeploymentRun {

    private static final Duration SAVE_TIMERS = Duration.ofSeconds(15);

    private final DeploymentParts parts;
    private final DeploymentRecords records;
    private final BackupStep backups;
    private final StoredDeployment.Builder stored;
    private final List<Task> ended = new ArrayList<>();
    private StoredDeployment saved;
    private long sinceSave;

    DeploymentRun(DeploymentParts parts, StoredDeployment saved) {
        this.parts = parts;
        this.records = DeploymentRecords.of(saved);
        this.backups = new BackupStep(parts);
        this.stored = saved.toBuilder();
        this.saved = saved;
        if (!saved.getDeployment().hasEnded() && saved.getRest().getSeen() == 0) {
            stored.getRestBuilder().setSeen(saved.getSequence());
        }
    }

    /** With the timers, which may be newer than the stored ones. */
    StoredDeployment present() {
        return stored.build();
    }

    boolean isUnsaved() {
        return !present().equals(saved);
    }

    boolean rests() {
        return !stored.getDeployment().hasEnded() && !stored.getRest().getReason().isEmpty();
    }

    void taskEnded(Task task) {
        ended.add(task);
    }

    /** @param passed milliseconds since the last call */
    void advance(long passed) {
        sinceSave += passed;
        if (deployment().hasEnded()) {
            if (!DeploymentProblems.lasts(parts, present())) {
                stored.clearServices();
            }
        } else {
            stepAfter(ChangesByOthers.of(parts, present()), passed);
        }
        ended.clear();
        save();
    }

    /** The failure of a deployment that somebody has cancelled, or has seen fail, needs no problem. */
    void cancel(String reason) {
        stored.setReported(true);
        advance(0);
        if (!deployment().hasEnded() && !deployment().hasFailure()) {
            fail(new Finding.Failed(Cause.CANCELLED, "", "", reason).failure());
            save();
        }
    }

    /** Ends a rollback that has yet to write one of these services: a new deployment wants it as it is. */
    void giveWay(List<ServiceWrite> wanted) {
        Rollback.pendingAmong(parts.view(), present(), wanted).ifPresent(name -> {
            end(State.SUPERSEDED, "service " + name + " was deployed again");
            save();
        });
    }

    private void step(long passed) {
        if (isTimed()) {
            stored.setElapsed(stored.getElapsed() + passed);
        }
        if (stored.getBackUp()) {
            follow(backups.advance(deployment().build()), this::endBackups);
        }
        if (stored.getBackUp()) {
            return;
        }
        if (deployment().getChangesLeft() > 0) {
            save();
            WriteStep writes = new WriteStep(parts, present());
            Finding finding = writes.advance();
            deployment().setChangesLeft(writes.pending(parts.view()).size());
            follow(finding, stored::clearElapsed);
        } else {
            follow(judge(passed), this::finishStep);
        }
    }

    /** The stops for its own backups are no reason to rest. */
    private void endBackups() {
        stored.clearBackUp().clearElapsed().getRestBuilder().setSeen(parts.view().version());
    }

    /** Whether any limit depends on the time in the present step. */
    private boolean isTimed() {
        return deployment().getChangesLeft() > 0 || deployment().getState() == State.OBSERVING
                || (stored.hasTimeout() && !stored.getStaged() && !deployment().hasFailure());
    }

    private void stepAfter(ChangesByOthers changes, long passed) {
        if (changes.supersede()) {
            end(State.SUPERSEDED, "a later change of service " + changes.names().getFirst() + " has replaced it");
        } else {
            changes.names().forEach(this::leaveOut);
            step(passed);
        }
    }

    private void leaveOut(String name) {
        SortedMap<String, ServiceWrite> undo = records.writes(parts.view(), DeploymentRecords.Queue.UNDO);
        parts.writeAll(DeploymentRecords
                .removing(Maps.filterValues(undo, write -> ServiceWrites.name(write).equals(name)).keySet()));
        List<ServiceProgress> others =
                stored.getServicesList().stream().filter(other -> !other.getName().equals(name)).toList();
        stored.clearServices().addAllServices(others);
        if (stored.getRest().getSuspected().getService().equals(name)) {
            stored.getRestBuilder().clearSuspected().clearSuspectedFor();
        }
        deployment().addNotAwaited(name)
                .addWarnings("service " + name + " was changed meanwhile, so it is neither judged nor rolled back");
    }

    private Finding judge(long passed) {
        return new DeploymentJudge(parts, stored, parts.view()).judge(passed, ended);
    }

    private void follow(Finding finding, Runnable whenDone) {
        deployment().clearReason().clearPromotable();
        if (deployment().getState() == State.WAITING) {
            deployment().setState(State.RUNNING);
        }
        switch (finding) {
            case Finding.Done _ -> whenDone.run();
            case Finding.Failed(var failure) -> fail(failure);
            case Finding.Busy(String reason) -> deployment().setReason(reason);
            case Finding.Held _ -> deployment().setReason("a service waits for its dependencies");
            case Finding.Waiting(String reason, boolean promotable) -> {
                deployment().setReason(reason);
                if (deployment().getState() == State.RUNNING) {
                    deployment().setState(State.WAITING).setPromotable(promotable);
                    stored.setStaged(stored.getStaged() || promotable);
                }
            }
        }
    }

    private void finishStep() {
        switch (deployment().getState()) {
            case ROLLING_BACK -> end(State.ROLLED_BACK,
                    failedJob().map(job -> "job " + job + " has not completed with its previous spec").orElse(""));
            case OBSERVING -> end(State.SUCCEEDED, "");
            default -> {
                deployment().setState(State.OBSERVING).setReady(parts.access().now());
                stored.clearElapsed();
                follow(judge(0), this::finishStep);
            }
        }
    }

    private Optional<String> failedJob() {
        View view = parts.view();
        return stored.getServicesList().stream().flatMap(progress -> Specs.service(view, progress.getName()).stream())
                .map(service -> parts.tasks(view, service).convergence())
                .filter(state -> state.getJob() && state.getState() != ServiceConvergence.State.CONVERGED)
                .map(ServiceConvergence::getServiceName).findFirst();
    }

    private void fail(DeploymentFailure failure) {
        stored.getRestBuilder().clearSuspected().clearSuspectedFor();
        if (deployment().getState() == State.ROLLING_BACK) {
            watchOnly(List.of(failure.getService()));
            end(State.ROLLBACK_FAILED, "the rollback has failed: " + failure.getReason());
            return;
        }
        deployment().setFailure(withOutput(failure)).clearReason().clearPromotable();
        List<ServiceWrite> undo = new ArrayList<>(records.writes(parts.view(), DeploymentRecords.Queue.UNDO).values());
        List<String> kept = Downgrades.among(parts.view(), undo);
        deployment().addAllNotDowngraded(kept);
        undo.removeIf(write -> kept.contains(ServiceWrites.name(write)));
        // The former versions of the others would wait for a writer that stays broken.
        boolean takesBack = !undo.isEmpty() && deployment().getChangesLeft() < deployment().getChangesCount()
                && !kept.contains(failure.getService());
        boolean failsObservation = deployment().getState() == State.OBSERVING && failure.getCause() != Cause.CANCELLED;
        if (takesBack || failsObservation || !kept.isEmpty()) {
            parts.write(tx -> new StackHistory(deployment().getAuthor(), deployment().getId()).markFailed(tx,
                    deployment().getStack()));
        }
        if (takesBack) {
            beginRollback(undo);
        } else {
            applyFailureAction(failure);
            end(State.FAILED, "");
        }
    }

    /** Reads it now, because the rollback may remove the task. */
    private DeploymentFailure withOutput(DeploymentFailure failure) {
        String taskId = Specs.service(parts.view(), failure.getService())
                .map(service -> parts.tasks(parts.view(), service).convergence().getFailedTaskId())
                .filter(id -> !id.isEmpty() && failure.getCause() != Cause.CRASHED).orElse(failure.getTaskId());
        return taskId.isEmpty() ? failure
                : failure.toBuilder().addAllOutput(Lines.cut(parts.output().lastLines(taskId))).build();
    }

    private void beginRollback(Collection<ServiceWrite> undo) {
        View view = parts.view();
        List<ServiceWrite> writes = Rollback.writes(view, undo);
        writes.sort(Comparator.comparing(WorkingJobs.among(view, writes, parts.access().clock().now())::holdBack));
        parts.writeAll(records.filling(view, DeploymentRecords.Queue.BACKWARD, writes));
        stored.clearServices().clearElapsed();
        undo.forEach(write -> stored.addServices(Specs.expecting(ServiceWrites.name(write), write.getAfter())));
        deployment().setState(State.ROLLING_BACK).addAllTakenBack(Specs.summary(writes)).setChangesLeft(writes.size());
        step(0);
    }

    /** The orchestrator does not see these failures, so a service that asks for rollbacks gets one from here. */
    private void applyFailureAction(DeploymentFailure failure) {
        if (!Set.of(Cause.CRASHED, Cause.NOT_READY, Cause.ROUTE_ERRORS).contains(failure.getCause())
                || deployment().getChangesList().stream()
                        .noneMatch(change -> change.getName().equals(failure.getService()))) {
            return;
        }
        View view = parts.view();
        Specs.service(view, failure.getService())
                .filter(service -> service.getSpec().getUpdate()
                        .getFailureAction() == UpdateConfig.FailureAction.ROLLBACK
                        && service.hasPreviousSpec()
                        && !Revision.sameTasks(service.getSpec(), service.getPreviousSpec())
                        && !service.getUpdateStatus().getState().name().startsWith("ROLLBACK_"))
                .ifPresent(service -> parts.write(
                        parts.tasks(view, service).failUpdate(UpdateCode.PLAIN_UPDATE, failure.getReason())::apply));
    }

    private void end(State state, String reason) {
        deployment().setState(state).setReason(reason).clearPromotable().setEnded(parts.access().now());
        watchOnly(DeploymentProblems.of(present()).isEmpty() ? List.of()
                : stored.getServicesList().stream().map(ServiceProgress::getName).toList());
    }

    private void watchOnly(List<String> names) {
        stored.clearServices();
        names.forEach(name -> stored.addServices(Specs.expecting(name, Specs.present(parts.view(), name))));
    }

    private void save() {
        StoredDeployment next = present();
        boolean onlyTimers =
                next.getServicesCount() == saved.getServicesCount() && withoutTimers(next).equals(withoutTimers(saved));
        if (next.equals(saved) || (onlyTimers && sinceSave < SAVE_TIMERS.toMillis())) {
            return;
        }
        parts.write(tx -> DeploymentRecords.DEPLOYMENTS.put(tx, records.key(), next));
        saved = next;
        sinceSave = 0;
        if (next.getDeployment().hasEnded()) {
            parts.writeAll(records.clearing(parts.view()));
        }
    }

    private static StoredDeployment withoutTimers(StoredDeployment stored) {
        StoredDeployment.Builder without = stored.toBuilder().clearElapsed().clearServices();
        without.getRestBuilder().clearSeen().clearRecovered().clearTotal().clearSuspectedFor();
        return without.build();
    }

    private Deployment.Builder deployment() {
        return stored.getDeploymentBuilder();
    }
}
