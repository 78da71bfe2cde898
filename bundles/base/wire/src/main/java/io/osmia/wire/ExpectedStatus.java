package io.osmia.wire;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;

/** For calls of which some failures are answers, such as UNIMPLEMENTED from SwarmKit. */
public final class ExpectedStatus {

    @FunctionalInterface
    public interface Call<T, E extends Exception> {
        T run() throws E;
    }

    private ExpectedStatus() {}

    /** The result of the call; empty if it fails with one of these codes. Other failures are thrown. */
    public static <T, E extends Exception> Optional<T> emptyOn(Call<T, E> call, Status.Code... expected) throws E {
        try {
            return Optional.of(call.run());
        } catch (StatusRuntimeException e) {
            if (List.of(expected).contains(e.getStatus().getCode())) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
