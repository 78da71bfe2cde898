package io.osmia.roles;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The managers that this node knows. Each has a weight that depends on how well connections to it worked (rule
 * 6.11.12). Thread-safe.
 */
public interface Remotes {

    /** Observed weight of a successful connection; a failed one has the negative value. */
    int SERVED = 10;

    /** Adjusts the weight of a manager, and adds it if it is new. Ignored for a manager without an address. */
    void observe(Remote remote, long weight);

    /** Removes all managers except these. */
    void retain(Set<Remote> known);

    /** Selects a manager at random, in proportion to the weights; empty when none is left. */
    Optional<Remote> select(Set<String> excludedNodes);

    /** All managers, ordered by node id. */
    List<Remote> all();

    /**
     * The remote API of a manager.
     *
     * @param nodeId empty for an address from the user, whose node id is not known yet
     * @param address host:port
     */
    record Remote(String nodeId, String address) implements Comparable<Remote> {
        @Override
        public int compareTo(Remote other) {
            int byNode = nodeId.compareTo(other.nodeId);
            return byNode != 0 ? byNode : address.compareTo(other.address);
        }
    }
}
