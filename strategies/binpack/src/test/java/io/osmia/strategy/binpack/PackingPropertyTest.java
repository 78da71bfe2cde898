package io.osmia.strategy.binpack;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.ResourceAmounts;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.tck.FakeCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** The scheduler examines only the best nodes for a group. That must not use many more nodes than a full search. */
class PackingPropertyTest {

    private static final long CPU = 1_000_000_000;
    private static final long GIB = 1L << 30;
    private static final int NODES = 200;

    /** A node in the reference algorithm. */
    private static final class Bin {

        private final long cpus;
        private final long memory;
        private long freeCpus;
        private long freeMemory;

        Bin(long cpus, long memory) {
            this.cpus = cpus;
            this.memory = memory;
            freeCpus = cpus;
            freeMemory = memory;
        }

        boolean used() {
            return freeCpus < cpus || freeMemory < memory;
        }

        boolean fits(ResourceAmounts reservation) {
            return reservation.nanoCpus() <= freeCpus && reservation.memoryBytes() <= freeMemory;
        }

        /** The resources that would be left after the reservation, as shares of the node's capacity. */
        double leftover(ResourceAmounts reservation) {
            return (double) (freeCpus - reservation.nanoCpus()) / cpus
                    + (double) (freeMemory - reservation.memoryBytes()) / memory;
        }

        void add(ResourceAmounts reservation) {
            freeCpus -= reservation.nanoCpus();
            freeMemory -= reservation.memoryBytes();
        }
    }

    @Property(tries = 50)
    void needsAtMostFivePercentMoreNodesThanASearchOfAllNodesForEachTask(@ForAll long seed) {
        Random random = new Random(seed);
        FakeCluster cluster = new FakeCluster(new BinpackStrategy());
        List<Bin> bins = new ArrayList<>();
        for (int number = 0; number < NODES; number++) {
            int cpus = 8 << random.nextInt(3);
            long memory = cpus * (2L << random.nextInt(3)) * GIB;
            cluster.node("n%03d".formatted(number), cpus, memory);
            bins.add(new Bin(cpus * CPU, memory));
        }
        Set<String> used = new TreeSet<>();
        int placed = 0;
        int expected = 0;
        for (int service = 0; service < 60; service++) {
            ResourceAmounts reservation = new ResourceAmounts(
                    (1 + random.nextInt(20)) * CPU / 5, (1 + random.nextInt(32)) * GIB / 4, Map.of(), Map.of());
            int size = 1 + random.nextInt(30);
            Map<String, Integer> nodes =
                    cluster.place(new TaskGroup("s" + service, "", Map.of(), size, reservation));
            used.addAll(nodes.keySet());
            placed += nodes.values().stream().mapToInt(Integer::intValue).sum();
            expected += search(bins, size, reservation);
        }
        long reference = bins.stream().filter(Bin::used).count();
        assertThat(placed).as("placed tasks").isEqualTo(expected);
        assertThat((double) used.size()).as("nodes in use").isLessThanOrEqualTo(reference * 1.05);
    }

    /** Gives each task to the node in use that it fills best, and to the largest empty one if it fits nowhere. */
    private static int search(List<Bin> bins, int size, ResourceAmounts reservation) {
        for (int task = 0; task < size; task++) {
            Bin best = null;
            for (Bin bin : bins) {
                if (bin.fits(reservation) && (best == null || better(bin, best, reservation))) {
                    best = bin;
                }
            }
            if (best == null) {
                return task;
            }
            best.add(reservation);
        }
        return size;
    }

    private static boolean better(Bin one, Bin other, ResourceAmounts reservation) {
        if (one.used() != other.used()) {
            return one.used();
        }
        return one.used()
                ? one.leftover(reservation) < other.leftover(reservation)
                : Math.min(one.cpus / CPU, one.memory / GIB) > Math.min(other.cpus / CPU, other.memory / GIB);
    }
}
