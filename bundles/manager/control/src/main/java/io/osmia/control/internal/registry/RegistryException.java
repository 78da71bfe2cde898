package io.osmia.control.internal.registry;

/** A registry cannot be reached, or refuses a request. The message is for people and has no credentials. */
public final class RegistryException extends Exception {

    private static final long serialVersionUID = 1L;

    private final boolean denied;

    RegistryException(String message) {
        this(message, false);
    }

    RegistryException(String message, boolean denied) {
        super(message);
        this.denied = denied;
    }

    /** Whether the registry answered, and asks for other credentials. */
    public boolean denied() {
        return denied;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
