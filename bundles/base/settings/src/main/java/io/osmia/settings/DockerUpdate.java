package io.osmia.settings;

import io.osmia.wire.swarmkit.ServiceSpec;

/** The update of a service from a stack file or through the Docker API. */
public final class DockerUpdate {

    private DockerUpdate() {}

    /**
     * The spec to submit. A service with autoscaling keeps its replicas if the author names none (rule 3.11.2). A service that
     * mounts the socket without the {@link DockerSocket#mark mark} stays so: otherwise {@code docker service scale} would replace
     * its tasks and give them the rights of a manager.
     */
    public static ServiceSpec of(ServiceSpec written, boolean namesReplicas, ServiceSpec stored) {
        ServiceSpec spec =
                namesReplicas ? written : Autoscale.withReplicas(written, stored.getReplicated().getReplicas());
        boolean unmarked = DockerSocket.isMounted(stored.getTask())
                && !stored.getAnnotations().containsLabels(ServiceSettings.DOCKER_SOCKET_MARK.key());
        return unmarked ? DockerSocket.unmark(spec) : DockerSocket.mark(spec);
    }
}
