package io.osmia.wire;

/** The labels that concern networks. SwarmKit's messages have no fields for them. */
public final class NetworkLabels {

    /** Engine label: why the node has no networks. */
    public static final String OFF = "osmia.networks.off";

    /** Engine label: the public key with which other nodes encrypt packets for the node. */
    public static final String KEY = "osmia.networks.key";

    /** Engine label: why the node has no key. */
    public static final String KEY_OFF = "osmia.networks.key.off";

    /** Engine label: the UDP port of the node's WireGuard device. */
    public static final String TUNNEL_PORT = "osmia.networks.port";

    /**
     * Engine label: the subnets that the machine has routes to, and its name servers, separated by commas. Every node that
     * confirms changes of its networks has this label.
     */
    public static final String ROUTES = "osmia.networks.routes";

    /** Engine label: the machine's IPv4 addresses as ADDRESS:MTU, separated by commas. That of the default route is first. */
    public static final String INTERFACES = "osmia.networks.interfaces";

    /** Engine label: the firewall of the machine, a colon, and the ports that it admits for any client at all. */
    public static final String FIREWALL = "osmia.networks.firewall";

    /** Cluster label: the published ports that stay open whatever the firewalls of the machines say. */
    public static final String BYPASS = "osmia.firewall.bypass";

    /** Cluster label: the services of teams that may reach link-local addresses and the bridges of engines, separated by commas. */
    public static final String UNCONFINED = "osmia.teams.unconfined";

    /** Cluster label: {@code true} sends the packets of all networks through WireGuard. */
    public static final String WIREGUARD = "osmia.wireguard";

    /** Cluster label: the ranges from which networks get their subnets, separated by commas. */
    public static final String POOL = "osmia.default-addr-pool";

    /** Cluster label: the prefix length of those subnets. */
    public static final String POOL_MASK_LENGTH = "osmia.default-addr-pool-mask-length";

    private NetworkLabels() {}
}
