package io.osmia.docker.api;

import io.osmia.http.HttpException;
import io.osmia.model.Ownership;
import io.osmia.settings.PortAddresses;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.Setting;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Osmia makes labels of a port's address and of {@code depends_on}. Docker's clients drop both from the same file, and replace all
 * labels, so an update keeps these unless it sets them.
 */
final class KeptLabels {

    private static final String ADDRESSES = ServiceSettings.PORT_ADDRESSES.key();

    private KeptLabels() {}

    /**
     * @param exists tests the name of a service
     * @param warnings gets a text for each kept label, since the client may have meant to remove it
     */
    static ServiceSpec of(ServiceSpec stored, ServiceSpec given, Predicate<String> exists, Consumer<String> warnings)
            throws HttpException {
        ServiceSpec.Builder spec = given.toBuilder();
        if (isDropped(ServiceSettings.PORT_ADDRESSES, stored, given)) {
            keepAddresses(stored, spec);
        }
        for (Setting<List<String>> order : List.of(ServiceSettings.DEPENDS_ON, ServiceSettings.DEPENDS_ON_STARTED)) {
            if (isDropped(order, stored, given) && !Ownership.stack(given.getAnnotations()).isEmpty()) {
                // The update would wait forever for a service that the deployment has pruned.
                String names = order.of(stored).stream().filter(exists).collect(Collectors.joining(","));
                if (!names.isEmpty()) {
                    spec.getAnnotationsBuilder().putLabels(order.key(), names);
                }
            }
        }
        new TreeMap<>(spec.getAnnotations().getLabelsMap()).forEach((key, value) -> {
            if (!given.getAnnotations().containsLabels(key)) {
                warnings.accept("service " + stored.getAnnotations().getName() + " keeps its label " + key + "=" + value
                        + "; to remove it, give it an empty value");
            }
        });
        return spec.build();
    }

    private static boolean isDropped(Setting<?> label, ServiceSpec stored, ServiceSpec given) {
        return !stored.getAnnotations().getLabelsOrDefault(label.key(), "").isBlank()
                && !given.getAnnotations().containsLabels(label.key());
    }

    private static void keepAddresses(ServiceSpec stored, ServiceSpec.Builder spec) throws HttpException {
        String label = stored.getAnnotations().getLabelsOrThrow(ADDRESSES);
        List<PortConfig> former = stored.getEndpoint().getPortsList();
        List<PortConfig> ports = List.copyOf(spec.getEndpoint().getPortsList());
        PortAddresses addresses = PortAddresses.in(stored.getAnnotations());
        Set<PortConfig> known = former.stream().map(KeptLabels::identity).collect(Collectors.toSet());
        if (ports.stream().anyMatch(port -> addresses.of(port).isEmpty() && !known.contains(identity(port)))) {
            throw new HttpException(400,
                    "service " + stored.getAnnotations().getName() + " has ports that are open only on "
                            + label
                            + ", and Docker's clients cannot send the address of the new port; set the service label "
                            + ADDRESSES + " for all ports, or use 'osmia stack deploy' or 'osmia service update'");
        }
        spec.getAnnotationsBuilder().putLabels(ADDRESSES, label);
        if (!ports.equals(former)) {
            spec.getEndpointBuilder().clearPorts().addAllPorts(former);
            PortAddresses.publish(spec, ports, List.of()); // removes the entries of removed ports
        }
    }

    /** The fields by which the label names a port. */
    private static PortConfig identity(PortConfig port) {
        return PortConfig.newBuilder().setProtocol(port.getProtocol()).setPublishedPort(port.getPublishedPort())
                .setTargetPort(port.getPublishedPort() == 0 ? port.getTargetPort() : 0).build();
    }
}
