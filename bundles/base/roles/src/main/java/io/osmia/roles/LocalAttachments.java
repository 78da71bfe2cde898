package io.osmia.roles;

/**
 * Connects running containers of this machine to attachable networks, in the name of this node. A worker has no other
 * way to do so. Both methods block, and throw the leader's refusals as {@code StatusRuntimeException}.
 */
public interface LocalAttachments {

    /**
     * Returns the container's address in the network.
     *
     * @param network its name or id
     * @param container its name or id, as its engine takes it
     * @param address empty for a free one
     */
    String connect(String network, String container, String address);

    /** Returns whether the container was in the network. */
    boolean disconnect(String network, String container);
}
