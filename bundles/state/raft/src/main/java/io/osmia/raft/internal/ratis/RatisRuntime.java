package io.osmia.raft.internal.ratis;

import io.osmia.raft.internal.transport.NoTransport;
import io.osmia.raft.internal.transport.TlsTransport;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.ReflectionUtils;

/** Reverts the process-wide settings that Ratis makes, and gives it the class loader that it needs. */
final class RatisRuntime {

    /** Ratis sets this system property when its transport is first used; its netty has read it when the call returns. */
    private static final String NETTY_CACHE = "org.apache.ratis.thirdparty.io.netty.allocator.useCacheForAllThreads";

    private static boolean prepared; // guarded by the class

    private RatisRuntime() {}

    /** Only once, and under a lock: a second node of the process would otherwise restore Ratis's handler. */
    private static synchronized void prepare() {
        if (!prepared) {
            restoreProcessSettings();
            showTransports();
            reportNothing();
            prepared = true;
        }
    }

    /**
     * Ratis ends the process when its port is taken or a thread dies, and takes over the handler for uncaught exceptions. In
     * a framework with other bundles it may do neither.
     */
    private static void restoreProcessSettings() {
        Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
        ExitUtils.disableSystemExit();
        ExitUtils.setTerminateOnUncaughtException(false);
        Thread.setDefaultUncaughtExceptionHandler(handler);
    }

    /**
     * Ratis loads a transport by its name, through a class loader that does not see this bundle. But it first looks into a
     * cache of classes that were loaded before, so this loads them through the right loader.
     */
    private static void showTransports() {
        try {
            for (Class<?> transport : List.of(NoTransport.class, TlsTransport.class)) {
                ReflectionUtils.getClassByName(transport.getName(), transport.getClassLoader());
            }
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e); // a class's own loader always finds it
        }
    }

    /** Without any reporter Ratis starts JMX for its metrics, which costs a start of the node time and has no reader. */
    private static void reportNothing() {
        MetricRegistries.global().addReporterRegistration(registry -> {}, registry -> {});
    }

    /**
     * Runs a call to Ratis with Ratis's own class loader as that of the thread. Ratis finds its classes by name through the
     * context class loader of whichever thread comes first, and keeps that loader for good.
     */
    static <T> T run(Callable<T> action) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        boolean wasSet = System.getProperty(NETTY_CACHE) != null;
        thread.setContextClassLoader(RaftServer.class.getClassLoader());
        try {
            prepare();
            return action.call();
        } finally {
            thread.setContextClassLoader(before);
            if (!wasSet) {
                System.clearProperty(NETTY_CACHE);
            }
        }
    }
}
