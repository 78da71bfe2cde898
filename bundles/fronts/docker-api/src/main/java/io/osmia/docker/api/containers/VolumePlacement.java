package io.osmia.docker.api.containers;

import com.google.common.collect.ImmutableList;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.NodeName;
import io.osmia.docker.api.Request;
import io.osmia.docker.api.containers.LocalVolumes.Copy;
import io.osmia.docker.api.containers.LocalVolumes.Listing;
import io.osmia.http.HttpException;
import io.osmia.model.ContainerTasks;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.CreateContainerRequest;
import io.osmia.wire.osmia.CreateContainerResponse;
import io.osmia.wire.osmia.ListSlotVolumesRequest;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalVolumesGrpc;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends a new container to the node of its named volumes, and has those without a node made where it lands. */
final class VolumePlacement {

    interface Creation {
        CreateContainerResponse create() throws IOException;
    }

    private VolumePlacement() {}

    /** Adds to the body and the constraints, and then runs the creation. */
    static CreateContainerResponse around(Request request, JsonObject body, CreateContainerRequest.Builder wanted,
            Creation creation) throws IOException {
        GoJson.remove(body, ContainerTasks.NEW_VOLUMES);
        List<String> names = names(GoJson.member(body, "HostConfig"));
        if (names.isEmpty() || request.exchange().isFromTask()) { // a task means the volumes of its own node
            return creation.create();
        }
        List<Lock> turns = ImmutableList.copyOf(LocalVolumes.TURNS.bulkGet(names));
        turns.forEach(Lock::lock);
        try {
            LocalVolumes volumes = new LocalVolumes(request);
            Listing listing = volumes.completeListing();
            constrain(names, listing, records(request, names, listing), body, wanted);
            CreateContainerResponse.Builder created = creation.create().toBuilder();
            for (String name : created.hasContainer() ? names : List.<String>of()) {
                volumes.removePlaceholders(listing, name);
                if (listing.named(name).stream().allMatch(Copy::isPlaceholder) && !listing.unreachable().isEmpty()) {
                    created.getOutcomeBuilder().addWarnings("volume " + name + " is new and empty; "
                            + String.join(", ", listing.unreachable())
                            + " did not answer, and may have one of this name");
                }
            }
            return created.build();
        } finally {
            turns.forEach(Lock::unlock);
        }
    }

    private static List<String> names(JsonElement host) {
        return Stream.concat(
                GoJson.texts(host, "Binds").stream().filter(bind -> bind.contains(":"))
                        .map(bind -> bind.split(":", 2)[0]),
                GoJson.list(host, "Mounts").stream().filter(mount -> GoJson.text(mount, "Type").equals("volume"))
                        .map(mount -> GoJson.text(mount, "Source")))
                .filter(LocalVolumes.NAME.asMatchPredicate()).distinct().toList();
    }

    /** The cluster's records of local data, if one of the volumes exists or a node does not answer. */
    private static List<LocalData> records(Request request, List<String> names, Listing listing) throws HttpException {
        try {
            return listing.unreachable().isEmpty()
                    && names.stream().flatMap(name -> listing.named(name).stream()).allMatch(Copy::isPlaceholder)
                            ? List.of()
                            : LocalVolumesGrpc.newBlockingStub(request.client().channel())
                                    .withDeadlineAfter(30, TimeUnit.SECONDS)
                                    .listSlotVolumes(ListSlotVolumesRequest.getDefaultInstance()).getDataList();
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                return List.of(); // an older leader
            }
            throw e;
        }
    }

    /** The nodes with a copy, also by the records, apart from the stale ones. */
    private static Set<String> nodes(String name, List<Copy> copies, List<LocalData> records) {
        Set<String> nodes = new TreeSet<>(copies.stream().map(copy -> copy.node().getId()).toList());
        for (LocalData data : records) {
            if (data.getName().equals(name) && data.getFormer()) {
                nodes.remove(data.getNodeId());
            } else if (data.getName().equals(name)) {
                nodes.add(data.getNodeId());
            }
        }
        return nodes;
    }

    /** A container can neither wait nor have a problem, so it is refused where a task with the policy stay would wait. */
    private static void requireSettled(String name, Listing listing, List<LocalData> records) throws HttpException {
        for (LocalData copy : records.stream().filter(data -> data.getName().equals(name)).toList()) {
            if (copy.getState() == LocalData.State.UNRESOLVED && copy.getMissedByCount() > 0) {
                throw new HttpException(409,
                        "volume " + name + " has copies with different writes; see 'osmia volume local', and choose"
                                + " one with 'osmia volume release " + copy.getMissedBy(0)
                                + " NODE'; if that service is removed, deploy it again first");
            }
            if (copy.getState() == LocalData.State.CURRENT && copy.getUsersCount() > 0
                    && !listing.unreachable().isEmpty()
                    && listing.named(name).stream().allMatch(Copy::isPlaceholder)) {
                throw new HttpException(409,
                        "volume " + name + " has the data of " + copy.getUsers(0) + " on node " + copy.getNodeId()
                                + ", which does not answer; start that node, or use another name");
            }
        }
    }

    private static void constrain(List<String> names, Listing listing, List<LocalData> records, JsonObject body,
            CreateContainerRequest.Builder wanted) throws HttpException {
        @Nullable Set<String> common = null;
        List<String> places = new ArrayList<>();
        for (String name : names) {
            List<Copy> copies = listing.named(name);
            requireSettled(name, listing, records);
            if (copies.isEmpty() || GoJson.text(copies.getFirst().json(), "Scope").equals("global")) {
                continue;
            }
            if (copies.getFirst().isPlaceholder()) {
                GoJson.array(body, ContainerTasks.NEW_VOLUMES).add(copies.getFirst().request().orElseThrow());
                continue;
            }
            Set<String> nodes = nodes(name, copies, records);
            places.add(name + " is on "
                    + String.join(" and ", copies.stream().map(copy -> NodeName.of(copy.node())
                            + (nodes.contains(copy.node().getId()) ? "" : " (outdated)")).toList()));
            if (common != null) {
                nodes.retainAll(common);
            }
            common = nodes;
        }
        if (common != null && common.isEmpty()) {
            throw new HttpException(400, "no node has all volumes of this container: " + String.join(", ", places));
        } else if (common != null) {
            wanted.addConstraints("constraint:node.id==/^(" + String.join("|", common) + ")$/");
        }
    }
}
