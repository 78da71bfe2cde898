package io.osmia.dispatcher.internal;

import io.osmia.model.NodeMachine;
import io.osmia.wire.swarmkit.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which of the machines with one node's certificate may have its session (rules 6.4.8 to 6.4.10). A new machine may be the
 * former one after a reboot or a move, so it is only a suspect until a later heartbeat proves that both run.
 */
final class NodeClaim {

    /** An agent opens a broken session again within this time. */
    private static final Duration RECONNECT = Duration.ofSeconds(3);

    /** A heartbeat that arrives sooner after a suspect may have been sent before the suspect started. */
    private static final Duration IN_FLIGHT = Duration.ofSeconds(1);

    /** Several times the longest pause between an agent's attempts. */
    private static final Duration GONE = Duration.ofMinutes(1);

    private static final int MOST_MACHINES = 16;

    /** Each with the time of its first attempt. */
    private final Map<NodeMachine, Instant> suspects = new LinkedHashMap<>();
    /** Each with the time of its last attempt. */
    private final Map<NodeMachine, Instant> clones = new LinkedHashMap<>();

    private NodeMachine holder;
    /** Until then the holder counts as running. */
    private Instant heldUntil;
    private boolean connected;

    /** Continues from what former leaders have stored. */
    NodeClaim(Node node, Instant heldUntil, Instant now) {
        this.holder = NodeMachine.of(node);
        this.heldUntil = heldUntil;
        NodeMachine.clones(node).forEach(clone -> clones.put(clone, now));
    }

    NodeMachine holder() {
        return holder;
    }

    List<NodeMachine> clones() {
        return List.copyOf(clones.keySet());
    }

    /**
     * Whether the machine may register; a refused one is noted.
     *
     * @param hadSession whether its process has had a session, which a waiting clone has not
     * @param successor whether the operator lets it replace the original
     */
    boolean admits(NodeMachine machine, boolean hadSession, boolean successor, Instant now) {
        if (machine.is(holder)) {
            return true;
        }
        Optional<NodeMachine> clone = knownClone(machine);
        if (clone.isEmpty() && hadSession && isApartFromHolder(machine) && clones.size() < MOST_MACHINES) {
            // The holder has taken the node from this process, so both have run, and the holder may have newer data.
            clone = Optional.of(machine);
        }
        if (clone.isPresent()) {
            clones.put(clone.get(), now);
            return successor && !now.isBefore(heldUntil);
        }
        if (!now.isBefore(heldUntil) || (!connected && (hadSession || machine.address().equals(holder.address())))) {
            return true;
        }
        if (suspects.size() + clones.size() < MOST_MACHINES) {
            suspects.putIfAbsent(machine, now);
        }
        return false;
    }

    /** Another instance at the same address is no proof: a restored cluster knows only the instance before the last reboot. */
    private boolean isApartFromHolder(NodeMachine machine) {
        return !machine.instance().isEmpty() && !holder.instance().isEmpty()
                && !machine.address().equals(holder.address());
    }

    /** A clone that has rebooted is known by its address, unless it shares that with the original. */
    private Optional<NodeMachine> knownClone(NodeMachine machine) {
        boolean elsewhere = !machine.address().equals(holder.address());
        return clones.keySet().stream()
                .filter(clone -> clone.is(machine) || (elsewhere && clone.address().equals(machine.address())))
                .findFirst();
    }

    /** The machine has opened or resumed the session. */
    void opened(NodeMachine machine, Instant until) {
        knownClone(machine).ifPresent(clones::remove);
        suspects.clear();
        holder = machine;
        heldUntil = until;
        connected = true;
    }

    /** Clones are forgotten only here: while the original is silent, the managers may be cut off from both. */
    void beat(Instant until, Instant now) {
        heldUntil = until;
        suspects.forEach((suspect, since) -> {
            if (now.isAfter(since.plus(IN_FLIGHT))) {
                clones.put(suspect, now);
            }
        });
        suspects.keySet().removeAll(clones.keySet());
        clones.values().removeIf(seen -> now.isAfter(seen.plus(GONE)));
    }

    /** The connection of the session was closed. */
    void closed(Instant now) {
        connected = false;
        if (heldUntil.isAfter(now.plus(RECONNECT))) {
            heldUntil = now.plus(RECONNECT);
        }
    }
}
