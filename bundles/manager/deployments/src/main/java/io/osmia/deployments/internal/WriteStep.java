package io.osmia.deployments.internal;

import io.grpc.Context;
import io.grpc.Status;
import io.osmia.control.RefusedException;
import io.osmia.control.calls.Admission;
import io.osmia.orchestrator.StackHistory;
import io.osmia.settings.ServiceWrites;
import io.osmia.store.StoreException;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.transport.Caller;
import io.osmia.wire.DeploymentId;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.osmia.DeployedService;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.DeploymentFailure;
import io.osmia.wire.osmia.ServiceWrite;
import io.osmia.wire.osmia.StoredDeployment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Consumer;

/** Makes the pending writes of one deployment, each exactly once, with the rights of its submitter (rule 3.18.2). */
record WriteStep(DeploymentParts parts, StoredDeployment stored) {

    /** The cluster releases a port shortly after a service has given it up. */
    private static final Duration PORT_RELEASE = Duration.ofSeconds(30);
    private static final int TRIES = 10;

    SortedMap<String, ServiceWrite> pending(View view) {
        return DeploymentRecords.of(stored).writes(view,
                rollsBack() ? DeploymentRecords.Queue.BACKWARD : DeploymentRecords.Queue.FORWARD);
    }

    Finding advance() {
        Context outer = DeploymentId.in(Context.ROOT, revision())
                .withValue(Caller.KEY, new Caller(stored.getCaller(), stored.getRole(), "", "", false)).attach();
        try {
            SortedMap<String, ServiceWrite> pending = pending(parts.view());
            WorkingJobs jobs = WorkingJobs.among(parts.view(), rollsBack() ? pending.values() : List.of(),
                    parts.access().clock().now());
            for (Map.Entry<String, ServiceWrite> next : pending.entrySet()) {
                if (jobs.holdBack(next.getValue())) {
                    return new Finding.Waiting(
                            "job " + jobs.names().getFirst() + " is rolled back when it has finished",
                            false);
                }
                Finding finding = write(next.getValue(), tx -> {
                    DeploymentRecords.WRITES.remove(tx, next.getKey());
                    if (rollsBack()) {
                        Rollback.explain(tx, next.getValue());
                    }
                });
                if (!finding.equals(Finding.DONE)) {
                    return finding;
                }
            }
            return Finding.DONE;
        } finally {
            Context.current().detach(outer);
        }
    }

    /** The id that joins the writes to one revision of the stack. Without one, the removal of the last service removes the history. */
    private String revision() {
        Deployment deployment = stored.getDeployment();
        if (!rollsBack()) {
            return deployment.getId();
        }
        return deployment.getTakenBackList().stream()
                .allMatch(change -> change.getAction() == DeployedService.Action.REMOVE)
                        ? ""
                        : deployment.getId() + StackHistory.ROLLBACK;
    }

    private boolean rollsBack() {
        return stored.getDeployment().getState() == Deployment.State.ROLLING_BACK;
    }

    private Finding write(ServiceWrite write, Consumer<Tx> dequeue) {
        if (restartsWorkingJob(write)) {
            parts.write(dequeue);
            return Finding.DONE;
        }
        for (int tries = 0; tries < TRIES; tries++) {
            try {
                if (rollsBack()) {
                    parts.write(tx -> Rollback.restorePreviousSpec(tx, write));
                }
                new ServiceWriter(parts.access(), parts.placement(), Admission.of(parts.policies())).write(write,
                        dequeue);
                return Finding.DONE;
            } catch (RefusedException e) {
                boolean passes = e.refusal().code() == Status.Code.ABORTED
                        || e.refusal().reason().code() == RefusalCode.PORT_IN_USE;
                return passes && stored.getElapsed() < PORT_RELEASE.toMillis() ? Finding.BUSY : refused(write, e);
            } catch (StoreException e) {
                if (e.reason() != StoreException.Reason.OUT_OF_SEQUENCE) { // the version also grows with the progress of an update
                    return refusedByStore(write, e);
                }
            }
        }
        return Finding.BUSY;
    }

    /** A command that is repeated after its timeout would cut the migration off. The run that is under way counts instead. */
    private boolean restartsWorkingJob(ServiceWrite write) {
        return stored.getDeployment().getAtomic() && !Rollback.changesSomething(write)
                && WorkingJobs.among(parts.view(), List.of(write), parts.access().clock().now()).holdBack(write);
    }

    private static Finding refusedByStore(ServiceWrite write, StoreException refusal) {
        if (refusal.reason().passes()) {
            throw refusal;
        }
        return refused(write, refusal);
    }

    private static Finding refused(ServiceWrite write, RuntimeException refusal) {
        return new Finding.Failed(DeploymentFailure.Cause.REFUSED, ServiceWrites.name(write), "",
                "the change was refused: " + refusal.getMessage());
    }
}
