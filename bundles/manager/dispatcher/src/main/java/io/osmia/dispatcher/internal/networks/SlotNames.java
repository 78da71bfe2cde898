package io.osmia.dispatcher.internal.networks;

import io.osmia.model.Subnet;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.NetworkSlot;
import io.osmia.wire.osmia.SlotAddresses;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/** The host names of a service's slots. Nodes answer them also while a slot has no task (rule 5.16.3). */
final class SlotNames {

    /** All names are part of one fact, which has to stay small. */
    private static final int MOST_SLOTS = 256;
    private static final int LONGEST_NAME = 253;
    private static final Pattern OF_ONE_TASK = Pattern.compile("\\.Node\\b|\\.Task\\.(ID|Name)");

    private SlotNames() {}

    static List<NetworkSlot> of(View view, Service service, String network) {
        ServiceSpec spec = service.getSpec();
        String template = spec.getTask().getContainer().getHostname();
        if (!template.contains(".Task.Slot") || OF_ONE_TASK.matcher(template).find()) {
            return List.of();
        }
        List<NetworkSlot> slots = new ArrayList<>();
        addresses(view, service, network).forEach((slot, address) -> {
            Task next = Task.newBuilder().setServiceId(service.getId()).setServiceAnnotations(spec.getAnnotations())
                    .setSpec(spec.getTask()).setSlot(slot).build();
            String name = NetworkFacts.hostname(next, Node.getDefaultInstance());
            if (!name.isEmpty() && name.length() <= LONGEST_NAME) {
                slots.add(NetworkSlot.newBuilder().setHostname(name).setAddress(address).build());
            }
        });
        return slots;
    }

    /** The address of each slot; empty for one that keeps none. */
    private static Map<Long, String> addresses(View view, Service service, String network) {
        SortedMap<Long, String> addresses = new TreeMap<>();
        LongStream.rangeClosed(1, Math.min(service.getSpec().getReplicated().getReplicas(), MOST_SLOTS))
                .forEach(slot -> addresses.put(slot, ""));
        for (SlotAddresses kept : RecordKind.SLOT_ADDRESSES.withPrefix(view, service.getId() + ".").values()) {
            Subnet.address(kept.getAddressesOrDefault(network, ""))
                    .ifPresent(address -> addresses.put(kept.getSlot(), Subnet.text(address)));
        }
        return addresses.headMap(MOST_SLOTS + 1L);
    }

    /** The service, if the resource has the addresses of one of its slots. */
    static Optional<Service> serviceOf(View view, Resource resource) {
        return RecordKind.SLOT_ADDRESSES.key(resource).map(key -> view.get(Table.SERVICES, key.split("\\.", 2)[0]));
    }
}
