package io.osmia.plugins.internal;

import java.util.concurrent.CountDownLatch;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;

/** Bundle activators of misbehaving plugins. */
public final class Activators {

    private Activators() {}

    /** Never returns from {@code start}. */
    public static final class Blocking implements BundleActivator {
        @Override
        public void start(BundleContext context) {
            CountDownLatch never = new CountDownLatch(1);
            while (true) {
                try {
                    never.await();
                } catch (InterruptedException e) {
                    // ignores interrupts
                }
            }
        }

        @Override
        public void stop(BundleContext context) {}
    }

    /** Returns from {@code start} only when the latch in the system properties opens. */
    public static final class Slow implements BundleActivator {

        public static final String GATE = "osmia.test.gate";

        @Override
        public void start(BundleContext context) {
            pass();
        }

        @Override
        public void stop(BundleContext context) {}

        static void pass() {
            CountDownLatch gate = (CountDownLatch) System.getProperties().get(GATE);
            while (gate.getCount() > 0) {
                try {
                    gate.await();
                } catch (InterruptedException e) {
                    // ignores interrupts, like a busy plugin
                }
            }
        }
    }

    /** Returns from {@code stop} only when the latch in the system properties opens. */
    public static final class SlowStopping implements BundleActivator {
        @Override
        public void start(BundleContext context) {}

        @Override
        public void stop(BundleContext context) {
            Slow.pass();
        }
    }

    /** Starts normally, and never returns from {@code stop}. */
    public static final class NeverStopping implements BundleActivator {
        @Override
        public void start(BundleContext context) {}

        @Override
        public void stop(BundleContext context) {
            CountDownLatch never = new CountDownLatch(1);
            while (true) {
                try {
                    never.await();
                } catch (InterruptedException e) {
                    // ignores interrupts
                }
            }
        }
    }

    /** An activator that throws an unexpected error. */
    public static final class Throwing implements BundleActivator {
        @Override
        public void start(BundleContext context) {
            throw new AssertionError("broken");
        }

        @Override
        public void stop(BundleContext context) {}
    }
}
