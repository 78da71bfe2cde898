package io.osmia.volumes.internal;

import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumeAccessMode;
import io.osmia.wire.swarmkit.VolumePublishStatus;
import java.util.List;
import java.util.stream.Stream;

/** What the driver of a volume has to do for it next. */
public sealed interface Need {

    record Create() implements Need {}

    record Delete() implements Need {}

    /** The node is to reach the volume. */
    record Publish(String nodeId) implements Need {}

    /** The node is to reach it no more. */
    record Unpublish(String nodeId) implements Need {}

    /** All that is to be done now; a volume in good order needs nothing (rule 9.7.4). */
    static List<Need> of(Volume volume) {
        if (volume.getVolumeInfo().getVolumeId().isEmpty()) {
            // Also for a volume that is to be deleted: only so do we learn how the driver calls one that an earlier leader made.
            return List.of(new Create());
        }
        if (volume.getPendingDelete()) {
            return List.of(new Delete());
        }
        return volume.getPublishStatusList().stream().flatMap(status -> of(volume, status)).toList();
    }

    private static Stream<Need> of(Volume volume, VolumePublishStatus status) {
        return switch (status.getState()) {
            case PENDING_PUBLISH -> mayReach(volume, status) ? Stream.of(new Publish(status.getNodeId())) : Stream.of();
            case PENDING_UNPUBLISH -> Stream.of(new Unpublish(status.getNodeId()));
            default -> Stream.of();
        };
    }

    /** A volume for one node moves to the next one when the former has left it: entries are in the order of their beginning. */
    static boolean mayReach(Volume volume, VolumePublishStatus status) {
        return volume.getSpec().getAccessMode().getScope() != VolumeAccessMode.Scope.SINGLE_NODE
                || volume.getPublishStatus(0).equals(status);
    }
}
