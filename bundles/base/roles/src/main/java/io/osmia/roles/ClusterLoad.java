package io.osmia.roles;

import io.osmia.wire.osmia.MachineLoad;
import java.util.List;

/** Measures the machines of the cluster, on any manager. */
public interface ClusterLoad {

    /** Blocks for at most five seconds. Returns the nodes that have answered; none without a leader. */
    List<MachineLoad> measure();
}
