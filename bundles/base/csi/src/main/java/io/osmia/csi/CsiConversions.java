package io.osmia.csi;

import io.osmia.wire.csi.VolumeCapability;
import io.osmia.wire.csi.VolumeCapability.AccessMode.Mode;
import io.osmia.wire.swarmkit.Topology;
import io.osmia.wire.swarmkit.VolumeAccessMode;

/** Converts between the cluster's messages and those of CSI. */
public final class CsiConversions {

    private CsiConversions() {}

    /** Rule 9.7.7. */
    public static VolumeCapability capability(VolumeAccessMode access) {
        VolumeCapability.Builder capability = VolumeCapability.newBuilder();
        capability.getAccessModeBuilder().setMode(mode(access));
        if (access.hasBlock()) {
            return capability.setBlock(VolumeCapability.BlockVolume.getDefaultInstance()).build();
        }
        return capability
                .setMount(VolumeCapability.MountVolume.newBuilder()
                        .setFsType(access.getMount().getFsType())
                        .addAllMountFlags(access.getMount().getMountFlagsList()))
                .build();
    }

    private static Mode mode(VolumeAccessMode access) {
        boolean single = access.getScope() == VolumeAccessMode.Scope.SINGLE_NODE;
        return switch (access.getSharing()) {
            case READ_ONLY -> single ? Mode.SINGLE_NODE_READER_ONLY : Mode.MULTI_NODE_READER_ONLY;
            case ONE_WRITER -> single ? Mode.SINGLE_NODE_WRITER : Mode.MULTI_NODE_SINGLE_WRITER;
            case ALL -> single ? Mode.SINGLE_NODE_WRITER : Mode.MULTI_NODE_MULTI_WRITER;
            case NONE -> single ? Mode.SINGLE_NODE_WRITER : Mode.UNKNOWN;
            case UNRECOGNIZED -> Mode.UNKNOWN;
        };
    }

    public static Topology topology(io.osmia.wire.csi.Topology topology) {
        return Topology.newBuilder().putAllSegments(topology.getSegmentsMap()).build();
    }

    public static io.osmia.wire.csi.Topology topology(Topology topology) {
        return io.osmia.wire.csi.Topology.newBuilder().putAllSegments(topology.getSegmentsMap()).build();
    }
}
