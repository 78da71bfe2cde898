package io.osmia.itests.harness;

import java.util.Collection;

/** Closes the resources of a test; a failure of one does not prevent the others from being closed. */
public final class Closing {

    private Closing() {}

    /** Closes all resources in this order. Throws in the end if any of them failed, with all failures. */
    public static void all(Collection<? extends AutoCloseable> open) {
        AssertionError failure = new AssertionError("not everything could be closed");
        open.forEach(one -> after(failure, one));
        if (failure.getSuppressed().length > 0) {
            throw failure;
        }
    }

    /** Closes all resources as {@link #all} does, and empties the collection for another start. */
    public static void drain(Collection<? extends AutoCloseable> open) {
        try {
            all(open);
        } finally {
            open.clear();
        }
    }

    /** Closes a resource after a failure, which remains the main exception. */
    public static void after(Throwable failure, AutoCloseable open) {
        try {
            open.close();
        } catch (Exception | Error e) {
            failure.addSuppressed(e);
        }
    }
}
