package io.osmia.raft.internal.lifecycle;

import io.osmia.raft.RaftConfig;
import io.osmia.raft.internal.apply.ReplicatedMachine;
import io.osmia.raft.internal.disk.ReachedFile;
import io.osmia.raft.internal.ratis.RaftPort;
import io.osmia.raft.internal.ratis.RatisServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.protocol.RaftPeer;
import org.jspecify.annotations.Nullable;

/**
 * The successive instances of Ratis on the raft folder, each with a number. The lifecycle thread opens and detaches
 * them; all other methods are thread-safe.
 */
final class RatisInstances {

    private final RaftConfig config;
    private final AtomicInteger newest = new AtomicInteger();

    /** The running instance; null while there is none. Written under the lock. */
    private volatile @Nullable RatisServer current;

    /* Guarded by this. */
    private @Nullable RatisServer former;
    private boolean ended;

    /* Once the lifecycle thread runs, only it accesses this field. */
    private @Nullable ReplicatedMachine applying;

    RatisInstances(RaftConfig config) {
        this.config = config;
    }

    /** Returns the number of the next instance. From now on events of all former ones are ignored. */
    int next() {
        return newest.incrementAndGet();
    }

    int newest() {
        return newest.get();
    }

    boolean isNewest(int number) {
        return number == newest.get();
    }

    @Nullable
    RatisServer current() {
        return current;
    }

    /** The members in the newest configuration of the log; none while it is not open. */
    List<RaftPeer> members() {
        RatisServer now = current;
        try {
            return now == null ? List.of() : now.members().peers();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Index of the newest entry that is on this member's disk; {@link ReachedFile#NOTHING} when that is not known. */
    long flushedIndex() {
        RatisServer now = current;
        try {
            return now == null ? ReachedFile.NOTHING : now.flushedIndex();
        } catch (IOException e) {
            return ReachedFile.NOTHING;
        }
    }

    /** Drops the log up to an entry, in whole segments. */
    void purge(long index) {
        RatisServer now = current;
        if (now != null) {
            now.purge(index);
        }
    }

    /**
     * Opens Ratis; leaves nothing open when that fails.
     *
     * @throws IOException also after {@link #end}, or when that is called meanwhile
     */
    RatisServer open(
            RaftPort.@Nullable Transport transport, ReplicatedMachine machine, RatisServer.Owner owner)
            throws IOException {
        applying = machine;
        try {
            requireGoingOn();
            return taken(RatisServer.start(config, transport, machine, owner));
        } catch (IOException | RuntimeException e) {
            machine.detach();
            throw e;
        }
    }

    private RatisServer taken(RatisServer opened) throws IOException {
        try {
            take(opened);
            return opened;
        } catch (IOException e) {
            opened.close(atMost());
            throw e;
        }
    }

    private synchronized void take(RatisServer opened) throws IOException {
        requireGoingOn();
        current = opened;
    }

    private synchronized void requireGoingOn() throws IOException {
        if (ended) {
            throw new IOException("this manager stops");
        }
    }

    /** Ignores further events of the current instance, and keeps it from changing the store. */
    void detach() {
        newest.incrementAndGet();
        if (applying != null) {
            applying.detach();
        }
    }

    /** Closes the current instance, if there is one. */
    void close() {
        RatisServer closing;
        synchronized (this) {
            closing = current;
            current = null;
            former = closing == null ? former : closing;
        }
        if (closing != null) {
            closing.close(atMost());
        }
    }

    private Duration atMost() {
        return config.limits().closeTimeout();
    }

    /** Whether the former instance is completely closed, and no longer uses the folder. */
    synchronized boolean folderIsFree() {
        return former == null || former.closed();
    }

    /** Prevents further instances; {@link #open} closes one that is just starting. */
    synchronized void end() {
        ended = true;
    }

    synchronized boolean ended() {
        return ended;
    }
}
