package io.osmia.deployments.internal;

import io.osmia.settings.ServiceSettings;
import io.osmia.settings.ServiceWrites;
import io.osmia.store.View;
import io.osmia.wire.osmia.DeployedService;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.StoredDeployment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The services of a deployment that somebody else has changed (rule 3.18.2).
 *
 * @param names those that have neither the expected spec, nor the one that their own failure action has restored
 */
record ChangesByOthers(View view, StoredDeployment stored, List<String> names) {

    static ChangesByOthers of(DeploymentParts parts, StoredDeployment stored) {
        View view = parts.view();
        Map<String, Long> expected = new LinkedHashMap<>();
        stored.getServicesList().forEach(service -> expected.put(service.getName(), service.getSpec()));
        new WriteStep(parts, stored).pending(view).values()
                .forEach(write -> expected.put(ServiceWrites.name(write), Specs.fingerprint(write.getBefore())));
        expected.entrySet().removeIf(entry -> Specs.isExpected(view, entry.getKey(), entry.getValue()));
        return new ChangesByOthers(view, stored, List.copyOf(expected.keySet()));
    }

    /** Whoever updates one service may not know of an unattended deployment, and would leave a bad version of the others running. */
    boolean supersede() {
        Deployment deployment = stored.getDeployment();
        return !names.isEmpty()
                && !(deployment.getUnattended() && !deployment.hasFailure() && deployment.getChangesLeft() == 0
                        && names.stream().allMatch(this::isUpdatedByCommand)
                        && changed(deployment).anyMatch(
                                name -> !names.contains(name) && !deployment.getNotAwaitedList().contains(name)));
    }

    private boolean isUpdatedByCommand(String name) {
        return Specs.service(view, name).filter(service -> !ServiceSettings.STOPPED.isSet(service.getSpec()))
                .isPresent()
                && DeploymentRecords.ofStack(view, stored.getDeployment().getStack()).stream()
                        .filter(other -> other.getSequence() > stored.getSequence())
                        .flatMap(later -> changed(later.getDeployment())).noneMatch(name::equals);
    }

    private static Stream<String> changed(Deployment deployment) {
        return deployment.getChangesList().stream().map(DeployedService::getName);
    }
}
