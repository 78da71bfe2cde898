package io.osmia.raft.internal.ratis;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * The threads in which one instance of Ratis leads, follows and stands for election. Closing Ratis does not wait for
 * them, although an election thread may still write to the folder.
 */
final class RatisThreads {

    /**
     * Name suffix of the leader's thread. It only checks once per election timeout whether to end, and writes no file,
     * so it may be interrupted.
     */
    private static final String LEADS = "-LeaderStateImpl";

    private final ThreadGroup group = new ThreadGroup("raft");
    private final String prefix;

    /** @param member name of the member; the names of its threads begin with it */
    RatisThreads(String member) {
        this.prefix = member + "@";
    }

    /** The thread group for Ratis. Threads of shared pools may also be started in it, and never end. */
    ThreadGroup group() {
        return group;
    }

    /** Waits until the threads have ended. Call it after closing Ratis. */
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
