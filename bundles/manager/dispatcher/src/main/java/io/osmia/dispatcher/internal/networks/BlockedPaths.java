package io.osmia.dispatcher.internal.networks;

import io.osmia.api.notification.Problem;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.SilentPath;
import io.osmia.wire.swarmkit.Node;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the pairs of nodes that keep reporting each other as silent (rule 5.11). A ping needs both directions, so both ends of a
 * blocked path report it, whereas a dead machine reports nothing. It counts rounds and not time, so a pause of the leader changes
 * nothing. Thread-safe.
 */
final class BlockedPaths {

    /** Problem: two nodes are up, but overlay network traffic between them is blocked. */
    private static final String NETWORK_PATH_BLOCKED = "network-path-blocked";

    static final Duration ROUND = Duration.ofSeconds(5);
    /** Rounds from the first report of a path to the one that counts. A machine that was cut off may deliver old ones at once. */
    private static final int LASTING = 2;
    /** Rounds after which a report expires, and in which all nodes have reported to a new leader. */
    private static final int EXPIRY = 12;
    private static final int MOST_PATHS = 100;
    private static final int MOST_NAMES = 5;

    private record Peer(String nodeId, boolean encrypted) {}

    private record Silence(SilentPath path, long since) {}

    private record Report(long round, Map<Peer, Silence> silent) {}

    /** {@code out} describes the node {@code to}, and {@code back} the node {@code from}. */
    private record Blocked(Node from, Node to, SilentPath out, SilentPath back) {

        String ports() {
            return out.getPort() == back.getPort() ? "port " + out.getPort()
                    : "ports " + back.getPort() + " and " + out.getPort();
        }

        /** With NAT at one end only, that end opens the path itself, unless a firewall is in the way. */
        boolean needsForwarding() {
            return out.getEncrypted() && out.getBehindNat() && back.getBehindNat();
        }
    }

    /** By the id of the reporting node. */
    private final Map<String, Report> reports = new HashMap<>();
    private long round;
    private boolean informed;

    synchronized void report(View view, String nodeId, List<SilentPath> paths) {
        Map<Peer, Silence> former = reports.get(nodeId) instanceof Report last ? last.silent() : Map.of();
        Map<Peer, Silence> silent = new HashMap<>();
        paths.stream().filter(path -> view.get(Table.NODES, path.getNodeId()) != null)
                .sorted(Comparator.comparing(SilentPath::getNodeId)).limit(MOST_PATHS).forEach(path -> {
                    Peer peer = new Peer(path.getNodeId(), path.getEncrypted());
                    silent.put(peer, new Silence(path,
                            former.get(peer) instanceof Silence known ? known.since() : round));
                });
        reports.put(nodeId, new Report(round, silent));
    }

    /** @param cutOff ids of the nodes that tasks of networks should avoid. All others reach each other */
    record Verdict(List<Problem> problems, Set<String> cutOff) {}

    /** Empty while the verdict of the former leader should stand. */
    synchronized Optional<Verdict> nextRound(View view) {
        round++;
        reports.entrySet().removeIf(report -> round - report.getValue().round() > EXPIRY
                || NetworkFacts.isDown(view.get(Table.NODES, report.getKey())));
        Map<String, List<Blocked>> byNode = new TreeMap<>();
        reports.forEach((id, report) -> byNode.put(id,
                report.silent().keySet().stream().flatMap(peer -> blocked(view, id, peer).stream()).toList()));
        // A path is listed once, at the end that has more of them: one machine's firewall is one problem.
        Comparator<Node> suspicion =
                Comparator.comparingInt((Node node) -> -byNode.getOrDefault(node.getId(), List.of()).size())
                        .thenComparing(node -> Times.of(node.getMeta().getCreatedAt()), Comparator.reverseOrder())
                        .thenComparing(BlockedPaths::name).thenComparing(Node::getId);
        List<Problem> problems = byNode.values().stream()
                .map(paths -> paths.stream().filter(path -> suspicion.compare(path.from(), path.to()) < 0).toList())
                .filter(paths -> !paths.isEmpty()).map(BlockedPaths::problem).toList();
        informed |= round >= EXPIRY || !problems.isEmpty();
        return informed ? Optional.of(new Verdict(problems, cutOff(byNode.values(), suspicion))) : Optional.empty();
    }

    /** The least suspect nodes are kept first, so a firewall between all nodes leaves one of them. */
    private static Set<String> cutOff(Collection<List<Blocked>> byNode, Comparator<Node> suspicion) {
        Set<String> kept = new HashSet<>();
        Set<String> cutOff = new HashSet<>();
        for (List<Blocked> paths : byNode.stream().filter(some -> !some.isEmpty())
                .sorted(Comparator.comparing(some -> some.getFirst().from(), suspicion.reversed())).toList()) {
            boolean missesKeptNode = paths.stream().anyMatch(path -> kept.contains(path.to().getId()));
            (missesKeptNode ? cutOff : kept).add(paths.getFirst().from().getId());
        }
        return cutOff;
    }

    private Optional<Blocked> blocked(View view, String nodeId, Peer peer) {
        if (lasting(nodeId, peer) instanceof Silence out
                && lasting(peer.nodeId(), new Peer(nodeId, peer.encrypted())) instanceof Silence back
                && view.get(Table.NODES, nodeId) instanceof Node from
                && view.get(Table.NODES, peer.nodeId()) instanceof Node to
                && !(peer.encrypted() && (lacksWireGuard(from) || lacksWireGuard(to)))) {
            return Optional.of(new Blocked(from, to, out.path(), back.path()));
        }
        return Optional.empty();
    }

    /** That has a problem of its own, and no firewall is to blame. */
    private static boolean lacksWireGuard(Node node) {
        return node.getDescription().getEngine().containsLabels(NetworkLabels.KEY_OFF);
    }

    private @Nullable Silence lasting(String nodeId, Peer peer) {
        return reports.get(nodeId) instanceof Report report && report.silent().get(peer) instanceof Silence silence
                && report.round() - silence.since() >= LASTING ? silence : null;
    }

    private static Problem problem(List<Blocked> paths) {
        Node node = paths.getFirst().from();
        String others = paths.stream().map(path -> name(path.to()) + " (UDP " + path.ports() + ")").sorted()
                .limit(MOST_NAMES).collect(Collectors.joining(", "));
        return Problem.critical(NETWORK_PATH_BLOCKED, "node", node.getId(), name(node),
                "Overlay network traffic is blocked between " + name(node) + " and " + others
                        + (paths.size() > MOST_NAMES ? ", and others." : "."))
                .next(advice(paths), "osmia node doctor");
    }

    private static String advice(List<Blocked> paths) {
        Blocked first = paths.getFirst();
        return paths.stream().allMatch(Blocked::needsForwarding)
                ? "These nodes are behind NAT. Forward UDP port " + first.back().getPort() + " to " + name(first.from())
                        + " on its router, and open it in firewalls."
                : "Open the port in both directions, on the machines and in firewalls between them.";
    }

    private static String name(Node node) {
        return node.getDescription().getHostname();
    }
}
