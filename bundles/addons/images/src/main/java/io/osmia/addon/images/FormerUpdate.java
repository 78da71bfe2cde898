package io.osmia.addon.images;

import io.osmia.addon.images.Attempt.Step;
import io.osmia.client.OsmiaClient;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.ServiceRevision;
import io.osmia.wire.osmia.ServiceWrite;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.TaskSpec;
import java.util.List;

/** An update that a leader of release 1.1.0 has written without a deployment. One deployment judges it, and another takes it back. */
record FormerUpdate(OsmiaClient client, Service service, Attempt attempt) {

    /** The leader may have ended between its write and its note of it. */
    boolean isWritten() {
        return attempt.step() == Step.UPDATING || Services.runs(service, attempt.digest()) || Services
                .revisions(client, service).stream()
                .anyMatch(each -> each.getNumber() > attempt.revision() && each.getAuthor().equals(ImageUpdate.AUTHOR));
    }

    /** Can be repeated, and returns the attempt to store. */
    Attempt advance(NodePlatforms platforms) {
        if (!Services.runs(service, attempt.digest())) {
            return attempt.at(Step.ENDED, "");
        }
        if (platforms.excludedBy(service)) {
            return takeBack("it has no image for the platform of any node");
        }
        SubmitDeploymentRequest request = request("-watch").addWatched(Services.name(service)).build();
        Deployment watch = client.deployments().find(request.getStack(), request.getId())
                .orElseGet(() -> client.deployments().submit(request));
        return watch.hasFailure() ? takeBack(watch.getFailure().getReason())
                : attempt.at(watch.hasEnded() ? Step.ENDED : Step.UPDATING, "");
    }

    /** A later change by a user is not undone. */
    private Attempt takeBack(String why) {
        List<ServiceRevision> revisions = Services.revisions(client, service);
        if (revisions.size() > 1 && revisions.getLast().getAuthor().equals(ImageUpdate.AUTHOR)) {
            ServiceRevision before = revisions.get(revisions.size() - 2);
            TaskSpec former = (before.hasSpec() ? before.getSpec() : service.getPreviousSpec()).getTask();
            ServiceSpec.Builder spec = service.getSpec().toBuilder();
            spec.getTaskBuilder().getContainerBuilder().setImage(former.getContainer().getImage());
            spec.getTaskBuilder().getPlacementBuilder().clearPlatforms()
                    .addAllPlatforms(former.getPlacement().getPlatformsList());
            client.deployments().submit(request("-back")
                    .addWrites(ServiceWrite.newBuilder().setBefore(service.getSpec()).setAfter(spec).setRollback(true))
                    .build());
        }
        return attempt.at(Step.ENDED, why);
    }

    private SubmitDeploymentRequest.Builder request(String suffix) {
        return ImageUpdate.request(service, attempt.deploymentId() + suffix, Services.tag(service));
    }
}
