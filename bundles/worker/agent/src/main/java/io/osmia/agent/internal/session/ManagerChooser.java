package io.osmia.agent.internal.session;

import io.osmia.roles.Remotes;
import io.osmia.roles.Remotes.Remote;
import io.osmia.wire.swarmkit.Peer;
import io.osmia.wire.swarmkit.SessionMessage;
import io.osmia.wire.swarmkit.WeightedPeer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the manager for the next session: the one on this node, as long as there is one; any other known manager if
 * there is none, or after a session with it has failed (rules 6.11.1, 6.11.12). Used only by the thread of the
 * sessions, except for {@link #own} and {@link #alternatives}.
 */
final class ManagerChooser {

    private final String nodeId;
    private final Remotes remotes;
    private volatile @Nullable Remote own;
    private @Nullable Remote failed;
    private boolean joinTargetIsNext = true;

    ManagerChooser(String nodeId, Remotes remotes) {
        this.nodeId = nodeId;
        this.remotes = remotes;
    }

    /**
     * Sets the address of this node's own manager. Thread-safe.
     *
     * @param selfAddress address at which this node reaches it, which may differ from the advertised one; null while
     *     there is none
     */
    void own(@Nullable String selfAddress) {
        own = selfAddress == null ? null : new Remote(nodeId, selfAddress);
    }

    /** Whether the manager's address is still usable: false for this node's own manager once it has stopped. */
    boolean serves(Remote remote) {
        return !remote.nodeId().equals(nodeId) || remote.equals(own);
    }

    /** The managers that deserve a spare connection; none while this node has its own. */
    List<Remote> alternatives(Remote present) {
        return own != null ? List.of()
                : remotes.all().stream()
                        .filter(remote -> !remote.address().equals(present.address())
                                && !remote.nodeId().equals(nodeId))
                        .toList();
    }

    /** The manager to try next; empty when none is known. */
    Optional<Remote> next() {
        Remote here = own;
        if (here != null && !here.equals(failed)) {
            return Optional.of(here);
        }
        Optional<Remote> joinTarget = joinTargetIsNext ? joinTarget() : Optional.empty();
        joinTargetIsNext = joinTarget.isEmpty();
        return joinTarget.or(() -> remotes.select(Set.of(nodeId))).or(() -> Optional.ofNullable(here));
    }

    /**
     * The manager of {@code --join-addr}. It is tried first, so that the user learns if it belongs to another cluster
     * (rule 6.11.13). Later it gets every second attempt, since no advertised address may be reachable from here.
     */
    private Optional<Remote> joinTarget() {
        return remotes.all().stream()
                .filter(remote -> remote.nodeId().isEmpty())
                .findFirst();
    }

    /**
     * Lowers the weight of a manager whose session has ended: whatever the reason, another manager may work better. A
     * manager that was removed from the list is not added again.
     */
    void ended(Remote remote) {
        failed = remote;
        if (remotes.all().contains(remote)) {
            remotes.observe(remote, -Remotes.SERVED);
        }
    }

    /**
     * Takes over the list of managers from a session message (rule 6.11.8).
     *
     * @param through the manager of the session; if it advertises another address, this one stays as the join target
     */
    void heard(SessionMessage message, Remote through) {
        Set<Remote> listed = new LinkedHashSet<>();
        for (WeightedPeer manager : message.getManagersList()) {
            Peer peer = manager.getPeer();
            if (!peer.getAddr().isEmpty()) {
                Remote remote = new Remote(peer.getNodeId(), peer.getAddr());
                listed.add(remote);
                remotes.observe(remote, manager.getWeight());
            }
        }
        if (listed.isEmpty()) {
            return;
        }
        if (advertisesAnotherAddress(through, listed)) {
            Remote working = new Remote("", through.address());
            remotes.observe(working, 0);
            listed.add(working);
        }
        remotes.retain(listed);
    }

    private boolean advertisesAnotherAddress(Remote manager, Set<Remote> listed) {
        String id = manager.nodeId();
        return !id.equals(nodeId) && listed.stream().noneMatch(one -> one.address().equals(manager.address()))
                && (id.isEmpty() || listed.stream().anyMatch(one -> one.nodeId().equals(id)));
    }
}
