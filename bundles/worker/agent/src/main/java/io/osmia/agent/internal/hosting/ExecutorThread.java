package io.osmia.agent.internal.hosting;

import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The thread on which an executor is called for one task. It is a platform thread, because a call that spins must not
 * block a carrier thread that all virtual threads share. The thread ends when it has no call for a moment, and the
 * next call gets a new one; thread locals that the executor left behind go with it.
 */
public final class ExecutorThread {

    /** Stack size in bytes. This is address space only: a waiting call touches a few pages of it. */
    private static final long STACK = 512 << 10;

    /** Long enough for the steps of a start to share a thread. */
    private static final Duration IDLE = Duration.ofMillis(200);

    private final ThreadPoolExecutor thread;

    public ExecutorThread(String name) {
        this(factory(name));
    }

    public ExecutorThread(ThreadFactory threads) {
        this(threads, IDLE);
    }

    /** @param idle the time without a call after which the thread ends */
    ExecutorThread(ThreadFactory threads, Duration idle) {
        thread = new ThreadPoolExecutor(1, 1, idle.toMillis(), TimeUnit.MILLISECONDS, new LinkedBlockingQueue<>(),
                threads);
        thread.allowCoreThreadTimeOut(true);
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
    public void run(ExecutorCall<?> call) {
        try {
            thread.execute(call);
        } catch (OutOfMemoryError e) {
            call.fail(new NoThreadException(e));
        }
    }

    /** Runs the call on a thread of its own. */
    public static void start(String name, ExecutorCall<?> call) {
        start(thread(name, call), call);
    }

    /**
     * Creates a thread that drops its reference to the call when it ends. Felix can keep a thread that lost a race for
     * loading a class, for as long as that bundle exists; the call would then keep a replaced executor in memory.
     */
    static Thread thread(String name, ExecutorCall<?> call) {
        return factory(name).newThread(new FutureTask<>(call, true));
    }

    /**
     * Starts the thread of the call. When the system cannot create another thread, the call fails with {@link
     * NoThreadException}.
     */
    public static void start(Thread thread, ExecutorCall<?> call) {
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
