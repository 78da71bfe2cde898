package io.osmia.listener.forwarding;

import io.grpc.ManagedChannel;
import io.osmia.roles.Channels;
import io.osmia.roles.Credentials;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The connection to the leader. When the leader changes, calls in progress on the old connection get a short time to
 * finish, because the old leader may only have stepped down. After that the connection is closed, because the old
 * leader may hang. When this manager's certificate changes, new calls get a new connection, since the leader would refuse
 * them on the old one as soon as its certificate has ended; calls in progress go on.
 */
final class LeaderChannel implements AutoCloseable {

    private static final long LAST_WORDS_SECONDS = 1;
    private static final long LONGEST_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private @Nullable ManagedChannel channel; // guarded by this
    private String address = ""; // guarded by this
    /** Connections with calls in progress from before a change of the certificate; guarded by this. */
    private final List<ManagedChannel> outdated = new ArrayList<>();

    private boolean closed; // guarded by this
    private long backoffEndedAt = System.nanoTime(); // guarded by this

    /** Null after {@link #close}, for calls that were still waiting for a leader. */
    synchronized @Nullable ManagedChannel to(String leader, Channels channels) {
        ManagedChannel open = channel;
        if (closed || (open != null && leader.equals(address))) {
            return open;
        }
        retire();
        open = channels.openWatched(leader, Credentials.MANAGER_NAME);
        channel = open;
        address = leader;
        return open;
    }

    /** After a long outage gRPC would wait up to two minutes before it connects again. */
    synchronized void shortenBackoff() {
        long now = System.nanoTime();
        if (channel != null && now - backoffEndedAt >= LONGEST_BACKOFF_NANOS) {
            backoffEndedAt = now;
            channel.resetConnectBackoff();
        }
    }

    /** Closes the connection unless it leads to this leader. */
    synchronized void leads(String leader) {
        if (!leader.equals(address)) {
            retire();
        }
    }

    /** Makes new calls use a new connection, after this manager's certificate has changed. */
    synchronized void renew() {
        outdated.removeIf(ManagedChannel::isTerminated);
        putAside();
    }

    private void putAside() {
        ManagedChannel former = channel;
        channel = null;
        address = "";
        if (former != null) {
            former.shutdown();
            outdated.add(former);
        }
    }

    private void retire() {
        putAside();
        for (ManagedChannel former : outdated) {
            Thread.ofVirtual().name("forwarding-last-words").start(() -> cut(former));
        }
        outdated.clear();
    }

    private static void cut(ManagedChannel former) {
        try {
            if (!former.awaitTermination(LAST_WORDS_SECONDS, TimeUnit.SECONDS)) {
                former.shutdownNow();
            }
        } catch (InterruptedException e) {
            former.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        putAside();
        outdated.forEach(ManagedChannel::shutdownNow);
        outdated.clear();
    }
}
