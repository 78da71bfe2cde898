package io.osmia.wire;

/** Names of published ports that act as options, because SwarmKit's message has no fields for them. */
public final class PortNames {

    /** The tasks see the address of the client, also behind a port that every node publishes. */
    public static final String PRESERVE_SOURCE = "preserve-source";

    private PortNames() {}
}
