package io.osmia.addon.images;

import io.osmia.client.OsmiaClient;
import io.osmia.wire.osmia.ListRevisionsRequest;
import io.osmia.wire.osmia.RevisionsGrpc;
import io.osmia.wire.osmia.ServiceRevision;
import io.osmia.wire.swarmkit.Service;
import java.util.List;

/** Facts about a service. */
final class Services {

    private Services() {}

    static String name(Service service) {
        return service.getSpec().getAnnotations().getName();
    }

    /** Empty outside of stacks. */
    static String stack(Service service) {
        return label(service, "com.docker.stack.namespace");
    }

    /** Empty if the service lacks the label. */
    static String label(Service service, String key) {
        return service.getSpec().getAnnotations().getLabelsOrDefault(key, "");
    }

    static String image(Service service) {
        return service.getSpec().getTask().getContainer().getImage();
    }

    /** The image without its digest, and with {@code latest} if it names no tag. */
    static String tag(Service service) {
        String name = image(service).replaceFirst("@.*", "");
        return name.lastIndexOf(':') > name.lastIndexOf('/') ? name : name + ":latest";
    }

    /** The oldest first. */
    static List<ServiceRevision> revisions(OsmiaClient client, Service service) {
        return RevisionsGrpc.newBlockingStub(client.channel()).withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                .listRevisions(ListRevisionsRequest.newBuilder().setServiceId(service.getId()).build())
                .getRevisionsList();
    }

    static boolean runs(Service service, String digest) {
        return image(service).endsWith("@" + digest);
    }

    static boolean isJob(Service service) {
        return service.getSpec().hasReplicatedJob() || service.getSpec().hasGlobalJob();
    }

    /** Whether {@code stack run} has made the service for one command. */
    static boolean isOneOff(Service service) {
        return service.getSpec().getTask().getContainer().containsLabels("osmia.stack.run");
    }

    static boolean isStopped(Service service) {
        return !label(service, "osmia.stack.stopped").isEmpty();
    }
}
