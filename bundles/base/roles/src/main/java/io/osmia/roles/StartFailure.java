package io.osmia.roles;

/**
 * Registered as a service by a component that the node needs and that could not start. The node prints the message and
 * stops.
 */
public interface StartFailure {

    /** One line for the operator: the problem, the address or file, and what to do. */
    String message();
}
