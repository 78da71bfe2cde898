package io.osmia.network.internal.task;

import io.osmia.network.internal.facts.KnownNetwork;
import io.osmia.network.internal.facts.PortPublication;
import io.osmia.network.internal.kernel.Flows;
import io.osmia.network.internal.kernel.KernelNames;
import io.osmia.network.internal.overlay.Gateway;
import io.osmia.network.internal.ports.GatewayRules;
import io.osmia.wire.osmia.NetworkEndpoint;
import io.osmia.wire.osmia.NetworkRole;
import io.osmia.wire.osmia.NetworkService;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Resets the connections that the address or a port of a role has led to a task that no longer has it (rule 5.15). Not thread-safe. */
public final class RoleFlows {

    private final Flows resets;
    private final Predicate<String> present;
    /** The addresses of each role's tasks at the last {@link #reset}. */
    private Map<NetworkRole, Set<String>> holders = Map.of();

    /** @param present whether there is a namespace with this name */
    public RoleFlows(Flows resets, Predicate<String> present) {
        this.resets = resets;
        this.present = present;
    }

    /**
     * Call it after the rules were written. The first call checks all roles, which may have changed while the node was stopped.
     *
     * @param rulesAreCurrent if not, new connections may still go to former tasks, and the next call checks them again
     */
    public void reset(List<KnownNetwork> networks, boolean rulesAreCurrent) throws IOException, InterruptedException {
        Map<NetworkRole, Set<String>> now = new HashMap<>();
        Map<String, Predicate<Flows.Flow>> stale = new TreeMap<>();
        for (KnownNetwork network : networks) {
            for (NetworkService service : network.services()) {
                for (NetworkRole role : service.getRolesList()) {
                    List<NetworkEndpoint> tasks = network.endpoints().stream()
                            .filter(task -> task.getServiceId().equals(service.getServiceId())
                                    && task.getRolesList().contains(role.getName()))
                            .toList();
                    now.put(role, addresses(tasks));
                    if (!addresses(tasks).equals(holders.get(role))) {
                        Predicate<Flows.Flow> ofRole = stale(role, kept(network, tasks));
                        namespaces(network).forEach(namespace -> stale.merge(namespace, ofRole, Predicate::or));
                    }
                }
            }
        }
        reset(stale);
        if (rulesAreCurrent) {
            holders = now;
        }
    }

    /** A dead machine cannot give up its role, so it yields to a successor even before its node is DOWN. */
    private static Set<String> kept(KnownNetwork network, List<NetworkEndpoint> tasks) {
        List<NetworkEndpoint> reachable = tasks.stream().filter(task -> !network.isSilent(task.getNodeId())).toList();
        return addresses(reachable.isEmpty() ? tasks : reachable);
    }

    private static Set<String> addresses(List<NetworkEndpoint> tasks) {
        return tasks.stream().map(NetworkEndpoint::getAddress).collect(Collectors.toSet());
    }

    private static Predicate<Flows.Flow> stale(NetworkRole role, Set<String> kept) {
        Set<String> ports = PortPublication.valid(role.getPortsList().stream()).stream().map(PortPublication.Port::key)
                .collect(Collectors.toSet());
        return flow -> !kept.contains(flow.target()) && (flow.destination().equals(role.getVirtualAddress())
                || (ports.contains(PortPublication.Port.key(flow.protocol(), flow.port()))
                        && GatewayRules.isPublished(flow)));
    }

    private static List<String> namespaces(KnownNetwork network) {
        return network.ingress() ? List.of(Gateway.NAMESPACE)
                : network.ownTasks().stream().map(KernelNames::task).toList();
    }

    private void reset(Map<String, Predicate<Flows.Flow>> byNamespace) throws IOException, InterruptedException {
        List<String> failures = new ArrayList<>();
        for (Map.Entry<String, Predicate<Flows.Flow>> stale : byNamespace.entrySet()) {
            try {
                resets.remove(stale.getKey(), stale.getValue());
            } catch (IOException e) {
                if (present.test(stale.getKey())) {
                    failures.add(String.valueOf(e.getMessage()));
                }
            }
        }
        if (!failures.isEmpty()) {
            throw new IOException(failures.getFirst());
        }
    }
}
