package io.osmia.deployments.internal;

import io.osmia.settings.UpdateTimes;
import io.osmia.store.View;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.ServiceProgress;
import io.osmia.wire.osmia.ServiceWrite;
import io.osmia.wire.osmia.StoredDeployment;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;

/** Judges all services of a deployment in one state of the store, and advances the timers in its record. */
record DeploymentJudge(DeploymentParts parts, StoredDeployment.Builder stored, View view) {
    /**
     * @param passed milliseconds since the last call
     * @param ended the tasks that have ended since then
     */
    Finding judge(long passed, List<Task> ended) {
        if (!stored.getServicesList().stream()
                .allMatch(service -> Specs.isExpected(view, service.getName(), service.getSpec()))) {
            return Finding.BUSY; // the next step ends the deployment as superseded
        }
        boolean mayRest = isObserving() ? hasObservation() : stored.getDeployment().getAtomic();
        if (!mayRest) {
            return judgeServices(passed, ended);
        }
        RestTimer timer = new RestTimer(stored.getRestBuilder(), new StackFaults(parts, view, stored));
        return switch (timer.advance(passed)) {
            case JUDGING -> judgeAndConfirm(timer, passed, ended);
            case RESTING -> rest(passed, ended);
            case RETURNED -> {
                if (!isObserving()) {
                    // A migration may take minutes, which would add to those of the rest and to the deadline.
                    new SecondAttempt(parts, stored.build()).repeatJobs();
                }
                yield rest(passed, ended);
            }
            case RECOVERED -> beginAgain();
        };
    }

    private Finding judgeAndConfirm(RestTimer timer, long passed, List<Task> ended) {
        if (stored.getRest().hasSuspected()) {
            return timer.confirm(view, passed);
        }
        Finding finding = judgeServices(passed, ended);
        // Whoever waits for the start of a version gets its failure at once, and can repeat the command.
        if (finding instanceof Finding.Failed(var failure)
                && (isObserving() || stored.getDeployment().getUnattended())) {
            stored.getRestBuilder().setSuspected(failure);
            return timer.confirm(view, 0);
        }
        return finding;
    }

    /** Services may still get ready, and the timeout of a command still ends. */
    private Finding rest(long passed, List<Task> ended) {
        Finding resting = new Finding.Waiting("evaluation is paused: " + stored.getRest().getReason(), false);
        if (isObserving()) {
            stored.clearElapsed();
            return resting;
        }
        List<Long> waited = stored.getServicesList().stream().map(ServiceProgress::getWaited).toList();
        Finding finding = judgeServices(passed, ended);
        for (int i = 0; i < waited.size(); i++) {
            stored.getServicesBuilder(i).setWaited(Math.min(waited.get(i), stored.getServices(i).getWaited()));
        }
        if (finding instanceof Finding.Failed) {
            return judges().stream().anyMatch(judge -> judge.timedOut().isPresent()) ? finding : resting;
        }
        return finding;
    }

    /** Nothing before this moment counts. The observation starts over, because the fault may have restarted the tasks. */
    private Finding beginAgain() {
        if (isObserving()) {
            stored.clearElapsed().getDeploymentBuilder().setReady(parts.access().now());
            stored.getServicesBuilderList().forEach(service -> service.setReady(parts.access().now()).clearWaited());
            return Finding.BUSY;
        }
        SecondAttempt attempt = new SecondAttempt(parts, stored.build());
        attempt.resumeUpdates();
        attempt.repeatJobs();
        List<ServiceWrite> writes = isRollingBack() ? List.of() : attempt.writes();
        parts.writeAll(DeploymentRecords.of(stored.build()).filling(view, DeploymentRecords.Queue.FORWARD, writes));
        stored.getDeploymentBuilder().setChangesLeft(writes.size());
        stored.getServicesBuilderList().forEach(service -> service.clearReady().clearDone());
        return Finding.BUSY;
    }

    private Finding judgeServices(long passed, List<Task> ended) {
        return Finding.of(judges().stream().map(judge -> judge.judge(passed, ended, parts.access().now())).toList());
    }

    private List<ServiceJudge> judges() {
        StoredDeployment before = stored.build();
        List<ServiceJudge> judges = new ArrayList<>();
        for (ServiceProgress.Builder progress : stored.getServicesBuilderList()) {
            Specs.service(view, progress.getName())
                    .ifPresent(service -> judges.add(new ServiceJudge(before, progress, parts.tasks(view, service),
                            new RouteTrials(parts, view))));
        }
        return judges;
    }

    private boolean hasObservation() {
        return Suspects.of(stored).stream().flatMap(name -> Specs.service(view, name).stream())
                .anyMatch(service -> new UpdateTimes(service.getSpec(), stored.getDeployment().getUnattended())
                        .observation().isPositive());
    }

    private boolean isObserving() {
        return stored.getDeployment().getState() == Deployment.State.OBSERVING;
    }

    private boolean isRollingBack() {
        return stored.getDeployment().getState() == Deployment.State.ROLLING_BACK;
    }
}
