package io.osmia.agent.internal.session;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.osmia.roles.Channels;
import io.osmia.roles.Credentials;
import io.osmia.roles.Remotes.Remote;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Idle connections to managers other than that of the session (rule 6.11.15). Without them, all workers would need a TLS handshake
 * at the same moment after the loss of a leader. Thread-safe.
 */
public final class SpareConnections implements AutoCloseable {

    /** One of them may lead to the leader that is lost. */
    private static final int COUNT = 2;

    public record Spare(Remote remote, ManagedChannel channel) {

        boolean isConnected() {
            return channel.getState(false) == ConnectivityState.READY;
        }
    }

    private final Channels channels;

    // both guarded by this
    private final List<Spare> spares = new ArrayList<>();
    private boolean closed;

    public SpareConnections(Channels channels) {
        this.channels = channels;
    }

    /** Replaces the connections that are broken or do not lead to one of these managers. May wait for a name server. */
    public void renew(List<Remote> managers) {
        missing(managers)
                .forEach(remote -> add(new Spare(remote, channels.open(remote.address(), Credentials.MANAGER_NAME))));
    }

    private synchronized List<Remote> missing(List<Remote> managers) {
        closeIf(spare -> !spare.isConnected() || !managers.contains(spare.remote()));
        List<Remote> others = new ArrayList<>(managers);
        spares.forEach(spare -> others.remove(spare.remote()));
        Collections.shuffle(others);
        return others.subList(0, Math.clamp(COUNT - spares.size(), 0, others.size()));
    }

    private synchronized void add(Spare spare) {
        spares.add(spare);
        closeIf(_ -> closed);
        spare.channel().getState(true);
    }

    /** The caller shuts the channel down. */
    public synchronized Optional<Spare> take() {
        closeIf(spare -> !spare.isConnected());
        return spares.isEmpty() ? Optional.empty() : Optional.of(spares.removeFirst());
    }

    public synchronized void keepOne() {
        closeIf(spare -> !spare.equals(spares.getFirst()));
    }

    synchronized void clear() {
        closeIf(_ -> true);
    }

    private void closeIf(Predicate<Spare> unwanted) {
        spares.stream().filter(unwanted).forEach(spare -> spare.channel().shutdownNow());
        spares.removeIf(spare -> spare.channel().isShutdown());
    }

    @Override
    public synchronized void close() {
        closed = true;
        clear();
    }
}
