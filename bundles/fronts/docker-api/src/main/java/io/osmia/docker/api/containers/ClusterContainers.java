package io.osmia.docker.api.containers;

import io.grpc.StatusRuntimeException;
import io.osmia.docker.api.routing.Errors;
import io.osmia.docker.api.routing.Request;
import io.osmia.http.HttpException;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.osmia.Container;
import io.osmia.wire.osmia.ContainersGrpc;
import io.osmia.wire.osmia.GetContainerRequest;
import io.osmia.wire.osmia.ListContainersRequest;
import io.osmia.wire.osmia.RefreshContainerRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Asks the leader for containers, as the caller of a request. */
final class ClusterContainers {

    private static final Pattern ENGINE_ID = Pattern.compile("\\p{XDigit}{64}");

    private final ContainersGrpc.ContainersBlockingStub leader;

    ClusterContainers(Request request) throws HttpException {
        leader = ContainersGrpc.newBlockingStub(request.client().channel());
    }

    /** Makes a call whose errors clients print as they are. */
    <T> T call(Function<ContainersGrpc.ContainersBlockingStub, T> call) throws HttpException {
        try {
            return call.apply(leader);
        } catch (StatusRuntimeException e) {
            throw Errors.plain(e);
        }
    }

    /** @param reference a name, {@code NODE/NAME}, {@code SERVICE.SLOT}, an id, or a prefix of an id */
    Container get(String reference) throws HttpException {
        return get(reference, false);
    }

    /** @param unfinished whether a container is found while its engine creates it */
    Container get(String reference, boolean unfinished) throws HttpException {
        try {
            return leader.getContainer(
                    GetContainerRequest.newBuilder().setReference(reference).setUnfinished(unfinished).build());
        } catch (StatusRuntimeException e) {
            if (RefusalCode.BUNDLE_MISSING.is(e)) { // 'docker inspect' tries services only after a 404
                throw new HttpException(404, "No such container: " + reference + "; " + e.getStatus().getDescription());
            }
            throw Errors.plain(e);
        }
    }

    /** Like {@link #get}, for a request to its engine. 'docker inspect' tries the route of tasks after a 404. */
    Container inEngine(String reference) throws HttpException {
        Container container = get(reference);
        if (isInEngine(container)) {
            return container;
        }
        throw container.getServiceId().isEmpty()
                ? new HttpException(409, "container " + reference + " is being rescheduled"
                        + (container.getProblem().isEmpty() ? "" : ": " + container.getProblem()))
                : new HttpException(404, "No such container: " + reference + "; its task does not run as a Docker"
                        + " or Podman container");
    }

    static boolean isInEngine(Container container) {
        return ENGINE_ID.matcher(container.getEngine().getId()).matches();
    }

    /** Whether the container was made by this API, and not by a service or on its machine. */
    static boolean isOwn(Container container) {
        return !container.getTaskId().isEmpty() && container.getServiceId().isEmpty();
    }

    /** The newest first. */
    List<Container> list(boolean all) throws HttpException {
        return list(all, _ -> false);
    }

    private List<Container> list(boolean all, Predicate<StatusRuntimeException> meansNone) throws HttpException {
        List<Container> containers = new ArrayList<>();
        try {
            leader.listContainers(ListContainersRequest.newBuilder().setAll(all).build())
                    .forEachRemaining(part -> containers.addAll(part.getContainersList()));
        } catch (StatusRuntimeException e) {
            if (!meansNone.test(e)) {
                throw Errors.plain(e);
            }
        }
        return containers;
    }

    /** For routes of other objects, which also serve teams, and a leader without the bundle. Both see no containers. */
    List<Container> listIfAllowed(boolean all) throws HttpException {
        try {
            return list(all, RefusalCode.BUNDLE_MISSING::is);
        } catch (HttpException e) {
            if (e.status() == 403) {
                return List.of();
            }
            throw e;
        }
    }

    /** Waits until the leader knows the effect of a request to the engine, so that the client's next request sees it. */
    void refresh(String nodeId, String engineId) {
        try {
            leader.refreshContainer(
                    RefreshContainerRequest.newBuilder().setNodeId(nodeId).setContainerId(engineId).build());
        } catch (StatusRuntimeException e) {
            // The engine has done its work, and the node reports it to the next leader.
        }
    }
}
