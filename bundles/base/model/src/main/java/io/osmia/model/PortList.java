package io.osmia.model;

import io.osmia.wire.swarmkit.PortConfig;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A set of ports, written as {@code 80/tcp,8000-8009/udp}. Not thread-safe. */
public final class PortList {

    private static final int HIGHEST = 65_535;
    private static final Pattern ENTRY = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?/(tcp|udp|sctp)");

    private final SortedMap<String, BitSet> byProtocol = new TreeMap<>();

    /** Leaves out the entries that are not valid. */
    public static PortList parse(String text) {
        PortList ports = new PortList();
        for (String entry : text.split(",", -1)) {
            Matcher range = ENTRY.matcher(entry.strip());
            if (range.matches()) {
                ports.add(range.group(3), Integer.parseInt(range.group(1)),
                        Integer.parseInt(range.group(range.group(2) == null ? 1 : 2)));
            }
        }
        return ports;
    }

    public static boolean isValid(String text) {
        return text.isBlank() || Stream.of(text.split(",", -1)).noneMatch(entry -> parse(entry).isEmpty());
    }

    /** @param protocol in lower case */
    public PortList add(String protocol, int first, int last) {
        if (first <= last && last > 0 && last <= HIGHEST) {
            of(protocol).set(Math.max(1, first), last + 1);
        }
        return this;
    }

    /** Adds the published port, if it has a number. */
    public PortList add(PortConfig port) {
        return add(protocol(port), port.getPublishedPort(), port.getPublishedPort());
    }

    public PortList addAll(PortList other) {
        other.byProtocol.forEach((protocol, ports) -> of(protocol).or(ports));
        return this;
    }

    public PortList removeAll(PortList other) {
        other.byProtocol.forEach((protocol, ports) -> of(protocol).andNot(ports));
        return this;
    }

    public boolean contains(String protocol, int port) {
        return port > 0 && of(protocol).get(port);
    }

    public boolean contains(PortConfig port) {
        return contains(protocol(port), port.getPublishedPort());
    }

    public boolean isEmpty() {
        return byProtocol.values().stream().allMatch(BitSet::isEmpty);
    }

    /** Such as {@code 80/tcp} and {@code 8000-8009/udp}. */
    public List<String> ranges() {
        List<String> ranges = new ArrayList<>();
        byProtocol.forEach((protocol, ports) -> {
            int first = ports.nextSetBit(0);
            while (first >= 0) {
                int last = ports.nextClearBit(first) - 1;
                ranges.add(first + (first == last ? "" : "-" + last) + "/" + protocol);
                first = ports.nextSetBit(last + 1);
            }
        });
        return ranges;
    }

    private BitSet of(String protocol) {
        return byProtocol.computeIfAbsent(protocol, _ -> new BitSet());
    }

    private static String protocol(PortConfig port) {
        return port.getProtocol().name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return String.join(",", ranges());
    }
}
