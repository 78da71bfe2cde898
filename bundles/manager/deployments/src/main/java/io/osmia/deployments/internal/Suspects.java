package io.osmia.deployments.internal;

import io.osmia.settings.ServiceWrites;
import io.osmia.store.View;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.ServiceProgress;
import io.osmia.wire.osmia.StoredDeployment;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import io.osmia.wire.osmia.StoredDeploymentOrBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The services whose crashes count against a deployment (rule 3.18.5). */
final class Suspects {
    private Suspects() {}

    /** The names of those that it changes, those that earlier deployments have left unproven, and those that depend on any of them. */
    static Set<String> of(View view, SubmitDeploymentRequest request) {
        if (request.getWritesCount() == 0) {
            return Set.copyOf(request.getWatchedList());
        }
        Set<String> suspects = unproven(DeploymentRecords.ofStack(view, request.getStack()));
        request.getWritesList().forEach(write -> suspects.add(ServiceWrites.name(write)));
        for (String watched : request.getWatchedList()) {
            if (!Collections.disjoint(Specs.withDependencies(view, List.of(watched)), suspects)) {
                suspects.add(watched);
            }
        }
        return suspects;
    }

    /** The suspects of the deployments that are under way. */
    static Set<String> unfinished(List<StoredDeployment> earlier) {
        Set<String> names = new TreeSet<>();
        earlier.stream().filter(other -> !other.getDeployment().hasEnded()).forEach(other -> names.addAll(of(other)));
        return names;
    }

    private static Set<String> unproven(List<StoredDeployment> earlier) {
        Set<String> names = unfinished(earlier);
        if (!earlier.isEmpty() && earlier.getLast().getDeployment().getState() == Deployment.State.FAILED) {
            names.add(earlier.getLast().getDeployment().getFailure().getService());
        }
        return names;
    }

    static List<String> of(StoredDeploymentOrBuilder stored) {
        return stored.getServicesList().stream().filter(service -> !service.getBystander())
                .map(ServiceProgress::getName).toList();
    }
}
