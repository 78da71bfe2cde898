package io.osmia.network.internal.kernel;

/**
 * A veth pair between the switch of a network and another namespace.
 *
 * @param name of the end in the switch
 * @param peer name of the end in {@code namespace}, which has the address
 * @param bits length of the subnet's prefix
 */
public record SwitchPort(int vni, String name, String namespace, String peer, String address, int bits, int mtu) {}
