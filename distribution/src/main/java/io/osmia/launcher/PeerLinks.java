package io.osmia.launcher;

import io.osmia.api.program.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The round trip and the loss to other machines, as the kernel has measured them on a node's connections. */
final class PeerLinks {

    private static final int MOST_LINES = 20;

    /** A socket in the output of ss: two queues, two addresses, the process, and a line of figures. */
    private static final Pattern SOCKET = Pattern.compile("(?m)^\\d+ +\\d+ +(\\S+):(\\d+) +(\\S+):\\d+(.*\\n\\s.*)");

    private record Link(String peer, double roundTripMillis, long sent, long resent) {

        /** The shortest round trip counts, since the averages include delayed acknowledgements. */
        Link plus(Link other) {
            return new Link(peer, Math.min(roundTripMillis, other.roundTripMillis), sent + other.sent,
                    resent + other.resent);
        }

        double loss() {
            return (double) resent / Math.max(1, sent);
        }

        String text() {
            return String.format(Locale.ROOT, "%s: round trip %.1f ms, %.1f %% of %d packets resent", peer,
                    roundTripMillis, 100 * loss(), sent);
        }
    }

    private PeerLinks() {}

    /**
     * One line for each machine, the worst first.
     *
     * @param ports those on which the node listens
     * @param managers the hosts that it dials
     */
    static List<String> of(long pid, List<Integer> ports, Set<InetAddress> managers) throws InterruptedException {
        try {
            String sockets = Program.of("ss", "-Htinp", "state", "established").run(Duration.ofSeconds(10)).output();
            return describe(sockets, pid, ports, managers);
        } catch (IOException e) {
            return List.of("not checked: it needs ss, of the package iproute2");
        }
    }

    static List<String> describe(String sockets, long pid, List<Integer> ports, Set<InetAddress> managers) {
        Map<String, Link> links = new TreeMap<>();
        for (MatchResult socket : SOCKET.matcher(sockets).results().toList()) {
            InetAddress address = address(socket.group(3));
            String figures = socket.group(4);
            boolean ofCluster = ports.contains(Integer.valueOf(socket.group(2))) || managers.contains(address);
            if (ofCluster && figures.contains("pid=" + pid + ",") && !address.equals(address(socket.group(1)))) {
                String peer = address.getHostAddress();
                links.merge(peer, new Link(peer, number(figures, "minrtt:"), (long) number(figures, "data_segs_out:"),
                        (long) number(figures, "retrans:\\d+/")), Link::plus);
            }
        }
        List<String> lines = links.values().stream()
                .sorted(Comparator.comparing(Link::loss).thenComparing(Link::roundTripMillis).reversed())
                .limit(MOST_LINES).map(Link::text).collect(Collectors.toCollection(ArrayList::new));
        if (links.size() > MOST_LINES) {
            lines.add("and " + (links.size() - MOST_LINES) + " better ones");
        }
        return lines.isEmpty() ? List.of("no connection to another machine") : lines;
    }

    private static InetAddress address(String host) {
        return InetAddress.ofLiteral(host.replaceAll("[\\[\\]]|%.*", ""));
    }

    /** The program leaves out figures that are 0. */
    private static double number(String figures, String label) {
        Matcher found = Pattern.compile("\\s" + label + "([\\d.]+)").matcher(figures);
        return found.find() ? Double.parseDouble(found.group(1)) : 0;
    }
}
