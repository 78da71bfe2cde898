package io.osmia.settings;

import static io.osmia.settings.ServiceSettings.PORT_ADDRESSES;
import io.osmia.model.Subnet;
import io.osmia.wire.KeptPortMarks;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.PortConfig.Protocol;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The addresses of the machines on which the ports of a service are open (rule 5.4.5). They are in a label of the service, because
 * SwarmKit's message has no field for them: {@code 127.0.0.1:5432,10.0.0.0/24:8000-8009/udp}. {@code ADDRESS::TARGET} names a port
 * whose number the cluster chooses, and an address alone holds for all ports that no entry names. Immutable.
 */
public final class PortAddresses {

    /** Stands for {@code [::]}, all IPv6 addresses. No machine has this IPv4 address. */
    public static final Subnet IPV6 = new Subnet(0, 32);

    private static final String IPV6_TEXT = "[::]";
    private static final Subnet ALL = new Subnet(0, 0);
    private static final int ADDRESS_BITS = 32;
    private static final int HIGHEST_PORT = 65_535;

    /** The limit for one port; a node has a rule for each. */
    private static final int MOST_ADDRESSES = 16;

    private static final Pattern ENTRY =
            Pattern.compile("(\\[::]|[^:]+)(?:(::?)([1-9]\\d{0,4})(?:-(\\d{1,5}))?(?:/(tcp|udp|sctp))?)?");
    private static final Comparator<Subnet> ORDER =
            Comparator.comparingLong(Subnet::base).thenComparingInt(Subnet::bits);
    private static final PortAddresses NONE = new PortAddresses(Map.of());

    /** A port with the addresses that it names, if any. */
    public record Binding(PortConfig port, List<Subnet> addresses) {}

    /** @param number the published port, or the target if the spec leaves the published one open */
    private record Key(Protocol protocol, boolean byTarget, int number) {

        /** Stands for all ports without an entry. */
        static final Key OTHERS = new Key(Protocol.TCP, false, -1);

        static final Comparator<Key> ORDER =
                Comparator.comparing(Key::protocol).thenComparing(Key::byTarget).thenComparingInt(Key::number);

        static Key of(PortConfig port) {
            boolean open = port.getPublishedPort() == 0;
            return new Key(port.getProtocol(), open, open ? port.getTargetPort() : port.getPublishedPort());
        }

        Key plus(int more) {
            return new Key(protocol, byTarget, number + more);
        }

        /** The text behind the address, for this port and so many following ones. */
        String text(int more) {
            return equals(OTHERS) ? ""
                    : (byTarget ? "::" : ":") + number + (more == 0 ? "" : "-" + (number + more))
                            + (protocol == Protocol.TCP ? "" : "/" + protocol.name().toLowerCase(Locale.ROOT));
        }
    }

    private final Map<Key, Set<Subnet>> entries;

    private PortAddresses(Map<Key, Set<Subnet>> entries) {
        this.entries = entries;
    }

    /** An invalid label, stored before it had a meaning, leaves the ports open on loopback alone. */
    public static PortAddresses in(Annotations service) {
        try {
            return service.containsLabels(PORT_ADDRESSES.key()) ? PORT_ADDRESSES.parse(service.getLabelsMap()) : NONE;
        } catch (IllegalArgumentException e) {
            return parse("127.0.0.1");
        }
    }

    /** The addresses of a port of the spec; empty for all addresses. */
    public List<Subnet> of(PortConfig port) {
        Set<Subnet> named = entries.getOrDefault(Key.of(port), entries.getOrDefault(Key.OTHERS, Set.of()));
        return named.contains(ALL) ? List.of() : List.copyOf(named);
    }

    /**
     * The allocated ports with their addresses, in their order. A port that the spec no longer has is left out, since its entry has
     * gone with it; see {@link KeptPorts}.
     */
    public static List<Binding> allocated(Service service) {
        PortAddresses addresses = in(service.getSpec().getAnnotations());
        Set<Key> wanted = keys(service.getSpec().getEndpoint().getPortsList());
        Set<Key> asked = keys(service.getEndpoint().getSpec().getPortsList());
        List<Binding> ports = new ArrayList<>();
        for (PortConfig port : service.getEndpoint().getPortsList()) {
            PortConfig written = asked.contains(Key.of(port)) || wanted.contains(Key.of(port)) ? port
                    : port.toBuilder().clearPublishedPort().build();
            if (wanted.contains(Key.of(written)) && !KeptPortMarks.isMarked(port)) {
                ports.add(new Binding(port, addresses.of(written)));
            }
        }
        return ports;
    }

    /** Whether both annotations give these ports the same addresses. */
    public static boolean same(Annotations one, Annotations other, Stream<PortConfig> ports) {
        if (one.getLabelsOrDefault(PORT_ADDRESSES.key(), "")
                .equals(other.getLabelsOrDefault(PORT_ADDRESSES.key(), ""))) {
            return true;
        }
        PortAddresses first = in(one);
        PortAddresses second = in(other);
        return ports.allMatch(port -> first.of(port).equals(second.of(port)));
    }

    /** The annotations with the addresses, roles and routes of the source. Wherever ports are copied, these have to go with them. */
    public static Annotations copied(Annotations source, Annotations to) {
        Annotations copy = copied(PORT_ADDRESSES.key(), source, to);
        copy = copied(ServiceSettings.PORT_ROLES.key(), source, copy);
        for (String key : RouteLabels.KEYS) {
            copy = copied(key, source, copy);
        }
        return copy;
    }

    private static Annotations copied(String key, Annotations source, Annotations to) {
        String label = source.getLabelsOrDefault(key, "");
        if (label.equals(to.getLabelsOrDefault(key, ""))) {
            return to;
        }
        return (label.isEmpty() ? to.toBuilder().removeLabels(key) : to.toBuilder().putLabels(key, label)).build();
    }

    /** An entry without its port is a mistake, since the port that was meant would be open to all. */
    Optional<String> problem(ServiceSpec spec) {
        Set<Key> published = keys(spec.getEndpoint().getPortsList());
        return entries.keySet().stream().filter(key -> !key.equals(Key.OTHERS) && !published.contains(key)).findFirst()
                .map(key -> "it names the port '" + key.text(0)
                        + "', which the service does not publish; correct or remove that entry");
    }

    /** The ports; one that is written for several addresses appears once. */
    public static List<PortConfig> ports(List<Binding> written) {
        Set<PortConfig> seen = new HashSet<>();
        return written.stream().filter(one -> one.addresses().isEmpty() || seen.add(one.port())).map(Binding::port)
                .toList();
    }

    /**
     * Sets the ports of a spec, and keeps its label in step. A port keeps its entries unless it is written with an address.
     *
     * @throws IllegalArgumentException if the label is invalid
     */
    public static void publish(ServiceSpec.Builder spec, List<PortConfig> ports, List<Binding> written) {
        String label = spec.getAnnotations().getLabelsOrDefault(PORT_ADDRESSES.key(), "");
        Map<Key, Set<Subnet>> entries = PORT_ADDRESSES.parse(spec.getAnnotations().getLabelsMap()).entries;
        Set<Key> removed = keys(spec.getEndpoint().getPortsList());
        removed.removeAll(keys(ports));
        entries.keySet().removeAll(removed);
        Map<Key, Set<Subnet>> given = new HashMap<>();
        written.forEach(one -> one.addresses().forEach(address -> add(given, Key.of(one.port()), address)));
        entries.putAll(given);
        if (!entries.containsKey(Key.OTHERS)) {
            entries.values().removeIf(addresses -> addresses.contains(ALL));
        }
        spec.getEndpointBuilder().clearPorts().addAllPorts(ports);
        if (entries.isEmpty()) {
            spec.getAnnotationsBuilder().removeLabels(PORT_ADDRESSES.key());
        } else if (!entries.equals(parse(label).entries)) {
            spec.getAnnotationsBuilder().putLabels(PORT_ADDRESSES.key(), label(entries));
        }
    }

    /**
     * Parses an address or a subnet. {@code 0.0.0.0} stands for all addresses, and {@code ::} for those of IPv6.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static Subnet address(String text) {
        if (text.equals("::") || text.equals(IPV6_TEXT)) {
            return IPV6;
        }
        return text.equals("0.0.0.0") ? ALL
                : Subnet.parse(text.contains("/") ? text : text + "/" + ADDRESS_BITS)
                        .orElseThrow(() -> new IllegalArgumentException(
                                "'" + text + "' is not an IPv4 address or subnet, such as 127.0.0.1 or 10.0.0.0/24"));
    }

    /** The inverse of {@link #address}. */
    public static String text(Subnet address) {
        if (address.equals(IPV6)) {
            return IPV6_TEXT;
        }
        return address.bits() == ADDRESS_BITS || address.equals(ALL) ? Subnet.text(address.base()) : address.toString();
    }

    private static Set<Key> keys(List<PortConfig> ports) {
        return ports.stream().map(Key::of).collect(Collectors.toCollection(HashSet::new));
    }

    static PortAddresses parse(String label) {
        Map<Key, Set<Subnet>> entries = new TreeMap<>(Key.ORDER);
        int pairs = 0;
        for (String entry : label.isBlank() ? new String[0] : label.split(",", -1)) {
            pairs += parseEntry(entry.strip(), entries);
            if (pairs > HIGHEST_PORT) {
                throw new IllegalArgumentException("it names more than " + HIGHEST_PORT + " ports");
            }
        }
        return new PortAddresses(entries);
    }

    /** Returns the number of ports that the entry names. */
    private static int parseEntry(String entry, Map<Key, Set<Subnet>> entries) {
        Matcher form = ENTRY.matcher(entry);
        if (!form.matches()) {
            throw new IllegalArgumentException(
                    "write '" + entry + "' like 127.0.0.1, 127.0.0.1:5432 or 10.0.0.0/24:53/udp");
        }
        Subnet address = address(form.group(1));
        Protocol protocol =
                form.group(5) == null ? Protocol.TCP : Protocol.valueOf(form.group(5).toUpperCase(Locale.ROOT));
        Key first = form.group(2) == null ? Key.OTHERS
                : new Key(protocol, form.group(2).equals("::"), Integer.parseInt(form.group(3)));
        int more = form.group(4) == null ? 0 : Integer.parseInt(form.group(4)) - first.number();
        if (more < 0) {
            throw new IllegalArgumentException("the range in '" + entry + "' ends before it begins");
        }
        IntStream.rangeClosed(0, more).forEach(i -> add(entries, first.plus(i), address));
        return more + 1;
    }

    private static void add(Map<Key, Set<Subnet>> entries, Key key, Subnet address) {
        Set<Subnet> addresses = entries.computeIfAbsent(key, _ -> new TreeSet<>(ORDER));
        if (addresses.add(address) && addresses.size() > MOST_ADDRESSES) {
            throw new IllegalArgumentException(
                    "a port has more than " + MOST_ADDRESSES + " addresses; name their subnet");
        }
    }

    /** Consecutive ports with the same addresses become a range. */
    private static String label(Map<Key, Set<Subnet>> entries) {
        List<String> texts = new ArrayList<>();
        entries.forEach((key, addresses) -> {
            if (!addresses.equals(entries.get(key.plus(-1)))) {
                int more =
                        (int) IntStream.iterate(1, i -> addresses.equals(entries.get(key.plus(i))), i -> i + 1).count();
                addresses.forEach(address -> texts.add(text(address) + key.text(more)));
            }
        });
        return String.join(",", texts);
    }
}
