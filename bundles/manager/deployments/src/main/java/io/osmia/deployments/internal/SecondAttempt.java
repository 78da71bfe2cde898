package io.osmia.deployments.internal;

import io.osmia.orchestrator.JobIteration;
import io.osmia.orchestrator.Revision;
import io.osmia.settings.ServiceWrites;
import io.osmia.settings.convergence.ConvergenceRules;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.osmia.ServiceWrite;
import io.osmia.wire.osmia.StoredDeployment;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Begins again what has failed in an atomic deployment during a rest (rule 3.18.10). A bad version then fails once more. */
record SecondAttempt(DeploymentParts parts, StoredDeployment stored) {
    void resumeUpdates() {
        changeSuspects(SecondAttempt::resumed);
    }

    /** Runs the failed jobs again, unless they forbid restarts. */
    void repeatJobs() {
        changeSuspects(this::repeated);
    }

    private void changeSuspects(BiFunction<Tx, Service, Optional<Service>> change) {
        for (String name : Suspects.of(stored)) {
            parts.write(tx -> Specs.service(tx, name).flatMap(service -> change.apply(tx, service))
                    .ifPresent(again -> tx.update(Table.SERVICES, again)));
        }
    }

    private static Optional<Service> resumed(Tx tx, Service service) {
        if (!Revision.isPaused(service)) {
            return Optional.empty();
        }
        boolean isRollback = service.getUpdateStatus().getState() == UpdateStatus.UpdateState.ROLLBACK_PAUSED;
        return Optional.of(service.toBuilder().setUpdateStatus(UpdateStatus.newBuilder().setStartedAt(tx.now())
                .setState(isRollback ? UpdateStatus.UpdateState.ROLLBACK_STARTED : UpdateStatus.UpdateState.UPDATING)
                .setMessage("resumed after an outage")).build());
    }

    private Optional<Service> repeated(Tx tx, Service service) {
        boolean mayRunAgain = ConvergenceRules.isJob(service)
                && service.getSpec().getTask().getRestart().getCondition() != RestartPolicy.RestartCondition.NONE
                && service.getSpec().getReplicatedJob().getTotalCompletions() == 1;
        return mayRunAgain && parts.tasks(tx, service).convergence().getState() == ServiceConvergence.State.ENDED
                ? Optional.of(JobIteration.again(service, tx.now()))
                : Optional.empty();
    }

    /** The writes for the services that their own failure action has rolled back. */
    List<ServiceWrite> writes() {
        View view = parts.view();
        List<ServiceWrite> writes = new ArrayList<>();
        for (ServiceWrite undo : DeploymentRecords.of(stored).writes(view, DeploymentRecords.Queue.UNDO).values()) {
            String name = ServiceWrites.name(undo);
            ServiceSpec present = Specs.present(view, name);
            boolean isWanted = stored.getServicesList().stream()
                    .anyMatch(service -> service.getName().equals(name)
                            && service.getSpec() == Specs.fingerprint(undo.getBefore()));
            if (isWanted && !Specs.same(present, undo.getBefore())) {
                ServiceWrite planned =
                        ServiceWrite.newBuilder().setBefore(undo.getAfter()).setAfter(undo.getBefore()).build();
                writes.add(
                        ServiceWrite.newBuilder().setBefore(present).setAfter(Specs.target(planned, present)).build());
            }
        }
        return writes;
    }
}
