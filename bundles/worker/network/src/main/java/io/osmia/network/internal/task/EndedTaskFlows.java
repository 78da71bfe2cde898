package io.osmia.network.internal.task;

import io.osmia.network.internal.facts.KnownNetwork;
import io.osmia.network.internal.facts.NetworkState;
import io.osmia.network.internal.kernel.Flows;
import io.osmia.network.internal.kernel.KernelNames;
import io.osmia.network.internal.overlay.Gateway;
import io.osmia.wire.osmia.NetworkEndpoint;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the flows that were balanced to tasks that have ended. The kernel keeps some TCP flows for minutes after a reset. The next
 * connection from the same port would get their target, and time out. Not thread-safe.
 */
public final class EndedTaskFlows {

    private static final Logger LOG = LoggerFactory.getLogger(EndedTaskFlows.class);

    private final NetworkState state;
    private final Flows flows;

    /** By network: the addresses that tasks have had since the last {@link #remove}. */
    private final Map<String, Set<String>> seen = new HashMap<>();

    public EndedTaskFlows(NetworkState state, Flows flows) {
        this.state = state;
        this.flows = flows;
    }

    /** Call it after each change of a network. */
    public void observe(String network) {
        seen.computeIfAbsent(network, _ -> new HashSet<>()).addAll(addresses(network));
    }

    private Set<String> addresses(String network) {
        return state.get(network).stream().flatMap(known -> known.endpoints().stream())
                .map(NetworkEndpoint::getAddress).collect(Collectors.toSet());
    }

    /** Call it once no rule leads to the ended tasks. */
    public void remove() throws InterruptedException {
        Map<String, Set<String>> byNamespace = new HashMap<>();
        seen.keySet().removeIf(network -> state.get(network).isEmpty());
        seen.forEach((network, addresses) -> {
            Set<String> ended = new HashSet<>(addresses);
            ended.removeAll(addresses(network));
            if (addresses.removeAll(ended)) {
                for (String namespace : namespaces(state.get(network).orElseThrow())) {
                    byNamespace.computeIfAbsent(namespace, _ -> new HashSet<>()).addAll(ended);
                }
            }
        });
        for (Map.Entry<String, Set<String>> ended : byNamespace.entrySet()) {
            try {
                flows.remove(ended.getKey(), flow -> flow.translated() && ended.getValue().contains(flow.target()));
            } catch (IOException e) {
                // The task may have no namespace. A lasting cause is reported for the gateway's flows of UDP.
                LOG.debug("networks: flows in {} are kept: {}", ended.getKey(), e.getMessage());
            }
        }
    }

    private static Set<String> namespaces(KnownNetwork network) {
        Set<String> namespaces = new HashSet<>(Set.of(Gateway.NAMESPACE));
        network.ownTasks().forEach(task -> namespaces.add(KernelNames.task(task)));
        return namespaces;
    }
}
