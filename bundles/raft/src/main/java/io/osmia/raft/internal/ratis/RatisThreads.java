package io.osmia.raft.internal.ratis;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * The threads in which one opening of Ratis leads, follows and stands for election. When Ratis is closed, it tells them to
 * end and does not wait for that: one that stands for election may still write to the folder.
 */
final class RatisThreads {

    /** Looks only once in an election timeout whether it still leads. It writes no file. */
    private static final String LEADS = "-LeaderStateImpl";

    private final ThreadGroup group = new ThreadGroup("raft");
    private final String prefix;

    /** @param member name of the member; the names of its threads begin with it */
    RatisThreads(String member) {
        this.prefix = member + "@";
    }

    /** The group for Ratis to start its threads in. Threads of pools that others use, too, may get in here and never end. */
    ThreadGroup group() {
        return group;
    }

    /** Returns when they have ended, after Ratis was closed. */
    void join() throws InterruptedException {
        for (List<Thread> left = left(); !left.isEmpty(); left = left()) {
            left.stream().filter(thread -> thread.getName().endsWith(LEADS)).forEach(Thread::interrupt);
            for (Thread thread : left) {
                thread.join();
            }
        }
    }

    private List<Thread> left() {
        // Threads that do not fit into the array are found the next time.
        Thread[] threads = new Thread[group.activeCount() + 1];
        group.enumerate(threads);
        return Arrays.stream(threads)
                .filter(Objects::nonNull)
                .filter(thread -> thread.getName().startsWith(prefix))
                .toList();
    }
}
