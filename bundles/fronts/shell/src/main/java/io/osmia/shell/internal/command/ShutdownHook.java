package io.osmia.shell.internal.command;

/** A shutdown hook that is registered until it is closed. */
public final class ShutdownHook implements AutoCloseable {

    private final Thread hook;

    private ShutdownHook(Thread hook) {
        this.hook = hook;
    }

    public static ShutdownHook run(Runnable work) {
        Thread hook = Thread.ofPlatform().name("osmia-exit").unstarted(work);
        Runtime.getRuntime().addShutdownHook(hook);
        return new ShutdownHook(hook);
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // the process is ending, and the hook already runs
        }
    }
}
