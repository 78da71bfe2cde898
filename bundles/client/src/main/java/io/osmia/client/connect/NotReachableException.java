package io.osmia.client.connect;

/** No connection to a manager could be opened. The message names the address and says what to do. */
public final class NotReachableException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public NotReachableException(String message) {
        super(message);
    }
}
