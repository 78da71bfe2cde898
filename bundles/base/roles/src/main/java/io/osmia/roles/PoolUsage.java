package io.osmia.roles;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** How many of the addresses and ports that the leader assigns are in use. */
public interface PoolUsage {

    record Use(long used, long limit) {}

    /**
     * @param subnets by the id of the network
     * @param ports the dynamic ones, by protocol
     */
    record Pools(Map<String, Use> subnets, Map<String, Use> ports) {}

    /** Never completes if the leadership ends first. */
    CompletableFuture<Pools> measure();
}
