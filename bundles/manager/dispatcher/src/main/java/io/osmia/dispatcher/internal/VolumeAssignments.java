package io.osmia.dispatcher.internal;

import io.osmia.wire.VolumeKeys;
import io.osmia.wire.swarmkit.AssignmentChange.AssignmentAction;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumeAssignment;
import io.osmia.wire.swarmkit.VolumePublishStatus;
import io.osmia.wire.swarmkit.VolumePublishStatus.State;
import io.osmia.wire.swarmkit.VolumeSecret;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The volume assignments that one agent was sent (rule 6.9.10). */
final class VolumeAssignments {

    /**
     * One volume assignment.
     *
     * @param action UPDATE for a volume that the node may publish, REMOVE for one that it has to unpublish
     */
    record Notice(AssignmentAction action, VolumeAssignment volume) {}

    private final String nodeId;
    private final Map<String, Notice> told = new HashMap<>();

    VolumeAssignments(String nodeId) {
        this.nodeId = nodeId;
    }

    /** Ids of the volumes that were sent to the agent and are still tracked. */
    List<String> known() {
        return told.keySet().stream().sorted().toList();
    }

    boolean knows(String volumeId) {
        return told.containsKey(volumeId);
    }

    /** The secrets in the last assignment of the volume; empty if none was sent. */
    List<VolumeSecret> secrets(String volumeId) {
        @Nullable Notice last = told.get(volumeId);
        return last == null ? List.of() : last.volume().getSecretsList();
    }

    /** Records the state of a volume, and returns the assignment to send if it has changed. */
    Optional<Notice> follow(Volume volume) {
        return switch (state(volume)) {
            case PUBLISHED -> tell(AssignmentAction.UPDATE, assignment(volume));
            case PENDING_NODE_UNPUBLISH -> tell(AssignmentAction.REMOVE, assignment(volume));
            case null, default -> forget(volume.getId());
        };
    }

    /**
     * Stops tracking a volume. Returns a removal if the agent has not got one: a volume that was removed by force is
     * still published there.
     */
    Optional<Notice> forget(String volumeId) {
        @Nullable Notice last = told.remove(volumeId);
        return last == null || last.action() == AssignmentAction.REMOVE
                ? Optional.empty()
                : Optional.of(new Notice(AssignmentAction.REMOVE, last.volume()));
    }

    private Optional<Notice> tell(AssignmentAction action, VolumeAssignment volume) {
        Notice notice = new Notice(action, volume);
        @Nullable Notice last = told.put(volume.getId(), notice);
        return last != null && last.action() == action ? Optional.empty() : Optional.of(notice);
    }

    private @Nullable State state(Volume volume) {
        return entry(volume).map(VolumePublishStatus::getState).orElse(null);
    }

    private Optional<VolumePublishStatus> entry(Volume volume) {
        return volume.getPublishStatusList().stream()
                .filter(status -> status.getNodeId().equals(nodeId))
                .findFirst();
    }

    private VolumeAssignment assignment(Volume volume) {
        return VolumeAssignment.newBuilder()
                .setId(volume.getId())
                .setVolumeId(volume.getVolumeInfo().getVolumeId())
                .setDriver(volume.getSpec().getDriver())
                .putAllVolumeContext(volume.getVolumeInfo().getVolumeContextMap())
                .putAllPublishContext(entry(volume).orElseThrow().getPublishContextMap())
                .removePublishContext(VolumeKeys.DRIVER_NODE_ID)
                .setAccessMode(volume.getSpec().getAccessMode())
                .addAllSecrets(volume.getSpec().getSecretsList())
                .build();
    }
}
