package io.osmia.http;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import java.util.Optional;

/** Asks the listener whether the user of a channel may call the API at all. */
public final class ApiAccess {

    private ApiAccess() {}

    /** The reason why every call is refused, such as a certificate that is revoked or has expired. */
    public static Optional<String> refusal(Channel api) {
        try {
            var _ = HealthGrpc.newBlockingStub(api).check(HealthCheckRequest.getDefaultInstance());
            return Optional.empty();
        } catch (StatusRuntimeException e) {
            return Optional.of(e.getStatus()).filter(status -> status.getCode() == Status.Code.PERMISSION_DENIED)
                    .map(status -> String.valueOf(status.getDescription()));
        }
    }
}
