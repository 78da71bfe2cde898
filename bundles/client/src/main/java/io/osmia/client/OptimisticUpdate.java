package io.osmia.client;

import io.grpc.StatusRuntimeException;
import io.osmia.wire.RefusalCode;
import java.util.function.Supplier;

/** Repeats a read, change and write of an object when another client has written the object in between. */
public final class OptimisticUpdate {

    private static final int ATTEMPTS = 5;

    private OptimisticUpdate() {}

    /** @param attempt reads the object, changes it and writes it; runs up to five times */
    public static <T> T of(Supplier<T> attempt) {
        for (int i = 1; i < ATTEMPTS; i++) {
            try {
                return attempt.get();
            } catch (StatusRuntimeException e) {
                if (!isStale(e)) {
                    throw e;
                }
            }
        }
        return attempt.get();
    }

    static boolean isStale(StatusRuntimeException refusal) {
        return RefusalCode.STALE_VERSION.is(refusal);
    }
}
