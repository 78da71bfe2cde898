package io.osmia.docker.api.host;

import io.osmia.client.OsmiaClient;
import io.osmia.docker.api.Request;
import io.osmia.listener.http.HttpException;
import java.util.Optional;

/** Finds the node of a container, and its id in the engine there. */
interface ContainerFinder {

    record Location(String nodeId, String engineId) {}

    /**
     * @param reference a name, an id, or a prefix of an id
     * @throws HttpException if the reference is ambiguous, or names something that has no container
     */
    Optional<Location> find(OsmiaClient client, String reference) throws HttpException;

    /** @throws HttpException 404 if there is no such container */
    default Location get(Request request, String reference) throws HttpException {
        return find(request.client(), reference)
                .orElseThrow(() -> new HttpException(404, "No such container: " + reference));
    }
}
