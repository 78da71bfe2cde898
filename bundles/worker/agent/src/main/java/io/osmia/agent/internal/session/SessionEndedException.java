package io.osmia.agent.internal.session;

import io.grpc.Status;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.RefusalReason;
import java.io.Serial;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateExpiredException;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The session is over; a new one has to be opened. */
final class SessionEndedException extends Exception {

    @Serial
    private static final long serialVersionUID = 1L;

    private final String why;
    private final boolean removed;
    private final boolean timedOut;

    SessionEndedException(String why) {
        super(why);
        this.why = why;
        this.removed = false;
        this.timedOut = false;
    }

    /**
     * @param what the call that failed
     */
    SessionEndedException(String what, Status status) {
        super(what + ": " + text(status), status.getCause());
        String distrust = distrust();
        this.why = what + ": " + (distrust == null ? text(status) : distrust);
        this.removed = saysRemoved(status);
        this.timedOut = status.getCode() == Status.Code.DEADLINE_EXCEEDED;
    }

    private static String text(Status status) {
        return status.getDescription() == null
                ? status.getCode().toString()
                : status.getCode() + " " + status.getDescription();
    }

    private static boolean saysRemoved(Status status) {
        RefusalCode code = RefusalReason.of(status).code();
        return switch (status.getCode()) {
            case PERMISSION_DENIED -> code == RefusalCode.CALLER_REMOVED;
            case UNKNOWN -> code == RefusalCode.NODE_UNKNOWN;
            default -> false;
        };
    }

    /** Whether a call got no answer. */
    boolean timedOut() {
        return timedOut;
    }

    String why() {
        return why;
    }

    /** Whether the manager said that this node is no longer part of the cluster (rule 7.14.5). */
    boolean removed() {
        return removed;
    }

    /**
     * Why the manager's certificate was not accepted; null when the session ended for another reason (rule 6.11.13).
     */
    @Nullable
    String distrust() {
        if (Stream.iterate(getCause(), Objects::nonNull, Throwable::getCause)
                .anyMatch(CertificateExpiredException.class::isInstance)) {
            return null; // a manager of this cluster, which renews its certificate once there is a leader
        }
        for (Throwable cause = getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof GeneralSecurityException) {
                return cause.getMessage() == null ? cause.toString() : cause.getMessage();
            }
        }
        return null;
    }
}
