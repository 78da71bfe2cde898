package io.osmia.network.internal.probes;

import io.osmia.network.internal.facts.KnownNetwork;
import io.osmia.network.internal.overlay.OverlaySwitches;
import io.osmia.network.internal.overlay.Tunnel;
import io.osmia.wire.osmia.NetworkPeer;
import io.osmia.wire.osmia.SilentPath;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Tells the leader which nodes have been silent during a whole pause between two reports (rule 5.11). Not thread-safe. */
public final class PathReports {

    private final Consumer<List<SilentPath>> leader;
    private Set<SilentPath> silent = Set.of();
    /** The paths without an answer since the pause began. */
    private final Set<SilentPath> lasting = new HashSet<>();
    private boolean reported;

    /** @param leader must not block */
    public PathReports(Consumer<List<SilentPath>> leader) {
        this.leader = leader;
    }

    /** Random, since all nodes notice a dead machine at the same moment. */
    public static Duration pause() {
        return Duration.ofMillis(ThreadLocalRandom.current().nextLong(5_000, 15_000));
    }

    public void observe(List<KnownNetwork> networks) {
        boolean begins = !isNeeded();
        silent = networks.stream().flatMap(network -> network.unreached().stream().map(peer -> path(network, peer)))
                .collect(Collectors.toSet());
        if (begins) {
            lasting.addAll(silent);
        }
        lasting.retainAll(silent);
    }

    private static SilentPath path(KnownNetwork network, NetworkPeer peer) {
        return SilentPath.newBuilder().setNodeId(peer.getNodeId()).setEncrypted(network.encrypted())
                .setPort(network.encrypted() ? Tunnel.portOrDefault(peer.getTunnelPort()) : OverlaySwitches.PORT)
                .setBehindNat(peer.getBehindNat())
                .build();
    }

    /** Whether {@link #send} has to follow after a pause. */
    public boolean isNeeded() {
        return reported || !silent.isEmpty();
    }

    public void send() {
        if (reported || !lasting.isEmpty()) {
            leader.accept(List.copyOf(lasting));
        }
        reported = !lasting.isEmpty();
        lasting.addAll(silent);
    }
}
