package io.osmia.client.connect;

/** No connection to a manager could be opened. The message names the address and says what to do. */
public final class NotReachableException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The cause, with which a program can name its own setting to the user. */
    public enum Reason {
        /** No node listens at the socket. */
        NO_NODE,
        /** The path of the socket is too long, or this user may not open it. */
        UNUSABLE_SOCKET,
        /** The address has no port. */
        NO_PORT,
        /** The address is malformed, or its host name is unknown. */
        UNKNOWN_HOST,
        /** A file of the certificate folder cannot be read. */
        NO_CERTIFICATE,
        OTHER
    }

    private final Reason reason;

    /** An exception with the reason {@link Reason#OTHER}. */
    public NotReachableException(String message) {
        this(Reason.OTHER, message);
    }

    NotReachableException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** {@return the cause} */
    public Reason reason() {
        return reason;
    }
}
