package io.osmia.control;

import io.grpc.Status;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.RefusalReason;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The status with which a call is refused.
 *
 * @param code gRPC status code
 * @param text message, in the wording of the rules
 */
public record Refusal(Status.Code code, String text, RefusalReason reason) {

    /** A mandatory argument is missing (rule 1.3.1). */
    public static final Refusal INVALID_ARGUMENT = invalid("invalid argument");

    public Refusal(Status.Code code, String text) {
        this(code, text, RefusalReason.OTHER);
    }

    public Refusal because(RefusalCode why, String object) {
        return new Refusal(code, text, why.about(object));
    }

    public static Refusal invalid(String text) {
        return new Refusal(Status.Code.INVALID_ARGUMENT, text);
    }

    /** Rule 1.3.2. */
    public static Refusal notFound(String kind, String id) {
        return new Refusal(Status.Code.NOT_FOUND, kind + " " + id + " not found");
    }

    public static Refusal precondition(String text) {
        return new Refusal(Status.Code.FAILED_PRECONDITION, text);
    }

    public static Refusal exists(String text) {
        return new Refusal(Status.Code.ALREADY_EXISTS, text);
    }

    public static Refusal denied(String text) {
        return new Refusal(Status.Code.PERMISSION_DENIED, text);
    }

    public static Refusal unimplemented(String text) {
        return new Refusal(Status.Code.UNIMPLEMENTED, text);
    }

    /** The refusal of a feature that is not implemented. */
    public static Refusal notYet(String what) {
        return unimplemented(what + " is not supported yet");
    }

    /** An INVALID_ARGUMENT with this text if the condition holds. */
    public static Optional<Refusal> when(boolean condition, String text) {
        return condition ? Optional.of(invalid(text)) : Optional.empty();
    }

    /** Returns the first refusal; later checks are not run. */
    @SafeVarargs
    public static Optional<Refusal> first(Supplier<Optional<Refusal>>... checks) {
        for (Supplier<Optional<Refusal>> check : checks) {
            Optional<Refusal> refusal = check.get();
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        return Optional.empty();
    }

    /** Throws the refusal, if present. That ends the call and rolls its transaction back. */
    public static void raise(Optional<Refusal> refusal) {
        if (refusal.isPresent()) {
            throw new RefusedException(refusal.get());
        }
    }

    /** The refusal as a gRPC status. */
    public Status status() {
        return reason.on(code.toStatus().withDescription(text));
    }

    /** For {@code throw refusal.exception()}. */
    public RefusedException exception() {
        return new RefusedException(this);
    }
}
