package io.osmia.control.internal.rules;

import io.osmia.control.Refusal;
import io.osmia.model.PredefinedNetworks;
import io.osmia.model.Subnet;
import io.osmia.store.NetworkUse;
import io.osmia.wire.swarmkit.Driver;
import io.osmia.wire.swarmkit.IPAMConfig;
import io.osmia.wire.swarmkit.IPAMOptions;
import io.osmia.wire.swarmkit.NetworkSpec;
import java.util.Optional;
import java.util.Set;

/** Checks of a network spec that need no other objects, in the order of rules 1.6.1 and 5.6.12. */
public final class NetworkRules {

    private static final String OVERLAY = "overlay";
    private static final String IPAM = "default";

    /** The smallest subnet has room for a gateway, a service, a node and some tasks. */
    static final int MOST_BITS = 29;

    /** The MTU ranges from the packet size that every host must handle (RFC 791) to that of jumbo frames. */
    private static final int LEAST_MTU = 576;

    private static final int MOST_MTU = 9_000;

    private NetworkRules() {}

    public static Optional<Refusal> check(NetworkSpec spec) {
        return Refusal.first(
                () -> Refusal.when(
                        spec.getAttachable() && spec.getIngress(), "ingress network cannot be attachable"),
                () -> AnnotationRules.check(spec.getAnnotations()),
                () -> spec.getAnnotations().containsLabels(PredefinedNetworks.LABEL)
                        ? Optional.of(Refusal.denied("label " + PredefinedNetworks.LABEL
                                + " is for internally created predefined networks and cannot be applied by users"))
                        : Optional.empty(),
                () -> driver(spec),
                () -> ipam(spec.getIpam()));
    }

    private static Optional<Refusal> driver(NetworkSpec spec) {
        if (!spec.hasDriverConfig()) {
            return Optional.empty();
        }
        Driver driver = spec.getDriverConfig();
        return Refusal.first(
                () -> Refusal.when(
                        driver.getName().isEmpty(), "driver name: if driver is specified name is required"),
                () -> driver.getName().equals(OVERLAY)
                        ? Optional.empty()
                        : Optional.of(spec.getIngress()
                                ? Refusal.unimplemented(
                                        "only overlay driver is currently supported for ingress network")
                                : Refusal.invalid("plugin " + driver.getName() + " not supported")),
                () -> unknown(driver, Set.of(NetworkUse.MTU, NetworkUse.ENCRYPTED))
                        .map(option -> Refusal.notYet("driver option " + option)),
                () -> mtu(driver.getOptionsOrDefault(NetworkUse.MTU, "")));
    }

    private static Optional<String> unknown(Driver driver, Set<String> known) {
        return driver.getOptionsMap().keySet().stream()
                .filter(option -> !known.contains(option))
                .sorted()
                .findFirst();
    }

    private static Optional<Refusal> mtu(String text) {
        boolean good = text.isEmpty()
                || (text.matches("[0-9]{3,4}")
                        && Integer.parseInt(text) >= LEAST_MTU
                        && Integer.parseInt(text) <= MOST_MTU);
        return Refusal.when(!good,
                "driver option " + NetworkUse.MTU + ": '" + text + "' is not a number from " + LEAST_MTU + " to "
                        + MOST_MTU);
    }

    private static Optional<Refusal> ipam(IPAMOptions ipam) {
        Driver driver = ipam.getDriver();
        return Refusal.first(
                () -> driver.getName().isEmpty() || driver.getName().equals(IPAM)
                        ? Optional.empty()
                        : Optional.of(Refusal.invalid("IPAM driver " + driver.getName() + " not supported")),
                () -> unknown(driver, Set.of()).map(option -> Refusal.notYet("IPAM driver option " + option)),
                () -> ipam.getConfigsCount() > 1
                        ? Optional.of(Refusal.notYet("more than one subnet for a network"))
                        : ipam.getConfigsList().stream().findFirst().flatMap(NetworkRules::config));
    }

    private static Optional<Refusal> config(IPAMConfig config) {
        if (config.getFamily() == IPAMConfig.AddressFamily.IPV6 || config.getSubnet().contains(":")) {
            return Optional.of(Refusal.notYet("an IPv6 subnet"));
        }
        if (!config.getReservedMap().isEmpty()) {
            return Optional.of(Refusal.notYet("a reserved address"));
        }
        Optional<Subnet> subnet = Subnet.parse(config.getSubnet());
        Optional<Subnet> range = Subnet.parse(config.getRange());
        String before = "ipam configuration: ";
        return Refusal.first(
                () -> Refusal.when(subnet.isEmpty(), before + "invalid subnet " + config.getSubnet()),
                () -> Refusal.when(
                        subnet.orElseThrow().bits() > MOST_BITS,
                        before + "subnet " + config.getSubnet() + " is too small, the smallest ends in /" + MOST_BITS),
                () -> reserved(subnet.orElseThrow(), before),
                () -> Refusal.when(
                        range.isEmpty() && !config.getRange().isEmpty(),
                        before + "invalid range " + config.getRange()),
                () -> Refusal.when(
                        range.filter(part -> !subnet.orElseThrow().contains(part)).isPresent(),
                        before + "subnet " + config.getSubnet() + " does not contain range " + config.getRange()),
                () -> gateway(subnet.orElseThrow(), config.getGateway(), before));
    }

    static Optional<Refusal> reserved(Subnet subnet, String before) {
        return subnet.reserved()
                .map(range -> Refusal.invalid(before + "subnet " + subnet + " overlaps the reserved range "
                        + range + "; choose private addresses, such as 10.9.0.0/24"));
    }

    private static Optional<Refusal> gateway(Subnet subnet, String gateway, String before) {
        if (gateway.isEmpty()) {
            return Optional.empty();
        }
        var address = Subnet.address(gateway);
        return Refusal.first(
                () -> Refusal.when(
                        address.isEmpty() || gateway.contains("/"), before + "invalid gateway " + gateway),
                () -> Refusal.when(
                        address.orElseThrow() < subnet.firstHost() || address.orElseThrow() > subnet.lastHost(),
                        before + "subnet " + subnet + " does not contain gateway " + gateway));
    }
}
