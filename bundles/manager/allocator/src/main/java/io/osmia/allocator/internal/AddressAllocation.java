package io.osmia.allocator.internal;

import io.osmia.model.AddressWait;
import io.osmia.model.PredefinedNetworks;
import io.osmia.settings.OutdatedTasks;
import io.osmia.settings.PortAddresses;
import io.osmia.store.NetworkUse;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkAttachment;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Allocates the addresses of tasks and nodes in their networks (rules 5.2.1, 5.2.2 and 5.5). */
final class AddressAllocation {

    private AddressAllocation() {}

    /** The task with its addresses and its endpoint. An outdated task gets those of its own spec (rule 5.18). */
    static Allocation<Task> give(View view, Task task, AllocationIndex index) {
        if (AddressWait.is(task)) {
            return AddressHandover.complete(view, task, index);
        }
        Service service = task.getServiceId().isEmpty() ? null : view.get(Table.SERVICES, task.getServiceId());
        List<NetworkAttachmentConfig> wanted = new ArrayList<>(task.getSpec().getNetworksList());
        Task.Builder given = task.toBuilder().clearNetworks();
        if (service != null) {
            boolean outdated = OutdatedTasks.is(service, task);
            ServiceSpec spec = outdated ? OutdatedTasks.copiedSpec(task) : service.getSpec();
            if (!outdated && !ServiceEndpoints.coversSpec(service, index)) {
                return new Allocation.Waits<>("service " + service.getId() + " has no endpoint yet");
            }
            if (wanted.isEmpty()) {
                wanted.addAll(serviceNetworks(service, outdated));
            }
            if (NetworkUse.publishes(spec)) {
                index.ingress().ifPresent(
                        ingress -> wanted.addFirst(NetworkAttachmentConfig.newBuilder().setTarget(ingress).build()));
            }
            if (service.hasEndpoint() || spec.getEndpoint().getPortsCount() > 0) {
                Set<String> networks =
                        wanted.stream().map(NetworkAttachmentConfig::getTarget).collect(Collectors.toSet());
                given.setEndpoint(ServiceEndpoints.ofTask(service, spec.getEndpoint(), networks))
                        .setServiceAnnotations(
                                PortAddresses.copied(spec.getAnnotations(), task.getServiceAnnotations()));
            }
        }
        Map<String, String> awaited = awaited(view, task, wanted, index);
        AddressWait.set(given, List.copyOf(awaited.keySet()));
        for (NetworkAttachmentConfig config : wanted) {
            Allocation<NetworkAttachment> attachment =
                    attach(view, task, config, awaited.get(config.getTarget()), index);
            switch (attachment) {
                case Allocation.Given<NetworkAttachment>(var object) -> given.addNetworks(object);
                case Allocation.Waits<NetworkAttachment>(String why) -> {
                    index.restore(task);
                    return new Allocation.Waits<>(why);
                }
            }
        }
        return new Allocation.Given<>(given.build());
    }

    /** The networks of a task that names none. An outdated one only gets those of the service's deprecated field. */
    private static List<NetworkAttachmentConfig> serviceNetworks(Service service, boolean outdated) {
        ServiceSpec spec = service.getSpec();
        return NetworkUse.named(outdated ? spec.toBuilder().clearTask().build() : spec);
    }

    /** By network id, the addresses that the task will take over from its predecessor. */
    private static Map<String, String> awaited(View view, Task task, List<NetworkAttachmentConfig> wanted,
            AllocationIndex index) {
        Map<String, String> awaited = new TreeMap<>();
        for (NetworkAttachmentConfig config : wanted) {
            String kept = index.slots().of(task).get(config.getTarget());
            if (kept != null && config.getAddressesCount() == 0 && AddressHandover.shouldWait(view, task, kept)) {
                awaited.put(config.getTarget(), kept);
            }
        }
        return awaited;
    }

    private static Allocation<NetworkAttachment> attach(
            View view, Task task, NetworkAttachmentConfig config, @Nullable String awaited, AllocationIndex index) {
        String id = config.getTarget();
        Optional<Network> predefined = PredefinedNetworks.get(id);
        if (predefined.isPresent()) {
            return new Allocation.Given<>(NetworkAttachment.newBuilder().setNetwork(predefined.get()).build());
        }
        Network network = view.get(Table.NETWORKS, id);
        if (network == null || !index.allocated(id)) {
            return new Allocation.Waits<>("network " + id + " is missing or has no subnet yet");
        }
        String requested = config.getAddressesCount() == 0 ? "" : config.getAddresses(0);
        Optional<String> address = requested.isEmpty()
                ? Optional.ofNullable(awaited).or(() -> AddressHandover.take(view, task, id, index))
                : index.address(AllocationIndex.task(task.getId()), id, requested);
        return address.<Allocation<NetworkAttachment>>map(given -> new Allocation.Given<>(NetworkAttachment.newBuilder()
                .setNetwork(network)
                .addAddresses(given)
                .addAllAliases(config.getAliasesList())
                .putAllDriverAttachmentOpts(config.getDriverAttachmentOptsMap())
                .build()))
                .orElseGet(
                        () -> new Allocation.Waits<>(
                                "network " + id + " (" + network.getSpec().getAnnotations().getName()
                                        + ") has "
                                        + (requested.isEmpty() ? "no address left" : "no free address " + requested)));
    }

    /** Networks in which the node needs an address. */
    private static Set<String> wanted(Node node, AllocationIndex index) {
        Set<String> wanted = new TreeSet<>(index.nodes().networks(node.getId()));
        index.ingress().ifPresent(wanted::add);
        wanted.removeIf(network -> !index.allocated(network));
        return wanted;
    }

    static boolean complete(Node node, AllocationIndex index) {
        Set<String> present = new HashSet<>();
        node.getAttachmentsList().forEach(attachment -> present.add(attachment.getNetwork().getId()));
        return present.equals(wanted(node, index));
    }

    /** The node with an address in each network that its tasks use, and in the ingress network. */
    static Allocation<Node> give(View view, Node node, AllocationIndex index) {
        Node.Builder given = node.toBuilder().clearAttachments();
        for (String id : wanted(node, index)) {
            Optional<String> address = index.address(AllocationIndex.node(node.getId()), id, "");
            if (address.isEmpty()) {
                return new Allocation.Waits<>("network " + id + " has no address left for the node");
            }
            given.addAttachmentsBuilder()
                    .setNetwork(Objects.requireNonNull(view.get(Table.NETWORKS, id)))
                    .addAddresses(address.get());
        }
        return new Allocation.Given<>(given.build());
    }
}
