package io.osmia.control.calls;

import io.osmia.control.Refusal;
import io.osmia.control.admission.ReviewedObjects;
import io.osmia.control.internal.rules.NetworkRules;
import io.osmia.control.internal.support.SupportedFields;
import io.osmia.control.internal.support.UnsupportedFields;
import io.osmia.model.ContainerTasks;
import io.osmia.model.PredefinedNetworks;
import io.osmia.model.Subnet;
import io.osmia.model.TaskFacts;
import io.osmia.store.By;
import io.osmia.store.NetworkUse;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.swarmkit.CreateNetworkRequest;
import io.osmia.wire.swarmkit.CreateNetworkResponse;
import io.osmia.wire.swarmkit.GetNetworkRequest;
import io.osmia.wire.swarmkit.GetNetworkResponse;
import io.osmia.wire.swarmkit.IPAMOptions;
import io.osmia.wire.swarmkit.ListNetworksRequest;
import io.osmia.wire.swarmkit.ListNetworksResponse;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.RemoveNetworkRequest;
import io.osmia.wire.swarmkit.RemoveNetworkResponse;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.Optional;

/** Calls about networks (rule 1.6). */
public final class NetworkCalls {

    private final StoreAccess store;
    private final Admission admission;

    public NetworkCalls(StoreAccess store) {
        this(store, Admission.NONE);
    }

    public NetworkCalls(StoreAccess store, Admission admission) {
        this.store = store;
        this.admission = admission;
    }

    public GetNetworkResponse get(GetNetworkRequest request) {
        return GetNetworkResponse.newBuilder()
                .setNetwork(existing(store.view(), request.getNetworkId()))
                .build();
    }

    /** Clients first try a name as an id, so a predefined network must not hide a stored network of the same name. */
    private static Network existing(View view, String id) {
        return PredefinedNetworks.get(id)
                .filter(any -> view.find(Table.NETWORKS, By.name(id)).isEmpty())
                .orElseGet(() -> StoreAccess.existing(view, Table.NETWORKS, id));
    }

    public ListNetworksResponse list(ListNetworksRequest request) {
        ListNetworksRequest.Filters filters = request.getFilters();
        return ListNetworksResponse.newBuilder()
                .addAllNetworks(new Selection<>(
                        Table.NETWORKS, (Network network) -> network.getSpec().getAnnotations().getName())
                        .names(filters.getNamesList())
                        .namePrefixes(filters.getNamePrefixesList())
                        .idPrefixes(filters.getIdPrefixesList())
                        .labels(
                                filters.getLabelsMap(),
                                network -> network.getSpec().getAnnotations().getLabelsMap())
                        .from(store.view()))
                .build();
    }

    public CreateNetworkResponse create(CreateNetworkRequest request) {
        StoreAccess.need(request.hasSpec());
        Refusal.raise(NetworkRules.check(request.getSpec()));
        Refusal.raise(UnsupportedFields.in(SupportedFields.NETWORK, request.getSpec()));
        Network network =
                Network.newBuilder().setId(store.ids().next()).setSpec(request.getSpec()).build();
        Network created =
                admission.create(store, network.getId(), view -> ReviewedObjects.of(view, network.getSpec()), tx -> {
                    Refusal.raise(objection(tx, network));
                    return tx.create(Table.NETWORKS, network);
                });
        return CreateNetworkResponse.newBuilder().setNetwork(created).build();
    }

    private static Optional<Refusal> objection(Tx tx, Network network) {
        Optional<Network> ingress = NetworkUse.isIngress(network) ? NetworkUse.ingress(tx) : Optional.empty();
        if (ingress.isPresent()) {
            return Optional.of(
                    Refusal.exists("ingress network (" + ingress.get().getId() + ") is already present")
                            .because(RefusalCode.INGRESS_EXISTS, ingress.get().getId()));
        }
        return network.getSpec().getIpam().getConfigsList().stream()
                .flatMap(config -> Subnet.parse(config.getSubnet()).stream())
                .flatMap(subnet -> overlapping(tx, subnet).or(() -> aroundNode(tx, subnet)).stream())
                .findFirst();
    }

    private static Optional<Refusal> overlapping(Tx tx, Subnet subnet) {
        for (Network other : tx.find(Table.NETWORKS, By.ALL)) {
            // A network that is not allocated yet only has the subnet of its spec.
            IPAMOptions ipam = other.hasIpam() ? other.getIpam() : other.getSpec().getIpam();
            Optional<Subnet> taken = ipam.getConfigsList().stream()
                    .flatMap(config -> Subnet.parse(config.getSubnet()).stream())
                    .filter(subnet::overlaps)
                    .findFirst();
            if (taken.isPresent()) {
                return Optional
                        .of(Refusal.invalid("subnet " + subnet + " overlaps " + taken.get()
                                + (TeamTx.hides(tx, Table.NETWORKS, other) ? " of a network outside of your teams"
                                        : " of network "
                                                + other.getSpec().getAnnotations().getName() + " (" + other.getId()
                                                + ")")));
            }
        }
        return Optional.empty();
    }

    private static Optional<Refusal> aroundNode(Tx tx, Subnet subnet) {
        return tx.find(Table.NODES, By.ALL).stream()
                .filter(node -> Subnet.ofMachine(node.getStatus().getAddr()).filter(subnet::overlaps).isPresent())
                .findFirst()
                .map(node -> Refusal.invalid("subnet " + subnet + " overlaps the network of the machine of node "
                        + node.getId() + " (" + node.getStatus().getAddr() + ")"));
    }

    /** Rule 1.6.3. */
    public RemoveNetworkResponse remove(RemoveNetworkRequest request) {
        store.write(tx -> {
            Network network = existing(tx, request.getNetworkId());
            Refusal.raise(inUse(tx, network));
            tx.delete(Table.NETWORKS, network.getId());
            return network;
        });
        return RemoveNetworkResponse.getDefaultInstance();
    }

    private static Optional<Refusal> inUse(Tx tx, Network network) {
        String id = network.getId();
        var annotations = network.getSpec().getAnnotations();
        if (annotations.getLabelsOrDefault(PredefinedNetworks.LABEL, "").equals("true")) {
            return Optional.of(Refusal.precondition(
                    "network " + id + " (" + annotations.getName()
                            + ") is a swarm predefined network and cannot be removed"));
        }
        if (NetworkUse.isIngress(network)) {
            return tx.find(Table.SERVICES, By.ALL).stream()
                    .filter(service -> NetworkUse.publishes(service.getSpec()) || service.getEndpoint()
                            .getVirtualIpsList().stream().anyMatch(vip -> vip.getNetworkId().equals(id)))
                    .findFirst()
                    .map(service -> Refusal.precondition("ingress network cannot be removed because service "
                            + shown(tx, service) + " depends on it"));
        }
        for (Service service : tx.find(Table.SERVICES, By.network(id))) {
            return Optional.of(Refusal.precondition("network " + id + " is in use by service " + shown(tx, service)));
        }
        return tx.find(Table.TASKS, By.network(id)).stream()
                .filter(task -> TaskFacts.isAlive(task) && !hasLostService(TeamTx.whole(tx), task))
                .findFirst()
                .map(task -> TeamTx.hides(tx, Table.TASKS, task)
                        ? Refusal.precondition("network " + id + " is in use outside of your teams")
                        : Refusal.precondition("network " + id + " is in use by "
                                + (ContainerTasks.is(task) ? "container " + ContainerTasks.name(task)
                                        : "task " + task.getId()))
                                .because(ContainerTasks.is(task) ? RefusalCode.OTHER : RefusalCode.NETWORK_HAS_TASK,
                                        task.getId()));
    }

    private static String shown(Tx tx, Service service) {
        return TeamTx.hides(tx, Table.SERVICES, service) ? TeamTx.HIDDEN : service.getId();
    }

    /** The orchestrator ends such a task a moment later, but 'docker stack rm' removes the networks at once. */
    private static boolean hasLostService(Tx tx, Task task) {
        return !task.getServiceId().isEmpty() && tx.get(Table.SERVICES, task.getServiceId()) == null;
    }
}
