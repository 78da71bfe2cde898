package io.osmia.agent.internal.hosting;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;

/**
 * The thread on which an executor is called for one task. It is a platform thread, because a call that spins must not
 * block a carrier thread that all virtual threads share. The thread ends when the lane is closed and its last call has
 * returned; thread locals that the executor left behind go with it.
 */
public final class Lane {

    /** Stack size in bytes. This is address space only: a waiting call touches a few pages of it. */
    private static final long STACK = 512 << 10;

    private final ExecutorService thread;

    public Lane(String name) {
        this(factory(name));
    }

    public Lane(ThreadFactory threads) {
        thread = Executors.newSingleThreadExecutor(threads);
    }

    /** Makes the threads on which executors are called. */
    static ThreadFactory factory(String name) {
        return Thread.ofPlatform()
                .daemon()
                .name(name)
                .stackSize(STACK)
                .inheritInheritableThreadLocals(false)
                .factory();
    }

    /** Queues the call behind the earlier ones. */
    public void run(Call<?> call) {
        try {
            thread.execute(call);
        } catch (OutOfMemoryError e) {
            call.fail(new NoThreadException(e));
        }
    }

    /** Runs the call on a thread of its own. */
    public static void start(String name, Call<?> call) {
        start(thread(name, call), call);
    }

    /**
     * A thread that forgets its call. Felix can keep a thread that lost a race for loading a class, for as long as that
     * bundle exists; with the call it would keep an executor that was replaced.
     */
    static Thread thread(String name, Call<?> call) {
        return factory(name).newThread(new FutureTask<>(call, true));
    }

    /**
     * Starts the thread of the call. When the system cannot create another thread, the call fails with {@link
     * NoThreadException}.
     */
    public static void start(Thread thread, Call<?> call) {
        try {
            thread.start();
        } catch (OutOfMemoryError e) {
            call.fail(new NoThreadException(e));
        }
    }

    /** Accepts no more calls. */
    public void close() {
        thread.shutdown();
    }
}
