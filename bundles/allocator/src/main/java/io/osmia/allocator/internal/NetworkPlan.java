package io.osmia.allocator.internal;

import io.osmia.store.By;
import io.osmia.store.NetworkUse;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.Subnet;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Driver;
import io.osmia.wire.swarmkit.IPAMConfig;
import io.osmia.wire.swarmkit.IPAMOptions;
import io.osmia.wire.swarmkit.Network;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The subnet, gateway and VXLAN number of a network (rules 5.6.3, 5.6.4 and 5.6.8), as they stand in its object. */
final class NetworkPlan {

    private static final String OVERLAY = "overlay";
    private static final String IPAM = "default";

    /** Tried in this order unless the cluster has pools; a LAN or VPN can cover all of the first. */
    private static final List<Subnet> POOLS =
            Stream.of("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16").flatMap(pool -> Subnet.parse(pool).stream())
                    .toList();

    private static final int BITS = 24;

    /** The network of published ports holds an address for each node and for each task with such a port. */
    private static final int INGRESS_BITS = 16;

    /** The most that the network of published ports takes of a small pool: a quarter. */
    private static final int QUARTER = 2;

    private NetworkPlan() {}

    private static IPAMConfig config(IPAMOptions ipam) {
        return ipam.getConfigsCount() == 0 ? IPAMConfig.getDefaultInstance() : ipam.getConfigs(0);
    }

    /** Empty while the network is not allocated. */
    static Optional<Subnet> subnet(Network network) {
        return Subnet.parse(config(network.getIpam()).getSubnet());
    }

    /** The range from which its addresses come. */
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

    /** The network with what it asks for, or with what is free. */
    static Outcome<Network> give(View view, Network network, Ledger ledger) {
        IPAMConfig wish = config(network.getSpec().getIpam());
        Subnets taken = ledger.subnets();
        Optional<Subnet> subnet = wish.getSubnet().isEmpty()
                ? free(view, network, ledger.subnetsAndRoutes())
                : Subnet.parse(wish.getSubnet());
        if (subnet.isEmpty()) {
            return new Outcome.Waits<>(
                    "no subnet is free for it that the routes of the nodes leave; remove a network that"
                            + " is not needed, or choose other addresses with 'osmia cluster update --default-addr-pool'");
        }
        Optional<Subnet> obstacle = taken.overlapping(subnet.get());
        if (obstacle.isPresent()) {
            return new Outcome.Waits<>("its subnet " + subnet.get() + " overlaps " + obstacle.get()
                    + ", which another network or the machines use; make it anew with another subnet");
        }
        String gateway = wish.getGateway().isEmpty()
                ? Subnet.text(subnet.get().firstHost())
                : Subnet.text(Subnet.address(wish.getGateway()).orElseThrow());
        IPAMOptions.Builder ipam = IPAMOptions.newBuilder()
                .setDriver(Driver.newBuilder().setName(IPAM))
                .addConfigs(wish.toBuilder()
                        .setFamily(IPAMConfig.AddressFamily.IPV4)
                        .setSubnet(subnet.get().toString())
                        .setGateway(gateway));
        Driver.Builder driver = Driver.newBuilder()
                .setName(OVERLAY)
                .putAllOptions(network.getSpec().getDriverConfig().getOptionsMap())
                .putOptions(NetworkUse.VNI, Integer.toString(ledger.nextVni(network.getId())));
        return new Outcome.Given<>(network.toBuilder().setIpam(ipam).setDriverState(driver).build());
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
