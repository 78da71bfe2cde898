package io.osmia.wire;

/** The keys under which Osmia keeps its own data in the maps of SwarmKit's volume messages. */
public final class VolumeKeys {

    /** Label of a volume: the name of existing storage that the volume uses and never deletes (rule 9.7.13). */
    public static final String ADOPT = "osmia.adopt";

    /**
     * In the publish context of a node: the id of that node for the driver. It is needed to detach the volume after the node
     * was removed (rule 9.7.5). Drivers do not get it as context.
     */
    public static final String DRIVER_NODE_ID = "osmia.driver-node-id";

    private VolumeKeys() {}
}
