package io.osmia.control.internal.rules;

import io.osmia.control.Refusal;
import io.osmia.model.Subnet;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.ClusterSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The ranges from which networks get their subnets, as labels of the cluster give them (rule 5.6.3). SwarmKit's fields for them
 * are outside the spec, where no request can change them.
 *
 * @param pools empty for the default
 * @param maskLength prefix length of a subnet; empty for the default
 */
public record AddressPools(List<String> pools, String maskLength) {

    private static final int DEFAULT_BITS = 24;
    private static final int FEWEST_BITS = 8;

    public static AddressPools of(ClusterSpec spec) {
        String pools = spec.getAnnotations().getLabelsOrDefault(NetworkLabels.POOL, "");
        return new AddressPools(
                pools.isBlank() ? List.of() : Stream.of(pools.split(",", -1)).map(String::strip).toList(),
                spec.getAnnotations().getLabelsOrDefault(NetworkLabels.POOL_MASK_LENGTH, "").strip());
    }

    Optional<Refusal> check() {
        return Refusal.first(
                () -> Refusal.when(
                        !maskLength.isEmpty()
                                && (!maskLength.matches("[0-9]{1,2}") || bits() < FEWEST_BITS
                                        || bits() > NetworkRules.MOST_BITS),
                        "default address pool: mask length '" + maskLength + "' is not a number from " + FEWEST_BITS
                                + " to "
                                + NetworkRules.MOST_BITS),
                () -> pools.stream().flatMap(pool -> check(pool).stream()).findFirst());
    }

    private Optional<Refusal> check(String pool) {
        String before = "default address pool: ";
        Optional<Subnet> subnet = Subnet.parse(pool);
        return Refusal.first(
                () -> Refusal.when(subnet.isEmpty(), before + "'" + pool + "' is not a subnet such as 172.20.0.0/14"),
                () -> NetworkRules.reserved(subnet.orElseThrow(), before),
                () -> Refusal.when(subnet.orElseThrow().bits() > bits(),
                        before + pool + " is smaller than one subnet of /"
                                + bits() + "; choose a larger pool or a greater mask length"));
    }

    public int bits() {
        return maskLength.isEmpty() ? DEFAULT_BITS : Integer.parseInt(maskLength);
    }

    /** Writes checked values to the fields that the allocator and SwarmKit's clients read. */
    public void writeTo(Cluster.Builder cluster) {
        cluster.clearDefaultAddressPool()
                .addAllDefaultAddressPool(pools)
                .setSubnetSize(pools.isEmpty() && maskLength.isEmpty() ? 0 : bits());
    }
}
