package io.osmia.docker.api.containers;

import io.osmia.client.NodeName;
import io.osmia.client.OsmiaClient;
import io.osmia.docker.api.containers.LocalVolumes.Copy;
import io.osmia.docker.api.containers.LocalVolumes.Listing;
import io.osmia.http.HttpException;
import io.osmia.wire.osmia.ListSlotVolumesRequest;
import io.osmia.wire.osmia.ListSlotVolumesResponse;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.osmia.LocalVolumesGrpc;
import io.osmia.wire.osmia.OwnedVolume;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the cluster's records of local data mean for a new container (rule 4.9.12).
 *
 * @param nodeName finds the name of a node by its id
 */
record VolumeRecords(List<LocalData> all, List<OwnedVolume> owned, Listing listing, UnaryOperator<String> nodeName) {

    /** A hard rule with one value, such as {@code constraint:node==n1}. */
    private static final Pattern PIN = Pattern.compile("(constraint:[^=!]+|affinity:container)==[^~/*][^*]*");

    static VolumeRecords ask(OsmiaClient client, Listing listing) {
        var leader =
                LocalVolumesGrpc.newBlockingStub(client.channel()).withDeadlineAfter(30, TimeUnit.SECONDS);
        ListSlotVolumesResponse known = leader.listSlotVolumes(ListSlotVolumesRequest.getDefaultInstance());
        return new VolumeRecords(known.getDataList(), known.getVolumesList(), listing,
                id -> client.nodes().find(id).map(NodeName::of).orElse(id));
    }

    /** The name of a service that has its data in this volume, even while it has no container. */
    Optional<String> service(Copy volume) {
        return owned.stream()
                .filter(one -> one.getName().equals(volume.name()) && one.getNodeId().equals(volume.node().getId()))
                .map(OwnedVolume::getService).filter(service -> !service.isEmpty()).findFirst();
    }

    /** The nodes with a copy that is not stale. The record of a container's volume outlasts {@code docker volume rm} for a moment. */
    Set<String> nodes(String name) {
        Set<String> nodes = new TreeSet<>(listing.named(name).stream().map(copy -> copy.node().getId()).toList());
        named(name).stream().filter(LocalData::getFormer).forEach(stale -> nodes.remove(stale.getNodeId()));
        for (LocalData copy : named(name)) {
            if (!copy.getFormer() && (copy.getUsersCount() > 0 || copy.getState() != State.CURRENT)) {
                nodes.add(copy.getNodeId());
            }
        }
        return nodes;
    }

    /**
     * A container can neither wait nor have a problem, so it is refused where a task with the policy stay would wait. By a constraint
     * the user chooses one of two conflicting copies, for example to look at it.
     *
     * @return a warning
     */
    Optional<String> check(String name, List<String> constraints) throws HttpException {
        if (isNew(name)) {
            refuseIfOnSilentNode(name);
        }
        Optional<String> question = openQuestion(name);
        if (question.isPresent() && constraints.stream().noneMatch(PIN.asMatchPredicate())) {
            throw new HttpException(409,
                    question.get() + "; with '-e constraint:node==NODE' the container takes the volume of that node");
        }
        return question.or(() -> formerFiles(name));
    }

    /** An engine would create the volume empty. The leader knows no volumes with a driver, so a silent node may have any name. */
    private void refuseIfOnSilentNode(String name) throws HttpException {
        Stream<String> recorded = named(name).stream()
                .filter(copy -> !copy.getFormer() && copy.getState() != State.LOST).map(LocalData::getNodeId);
        Stream<String> reported =
                owned.stream().filter(volume -> volume.getName().equals(name)).map(OwnedVolume::getNodeId);
        Optional<String> holder =
                Stream.concat(recorded, reported).filter(node -> !listing.answered().contains(node)).findFirst();
        if (holder.isPresent()) {
            throw new HttpException(409, "volume " + name + " is on node " + holder.map(nodeName).get()
                    + ", which does not answer; start that node and its engine, or use another name."
                    + " If the machine is lost, remove it with 'osmia node rm'");
        }
        if (listing.named(name).isEmpty() && !listing.unreachable().isEmpty()) {
            throw new HttpException(409, "volume " + name + " may be on " + String.join(" or ", listing.unreachable())
                    + ", which does not answer; start that node, or run 'docker volume create " + name
                    + "' if the volume is new");
        }
    }

    private Optional<String> openQuestion(String name) {
        for (LocalData copy : named(name)) {
            if (copy.getState() == State.UNRESOLVED && copy.getMissedByCount() > 0) {
                return Optional
                        .of("volume " + name + " has conflicting copies; see 'osmia volume local', and choose"
                                + " one with 'osmia volume release " + copy.getMissedBy(0)
                                + " NODE'; if that service is removed, deploy it again first");
            }
        }
        return Optional.empty();
    }

    private Optional<String> formerFiles(String name) {
        return named(name).stream().filter(copy -> copy.getState() == State.LOST && isNew(name)).findFirst()
                .map(lost -> "volume " + name + " is new and empty; its files on node " + lost.getNodeId()
                        + " are lost");
    }

    private boolean isNew(String name) {
        return listing.named(name).stream().allMatch(Copy::isPlaceholder);
    }

    private List<LocalData> named(String name) {
        return all.stream().filter(copy -> copy.getName().equals(name)).toList();
    }
}
