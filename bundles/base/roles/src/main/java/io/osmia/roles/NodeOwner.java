package io.osmia.roles;

/**
 * Registered as a service by the program that has started the framework for this node, before any bundle starts. Absent when the
 * node runs in a framework with other purposes. The methods must not block.
 */
public interface NodeOwner {

    /** The agent has its first session, and a manager accepts commands. */
    void ready();

    /** The first scan of the plugin folders is complete. */
    void pluginsLoaded();

    /**
     * The node cannot work, and the owner has to stop the framework.
     *
     * @param reason one line for the operator: the problem, the address or file, and what to do
     */
    void failed(String reason);

    /** Whether the node has failed or was told to stop; the framework may still be starting. */
    boolean isStopping();
}
