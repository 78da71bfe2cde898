package io.osmia.wire;

import io.grpc.Metadata;
import io.grpc.Status;
import io.osmia.wire.osmia.TrialResponse;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Why a call was refused, as data. Within a process it is the cause of the status; the listener sends it as the trailers
 * {@code osmia-code} and {@code osmia-object}.
 *
 * @param object the name or id of the object that the refusal is about; may be empty
 */
public record RefusalReason(RefusalCode code, String object) {

    public static final RefusalReason OTHER = RefusalCode.OTHER.about("");

    private static final Metadata.Key<String> CODE = Metadata.Key.of("osmia-code", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> OBJECT =
            Metadata.Key.of("osmia-object", Metadata.ASCII_STRING_MARSHALLER);

    private static final class ReasonException extends Exception {
        private static final long serialVersionUID = 1L;
        private final transient RefusalReason reason;

        ReasonException(RefusalReason reason) {
            super(reason.code.name(), null, false, false);
            this.reason = reason;
        }
    }

    /** The status with this reason. */
    public Status on(Status status) {
        return code == RefusalCode.OTHER ? status : status.withCause(new ReasonException(this));
    }

    public static RefusalReason of(Throwable failure) {
        return of(Status.fromThrowable(failure), Status.trailersFromThrowable(failure));
    }

    public static RefusalReason of(Status status, @Nullable Metadata trailers) {
        if (trailers != null && trailers.get(CODE) instanceof String name) {
            return named(name, Objects.requireNonNullElse(trailers.get(OBJECT), ""));
        }
        return of(status);
    }

    public static RefusalReason of(Status status) {
        if (status.getCause() instanceof ReasonException given) {
            return given.reason;
        }
        return status.getDescription() == null ? OTHER : KnownTexts.refusal(status.getDescription());
    }

    /** The reason for the refusal in a trial. */
    public static RefusalReason of(TrialResponse response) {
        return named(response.getRefusalCode(), "");
    }

    /** A later release may have more codes. */
    private static RefusalReason named(String name, String object) {
        return Stream.of(RefusalCode.values()).filter(code -> code.name().equals(name)).findFirst()
                .map(code -> code.about(object)).orElse(OTHER);
    }

    /** Leaves the trailers of a forwarded answer as the leader wrote them. */
    public void addTo(Metadata trailers) {
        if (code != RefusalCode.OTHER && !trailers.containsKey(CODE)) {
            trailers.put(CODE, code.name());
            if (object.matches("[!-~]{1,255}")) {
                trailers.put(OBJECT, object);
            }
        }
    }
}
