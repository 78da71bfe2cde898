package io.osmia.deployments.internal;

import io.osmia.orchestrator.Revision;
import io.osmia.settings.ServiceWrites;
import io.osmia.store.View;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.ServiceProgress;
import io.osmia.wire.osmia.ServiceWrite;
import io.osmia.wire.osmia.StoredDeployment;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Keeps a new deployment apart from the atomic ones that go on beside it, whose rollback would fail or supersede it (rule 3.18.2). */
final class ConcurrentDeployments {
    private ConcurrentDeployments() {}

    /** The request without the services of those deployments, which it would only watch or resume. */
    static SubmitDeploymentRequest separate(View view, SubmitDeploymentRequest request) {
        List<String> changed =
                request.getWritesList().stream().filter(Rollback::changesSomething).map(ServiceWrites::name).toList();
        Set<String> taken = new TreeSet<>();
        for (StoredDeployment other : DeploymentRecords.ofStack(view, request.getStack())) {
            Deployment state = other.getDeployment();
            boolean goesOn = !state.hasEnded()
                    && other.getServicesList().stream().map(ServiceProgress::getName).noneMatch(changed::contains);
            if (goesOn && state.getAtomic() && !changed.isEmpty()) {
                state.getChangesList().forEach(change -> taken.add(change.getName()));
            }
        }
        List<ServiceWrite> writes = request.getWritesList().stream()
                .filter(write -> !taken.contains(ServiceWrites.name(write)) || !onlyResumes(view, write)).toList();
        List<String> watched = request.getWatchedList().stream().filter(name -> !taken.contains(name)).toList();
        return request.toBuilder().clearWrites().addAllWrites(writes).clearWatched().addAllWatched(watched).build();
    }

    /** Other writes of the same spec run a job again, or bring new credentials. */
    private static boolean onlyResumes(View view, ServiceWrite write) {
        return !Rollback.changesSomething(write)
                && Specs.service(view, ServiceWrites.name(write)).filter(Revision::isPaused).isPresent();
    }
}
