package io.osmia.store.machine;

import io.osmia.store.StoreException;
import io.osmia.store.StoreException.Reason;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** Waits for the result of {@code Store.submit}. */
public final class Answers {

    private Answers() {}

    /**
     * Waits until the transaction is committed.
     *
     * @throws StoreException its refusal; OUTCOME_UNKNOWN when this thread is interrupted
     */
    public static <R> R await(CompletableFuture<R> answer) {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw rethrown(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException(
                    Reason.OUTCOME_UNKNOWN, Reason.OUTCOME_UNKNOWN.text() + " (interrupted while waiting)");
        }
    }

    private static RuntimeException rethrown(@Nullable Throwable why) {
        return switch (why) {
            case RuntimeException e -> e;
            case Error e -> throw e;
            case null, default -> new IllegalStateException("a transaction failed", why);
        };
    }
}
