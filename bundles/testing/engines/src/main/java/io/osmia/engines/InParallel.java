package io.osmia.engines;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/** Runs a call in the background of a test. */
public final class InParallel {

    private InParallel() {}

    /** Runs the call on a thread of its own. */
    public static <T> CompletableFuture<T> call(Callable<T> call) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> {
            try {
                result.complete(call.call());
            } catch (Exception | Error e) { // the caller gets any exception from the future
                result.completeExceptionally(e);
            }
        });
        return result;
    }
}
