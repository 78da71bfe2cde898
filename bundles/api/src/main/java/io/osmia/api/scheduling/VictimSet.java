package io.osmia.api.scheduling;

import io.osmia.api.ResourceAmounts;
import java.util.List;
import java.util.Map;

/**
 * Tasks of one node whose end makes room for one task of a higher priority.
 *
 * @param candidate the node, with the resources that are available once they have stopped
 * @param victims at least one
 * @since 1.6
 */
public record VictimSet(Candidate candidate, List<Victim> victims) {

    public VictimSet {
        victims = List.copyOf(victims);
    }

    /**
     * A task that would give way.
     *
     * @param serviceName name of its service
     * @param serviceLabels the present labels of its service
     * @param priority the priority of its service
     * @param reservation the resources that it reserves
     * @param running false if it has not started yet
     */
    public record Victim(String serviceName, Map<String, String> serviceLabels, int priority,
            ResourceAmounts reservation, boolean running) {

        public Victim {
            serviceLabels = Map.copyOf(serviceLabels);
        }
    }
}
