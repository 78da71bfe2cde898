package io.osmia.docker.api.containers;

import com.google.common.collect.ImmutableList;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.osmia.client.NodeName;
import io.osmia.docker.api.containers.LocalVolumes.Copy;
import io.osmia.docker.api.containers.LocalVolumes.Listing;
import io.osmia.docker.api.routing.Request;
import io.osmia.http.HttpException;
import io.osmia.model.ContainerTasks;
import io.osmia.settings.NamedVolumes;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.CreateContainerRequest;
import io.osmia.wire.osmia.CreateContainerResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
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
            VolumeRecords records = VolumeRecords.ask(request.client(), listing);
            List<String> warnings = new ArrayList<>();
            for (String name : names) {
                records.check(name, wanted.getConstraintsList()).ifPresent(warnings::add);
            }
            constrain(names, listing, records, body, wanted);
            CreateContainerResponse.Builder created = creation.create().toBuilder();
            created.getOutcomeBuilder().addAllWarnings(warnings);
            for (String name : created.hasContainer() ? names : List.<String>of()) {
                volumes.removePlaceholders(listing, name);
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

    private static boolean isLocal(Copy copy) {
        JsonObject volume = copy.shown();
        return NamedVolumes.isLocal(GoJson.text(volume, "Driver"), GoJson.object(volume, "Options").keySet());
    }

    private static void constrain(List<String> names, Listing listing, VolumeRecords records, JsonObject body,
            CreateContainerRequest.Builder wanted) throws HttpException {
        @Nullable Set<String> common = null;
        List<String> places = new ArrayList<>();
        for (String name : names) {
            List<Copy> copies = listing.named(name);
            if (copies.stream().allMatch(VolumePlacement::isLocal)) {
                wanted.getRecordBuilder().addVolumes(name);
            }
            if (copies.isEmpty() || GoJson.text(copies.getFirst().json(), "Scope").equals("global")) {
                continue;
            }
            if (copies.getFirst().isPlaceholder()) {
                GoJson.array(body, ContainerTasks.NEW_VOLUMES).add(copies.getFirst().request().orElseThrow());
                continue;
            }
            Set<String> nodes = records.nodes(name);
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
