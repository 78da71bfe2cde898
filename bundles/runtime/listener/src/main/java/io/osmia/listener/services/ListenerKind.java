package io.osmia.listener.services;

/** The two listeners: local and remote. */
public enum ListenerKind {
    LOCAL,
    REMOTE;

    /**
     * Property of a gRPC service component that selects the listeners: {@code both} (also when absent), {@code local}
     * or {@code remote}.
     */
    static final String PROPERTY = "osmia.listener";

    /** Whether this listener offers a service with this value of the property. */
    public boolean offers(Object property) {
        return switch (property.toString()) {
            case "both" -> true;
            case "local" -> this == LOCAL;
            case "remote" -> this == REMOTE;
            default -> throw new IllegalArgumentException(
                    PROPERTY + " must be both, local or remote, not " + property);
        };
    }
}
