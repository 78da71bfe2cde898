package io.osmia.scheduler.internal;

import io.osmia.api.scheduling.NodeLoad;
import java.util.Map;
import java.util.Optional;

/** The load of the nodes as an input of placements (rule 4.4.12). Only a strategy that reads the load causes a request. */
@FunctionalInterface
public interface NodeLoads {

    NodeLoads UNKNOWN = () -> Optional.of(Map.of());

    /** The loads by node id; empty while they are being measured. */
    Optional<Map<String, NodeLoad>> request();
}
