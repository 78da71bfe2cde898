package io.osmia.allocator.internal;

import io.osmia.store.NetworkUse;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.PredefinedNetworks;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkAttachment;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The addresses of tasks and nodes in their networks (rules 5.2.1, 5.2.2 and 5.5). */
final class Attachments {

    private Attachments() {}

    /** The task with its addresses and the endpoint of its service. */
    static Outcome<Task> give(View view, Task task, Ledger ledger) {
        Service service = task.getServiceId().isEmpty() ? null : view.get(Table.SERVICES, task.getServiceId());
        List<NetworkAttachmentConfig> wanted = new ArrayList<>(task.getSpec().getNetworksList());
        Task.Builder given = task.toBuilder().clearNetworks();
        if (service != null) {
            if (!ServiceEndpoints.allocated(service, ledger)) {
                return new Outcome.Waits<>("service " + service.getId() + " has no endpoint yet");
            }
            if (wanted.isEmpty()) {
                wanted.addAll(NetworkUse.named(service.getSpec()));
            }
            if (NetworkUse.publishes(service.getSpec())) {
                String ingress = ledger.ingress().orElseThrow();
                wanted.addFirst(NetworkAttachmentConfig.newBuilder().setTarget(ingress).build());
            }
            if (service.hasEndpoint()) {
                given.setEndpoint(service.getEndpoint());
            }
        }
        for (NetworkAttachmentConfig config : wanted) {
            Outcome<NetworkAttachment> attachment = attach(view, Ledger.task(task.getId()), config, ledger);
            switch (attachment) {
                case Outcome.Given<NetworkAttachment>(var object) -> given.addNetworks(object);
                case Outcome.Waits<NetworkAttachment>(String why) -> {
                    ledger.release(Ledger.task(task.getId()));
                    return new Outcome.Waits<>(why);
                }
            }
        }
        return new Outcome.Given<>(given.build());
    }

    private static Outcome<NetworkAttachment> attach(
            View view, String owner, NetworkAttachmentConfig config, Ledger ledger) {
        String id = config.getTarget();
        Optional<Network> predefined = PredefinedNetworks.get(id);
        if (predefined.isPresent()) {
            return new Outcome.Given<>(NetworkAttachment.newBuilder().setNetwork(predefined.get()).build());
        }
        Network network = view.get(Table.NETWORKS, id);
        if (network == null || !ledger.allocated(id)) {
            return new Outcome.Waits<>("network " + id + " is missing or has no subnet yet");
        }
        String wish = config.getAddressesCount() == 0 ? "" : config.getAddresses(0);
        Optional<String> address = ledger.address(owner, id, wish);
        return address.<Outcome<NetworkAttachment>>map(given -> new Outcome.Given<>(NetworkAttachment.newBuilder()
                .setNetwork(network)
                .addAddresses(given)
                .addAllAliases(config.getAliasesList())
                .putAllDriverAttachmentOpts(config.getDriverAttachmentOptsMap())
                .build()))
                .orElseGet(
                        () -> new Outcome.Waits<>("network " + id + " (" + network.getSpec().getAnnotations().getName()
                                + ") has " + (wish.isEmpty() ? "no address left" : "no free address " + wish)));
    }

    /** Networks in which the node needs an address. */
    private static Set<String> wanted(Node node, Ledger ledger) {
        Set<String> wanted = new TreeSet<>(ledger.nodes().networks(node.getId()));
        ledger.ingress().ifPresent(wanted::add);
        wanted.removeIf(network -> !ledger.allocated(network));
        return wanted;
    }

    static boolean complete(Node node, Ledger ledger) {
        Set<String> present = new HashSet<>();
        node.getAttachmentsList().forEach(attachment -> present.add(attachment.getNetwork().getId()));
        return present.equals(wanted(node, ledger));
    }

    /** The node with an address in each network that its tasks use, and in that of published ports. */
    static Outcome<Node> give(View view, Node node, Ledger ledger) {
        Node.Builder given = node.toBuilder().clearAttachments();
        for (String id : wanted(node, ledger)) {
            Optional<String> address = ledger.address(Ledger.node(node.getId()), id, "");
            if (address.isEmpty()) {
                return new Outcome.Waits<>("network " + id + " has no address left for the node");
            }
            given.addAttachmentsBuilder()
                    .setNetwork(Objects.requireNonNull(view.get(Table.NETWORKS, id)))
                    .addAddresses(address.get());
        }
        return new Outcome.Given<>(given.build());
    }
}
