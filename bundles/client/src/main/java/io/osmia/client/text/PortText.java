package io.osmia.client.text;

import io.osmia.client.text.Pairs.Pair;
import io.osmia.model.Subnet;
import io.osmia.settings.PortAddresses;
import io.osmia.settings.PortAddresses.Binding;
import io.osmia.wire.PortNames;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.PortConfig.Protocol;
import io.osmia.wire.swarmkit.PortConfig.PublishMode;
import io.osmia.wire.swarmkit.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Parses and formats published ports. */
public final class PortText {

    private static final String FIELDS = "published=8080,target=80,protocol=tcp,mode=host";
    private static final String FORMS = "8080:80, 80, 53:53/udp or 127.0.0.1:8080:80, or as " + FIELDS;
    private static final String NAMED_FORMS = "web:80, web:80/tcp or web:80:8080";
    private static final int HIGHEST = 65_535;

    /** A first part without a dot or a bracket is no address. */
    private static final Pattern WITH_ADDRESS = Pattern.compile("(\\[.*]|[^:.]*\\.[^:]*):(?::([^:]*)|([^:]+:[^:]*))");

    private PortText() {}

    /** Consecutive ports. */
    private record Range(int first, int last) {

        static final Range ANY = new Range(0, 0);

        static Range parse(int least, String word, String text) {
            String[] ends = word.indexOf('-') > 0 ? word.split("-", 2) : new String[] {word};
            int first = number(ends.length == 1 ? least : 1, ends[0], text);
            return new Range(first, number(first, ends[ends.length - 1], text));
        }

        @Override
        public String toString() {
            return first == last ? Integer.toString(first) : first + "-" + last;
        }
    }

    /**
     * {@code 8080:80}, {@code 80}, {@code 53:53/udp} or {@code 8000-8009:9000-9009}; or the same and more in fields, such as {@code
     * target=80,mode=host}. A range gives a port for each number. An address or a subnet stands in front, as in {@code
     * 127.0.0.1:8080:80} and {@code 10.0.0.0/24::80}, or in the field {@code address}.
     */
    public static Stream<Binding> parse(String text) {
        if (text.contains("=")) {
            return fields(text);
        }
        Matcher form = WITH_ADDRESS.matcher(text);
        if (!form.matches()) {
            return numbers(text).map(port -> new Binding(port, List.of()));
        }
        List<Subnet> address = List.of(PortAddresses.address(form.group(1)));
        return numbers(form.group(form.group(2) == null ? 3 : 2)).map(port -> new Binding(port, address));
    }

    private static Stream<PortConfig> numbers(String text) {
        String[] ports = withoutProtocol(text).split(":", -1);
        if (ports.length > 2) {
            throw malformed(text, FORMS);
        }
        return each(
                PortConfig.newBuilder().setProtocol(protocolOf(text)),
                ports.length == 1 ? Range.ANY : Range.parse(0, ports[0], text),
                Range.parse(1, ports[ports.length - 1], text),
                text);
    }

    /** Expands the ranges into single ports. Several published ports may lead to one target. */
    private static Stream<PortConfig> each(PortConfig.Builder port, Range published, Range target, String text) {
        int publishedMore = published.last() - published.first();
        int targetMore = target.last() - target.first();
        if (!published.equals(Range.ANY) && targetMore > 0 && publishedMore != targetMore) {
            throw new IllegalArgumentException(
                    "malformed port '" + text + "': " + published + " and " + target
                            + " are ranges of different lengths");
        }
        return IntStream.rangeClosed(0, Math.max(publishedMore, targetMore)).mapToObj(i -> port
                .setPublishedPort(Math.min(published.first() + i, published.last()))
                .setTargetPort(Math.min(target.first() + i, target.last()))
                .build());
    }

    private static Stream<Binding> fields(String text) {
        List<Subnet> addresses = new ArrayList<>();
        PortConfig.Builder port = PortConfig.newBuilder();
        Range published = Range.ANY;
        Range target = Range.ANY;
        for (String field : text.split(",", -1)) {
            if (field.equals(PortNames.PRESERVE_SOURCE)) {
                port.setName(field);
                continue;
            }
            Pair pair = Pairs.parse(field, "part of port", FIELDS);
            switch (pair.key()) {
                case "target" -> target = Range.parse(1, pair.value(), text);
                case "published" -> published = Range.parse(0, pair.value(), text);
                case "address" -> addresses.add(PortAddresses.address(pair.value()));
                case "protocol" -> port.setProtocol(protocol(pair.value(), text));
                case "mode" -> port.setPublishMode(mode(pair.value(), text));
                default -> throw malformed(text, FIELDS);
            }
        }
        if (target.equals(Range.ANY)) {
            throw new IllegalArgumentException(
                    "malformed port '" + text + "': add target=PORT, the port on which the tasks listen");
        }
        if (port.getName().equals(PortNames.PRESERVE_SOURCE) && port.getPublishMode() == PublishMode.HOST) {
            throw new IllegalArgumentException(
                    "malformed port '" + text + "': in mode host tasks see the address of the"
                            + " client anyway, leave " + PortNames.PRESERVE_SOURCE + " out");
        }
        List<Subnet> shared = List.copyOf(addresses);
        return each(port, published, target, text).map(one -> new Binding(one, shared));
    }

    /** Parses the form of {@code swarmctl}, {@code name:target} or {@code name:target:published}, which publishes in host mode. */
    public static PortConfig named(String text) {
        String[] parts = text.split(":", -1);
        if (parts.length < 2 || parts.length > 3 || parts[0].isEmpty()) {
            throw malformed(text, NAMED_FORMS);
        }
        String published = parts.length == 2 ? "0" : parts[2];
        if (published.contains("/") && protocolOf(published) != protocolOf(parts[1])) {
            throw new IllegalArgumentException("malformed port '" + text + "': protocol mismatch");
        }
        return PortConfig.newBuilder()
                .setName(parts[0])
                .setTargetPort(number(1, withoutProtocol(parts[1]), text))
                .setPublishedPort(number(0, withoutProtocol(published), text))
                .setProtocol(protocolOf(parts[1]))
                .setPublishMode(PublishMode.HOST)
                .build();
    }

    private static String withoutProtocol(String text) {
        int slash = text.indexOf('/');
        return slash < 0 ? text : text.substring(0, slash);
    }

    private static Protocol protocolOf(String text) {
        int slash = text.indexOf('/');
        return slash < 0 ? Protocol.TCP : protocol(text.substring(slash + 1), text);
    }

    private static Protocol protocol(String word, String text) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "tcp" -> Protocol.TCP;
            case "udp" -> Protocol.UDP;
            case "sctp" -> Protocol.SCTP;
            default -> throw new IllegalArgumentException(
                    "malformed port '" + text + "': the protocol is tcp, udp or sctp, not '" + word + "'");
        };
    }

    private static PublishMode mode(String word, String text) {
        return switch (word) {
            case "ingress" -> PublishMode.INGRESS;
            case "host" -> PublishMode.HOST;
            default -> throw new IllegalArgumentException(
                    "malformed port '" + text + "': the mode is ingress or host, not '" + word + "'");
        };
    }

    private static int number(int least, String word, String text) {
        int number = word.matches("[0-9]{1,5}") ? Integer.parseInt(word) : -1;
        if (number < least || number > HIGHEST) {
            throw new IllegalArgumentException(
                    "malformed port '" + text + "': '" + word + "' is not a number from " + least + " to " + HIGHEST);
        }
        return number;
    }

    private static IllegalArgumentException malformed(String text, String forms) {
        return new IllegalArgumentException("malformed port '" + text + "', write it as " + forms);
    }

    /** The allocated ports of the service; the ports of its spec until they are allocated. */
    public static List<Binding> of(Service service) {
        if (service.getEndpoint().getSpec().equals(service.getSpec().getEndpoint())) {
            return PortAddresses.allocated(service);
        }
        PortAddresses addresses = PortAddresses.in(service.getSpec().getAnnotations());
        return service.getSpec().getEndpoint().getPortsList().stream()
                .map(port -> new Binding(port, addresses.of(port))).toList();
    }

    /**
     * Groups consecutive ports into ranges, and returns the text and the first port of each range: {@code *:8080->80/tcp} in
     * ingress mode, {@code 8080->80/tcp} in host mode, {@code *:8000-8009->9000-9009/tcp} for several ports. A range with
     * addresses appears once for each.
     */
    public static List<Map.Entry<String, PortConfig>> shown(List<Binding> ports) {
        List<Map.Entry<String, PortConfig>> shown = new ArrayList<>();
        int start = 0;
        for (int i = 1; i <= ports.size(); i++) {
            PortConfig last = ports.get(i - 1).port();
            PortConfig following = last.toBuilder()
                    .setPublishedPort(last.getPublishedPort() == 0 ? 0 : last.getPublishedPort() + 1)
                    .setTargetPort(last.getTargetPort() + 1)
                    .build();
            if (i == ports.size() || !ports.get(i).equals(new Binding(following, ports.get(start).addresses()))) {
                PortConfig first = ports.get(start).port();
                prefixes(ports.get(start)).forEach(prefix -> shown.add(Map.entry(prefix + text(first, last), first)));
                start = i;
            }
        }
        return shown;
    }

    private static Stream<String> prefixes(Binding one) {
        return one.addresses().isEmpty() ? Stream.of(one.port().getPublishMode() == PublishMode.INGRESS ? "*:" : "")
                : one.addresses().stream().map(address -> PortAddresses.text(address) + ":");
    }

    private static String text(PortConfig first, PortConfig last) {
        return (first.getPublishedPort() == 0 ? "?" : new Range(first.getPublishedPort(), last.getPublishedPort()))
                + "->" + new Range(first.getTargetPort(), last.getTargetPort())
                + "/" + first.getProtocol().name().toLowerCase(Locale.ROOT);
    }
}
