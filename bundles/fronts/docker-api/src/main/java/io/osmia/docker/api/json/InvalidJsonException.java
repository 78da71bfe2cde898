package io.osmia.docker.api.json;

/** A request has JSON that cannot be parsed or converted; the message is for the client. */
public final class InvalidJsonException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    InvalidJsonException(String message) {
        super(message, null, false, false);
    }

    static InvalidJsonException expected(String key, String what) {
        return new InvalidJsonException("invalid JSON: " + key + " must be " + what);
    }
}
