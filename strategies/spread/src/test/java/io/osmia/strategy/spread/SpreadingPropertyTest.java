package io.osmia.strategy.spread;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.ResourceAmounts;
import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.tck.FakeCluster;
import java.util.Comparator;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** The scheduler sorts the nodes once for a group. The result must equal that of a new search for each task. */
class SpreadingPropertyTest {

    private static final long GIB = 1L << 30;
    private static final int NODES = 50;
    private static final int SERVICES = 40;

    /** Rule 4.4.1, without failures. */
    private static final Comparator<Candidate> RANK = Comparator.comparingInt(Candidate::serviceTasks)
            .thenComparingInt(Candidate::activeTasks)
            .thenComparing(candidate -> candidate.node().id());

    @Property(tries = 20)
    void eachTaskGetsTheNodeThatALookAtAllNodesFinds(@ForAll long seed) {
        Random random = new Random(seed);
        FakeCluster cluster = new FakeCluster(new SpreadStrategy());
        FakeCluster reference = new FakeCluster(new SpreadStrategy());
        for (int number = 0; number < NODES; number++) {
            String id = "n%02d".formatted(number);
            long memory = (1 + random.nextInt(64)) * GIB;
            cluster.node(id, 8, memory);
            reference.node(id, 8, memory);
        }
        for (int service = 0; service < SERVICES; service++) {
            ResourceAmounts reservation =
                    new ResourceAmounts(0, random.nextInt(4) * GIB, Map.of(), Map.of());
            int size = 1 + random.nextInt(3 * NODES);
            assertThat(cluster.place(group(service, size, reservation)))
                    .isEqualTo(search(reference, group(service, 1, reservation), size));
        }
    }

    private static TaskGroup group(int service, int size, ResourceAmounts reservation) {
        return new TaskGroup("s" + service, "", Map.of(), size, reservation);
    }

    /** Places one task after the other, each on the best of all nodes. */
    private static Map<String, Integer> search(FakeCluster reference, TaskGroup single, int size) {
        Map<String, Integer> placed = new TreeMap<>();
        for (int task = 0; task < size; task++) {
            String best = reference.candidates(single.serviceId()).stream()
                    .filter(node -> node.available().memoryBytes() >= single.reservation().memoryBytes())
                    .min(RANK)
                    .map(node -> node.node().id())
                    .orElse("");
            Map<String, Integer> one = reference.place(single);
            assertThat(one.keySet()).isEqualTo(best.isEmpty() ? Set.of() : Set.of(best));
            one.forEach((node, count) -> placed.merge(node, count, Integer::sum));
        }
        return placed;
    }
}
