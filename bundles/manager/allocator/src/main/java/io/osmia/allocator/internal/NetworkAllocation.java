package io.osmia.allocator.internal;

import io.osmia.model.Subnet;
import io.osmia.store.By;
import io.osmia.store.NetworkUse;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Driver;
import io.osmia.wire.swarmkit.IPAMConfig;
import io.osmia.wire.swarmkit.IPAMOptions;
import io.osmia.wire.swarmkit.Network;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads and allocates the subnet, gateway and VXLAN id of a network (rules 5.6.3, 5.6.4 and 5.6.8). */
final class NetworkAllocation {

    private static final String OVERLAY = "overlay";
    private static final String IPAM = "default";

    /** Default address pools, tried in this order; a LAN or VPN can cover all of the first. */
    private static final List<Subnet> POOLS =
            Stream.of("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16").flatMap(pool -> Subnet.parse(pool).stream())
                    .toList();

    private static final int BITS = 24;

    /**
     * Prefix length of the ingress network, which holds an address for each node and for each task with a published
     * port.
     */
    private static final int INGRESS_BITS = 16;

    /** Prefix bits that limit the ingress network to a quarter of a small pool. */
    private static final int QUARTER = 2;

    private NetworkAllocation() {}

    private static IPAMConfig config(IPAMOptions ipam) {
        return ipam.getConfigsCount() == 0 ? IPAMConfig.getDefaultInstance() : ipam.getConfigs(0);
    }

    /** The subnet of the network; empty while it is not allocated. */
    static Optional<Subnet> subnet(Network network) {
        return Subnet.parse(config(network.getIpam()).getSubnet());
    }

    /** The range from which the network's addresses are chosen. */
    static Subnet range(Network allocated) {
        IPAMConfig config = config(allocated.getIpam());
        return Subnet.parse(config.getRange()).or(() -> Subnet.parse(config.getSubnet())).orElseThrow();
    }

    static long gateway(Network allocated) {
        return Subnet.address(config(allocated.getIpam()).getGateway()).orElseThrow();
    }

    static Optional<Integer> vni(Network allocated) {
        String text = allocated.getDriverState().getOptionsOrDefault(NetworkUse.VNI, "");
        return text.isEmpty() ? Optional.empty() : Optional.of(Integer.valueOf(text));
    }

    /** The network with its requested subnet or a free one, its gateway and its VXLAN id. */
    static Allocation<Network> give(View view, Network network, AllocationIndex index) {
        IPAMConfig requested = config(network.getSpec().getIpam());
        Subnets taken = index.subnets();
        Optional<Subnet> subnet = requested.getSubnet().isEmpty()
                ? free(view, network, index.subnetsAndRoutes())
                : Subnet.parse(requested.getSubnet());
        if (subnet.isEmpty()) {
            return new Allocation.Waits<>(
                    "no subnet is free outside the routes of the nodes; remove a network that"
                            + " is not needed, or choose other addresses with 'osmia cluster update --default-addr-pool'");
        }
        Optional<Subnet> obstacle = taken.overlapping(subnet.get());
        if (obstacle.isPresent()) {
            return new Allocation.Waits<>("its subnet " + subnet.get() + " overlaps " + obstacle.get()
                    + ", which another network or the machines use; create it again with another subnet");
        }
        String gateway = requested.getGateway().isEmpty()
                ? Subnet.text(subnet.get().firstHost())
                : Subnet.text(Subnet.address(requested.getGateway()).orElseThrow());
        IPAMOptions.Builder ipam = IPAMOptions.newBuilder()
                .setDriver(Driver.newBuilder().setName(IPAM))
                .addConfigs(requested.toBuilder()
                        .setFamily(IPAMConfig.AddressFamily.IPV4)
                        .setSubnet(subnet.get().toString())
                        .setGateway(gateway));
        Driver.Builder driver = Driver.newBuilder()
                .setName(OVERLAY)
                .putAllOptions(network.getSpec().getDriverConfig().getOptionsMap())
                .putOptions(NetworkUse.VNI, Integer.toString(index.nextVni(network.getId())));
        return new Allocation.Given<>(network.toBuilder().setIpam(ipam).setDriverState(driver).build());
    }

    private static Optional<Subnet> free(View view, Network network, Subnets taken) {
        List<Subnet> pools = new ArrayList<>();
        int bits = BITS;
        for (Cluster cluster : view.find(Table.CLUSTERS, By.ALL)) {
            cluster.getDefaultAddressPoolList().forEach(pool -> Subnet.parse(pool).ifPresent(pools::add));
            bits = cluster.getSubnetSize() == 0 ? bits : cluster.getSubnetSize();
        }
        for (Subnet pool : pools.isEmpty() ? POOLS : pools) {
            int size = NetworkUse.isIngress(network) ? Math.min(bits, Math.max(INGRESS_BITS, pool.bits() + QUARTER))
                    : bits;
            Optional<Subnet> free = taken.free(pool, Math.max(size, pool.bits()));
            if (free.isPresent()) {
                return free;
            }
        }
        return Optional.empty();
    }
}
