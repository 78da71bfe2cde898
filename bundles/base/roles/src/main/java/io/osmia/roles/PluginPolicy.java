package io.osmia.roles;

/** The cluster's requirements for plugins. Registered on managers only, since workers do not know them. */
public interface PluginPolicy {

    /**
     * Whether plugins must have a signature that their node trusts (cluster label {@code osmia.plugins.signed=true}).
     */
    boolean signed();
}
