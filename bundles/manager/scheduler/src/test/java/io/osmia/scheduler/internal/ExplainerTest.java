package io.osmia.scheduler.internal;

import com.google.protobuf.Message;
import io.osmia.api.NodeFacts;
import io.osmia.api.scheduling.AffinityPredicate;
import io.osmia.api.scheduling.ConstraintEvaluator;
import io.osmia.api.scheduling.NodeFilter.Veto;
import io.osmia.api.scheduling.NodePredicate;
import io.osmia.api.scheduling.NodeTasks;
import io.osmia.model.GenericResources;
import io.osmia.pluginhost.CallTracker;
import io.osmia.pluginhost.Containment;
import io.osmia.pluginhost.InstalledPlugin;
import io.osmia.scheduler.Objection;
import io.osmia.scheduler.internal.plugin.ConstraintCompiler;
import io.osmia.scheduler.internal.plugin.PluginSet;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.Volume;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.osgi.framework.Version;
import static org.assertj.core.api.Assertions.assertThat;

/** The reasons that the filters give for single nodes. */
class ExplainerTest {

    private final Scene scene = new Scene();
    private final PluginSet.Builder plugins = new PluginSet.Builder();
    private final Task.Builder task = Task.newBuilder().setId("t").setServiceId("s");

    @BeforeEach
    void fill() {
        put(Table.NODES, node("n1").build());
        for (ConstraintEvaluator evaluator : List.of(new HostnameEvaluator(), new ServiceAffinity())) {
            evaluator.keys().forEach(
                    key -> plugins.evaluator(key, new InstalledPlugin<>(evaluator, key, Version.emptyVersion, 0)));
        }
    }

    private <T extends Message> void put(Table<T> table, T object) {
        scene.simulation.store().update(1, tx -> tx.create(table, object));
    }

    private static Node.Builder node(String id) {
        Node.Builder node = Node.newBuilder().setId(id);
        node.getStatusBuilder().setState(NodeStatus.State.READY);
        node.getDescriptionBuilder().setHostname("host-" + id);
        node.getDescriptionBuilder().getResourcesBuilder().setNanoCpus(2_000_000_000L).setMemoryBytes(1L << 30);
        return node;
    }

    private Task.Builder running(String id) {
        Task.Builder other = task.build().toBuilder().setId(id).setNodeId("n1").setDesiredState(TaskState.RUNNING);
        other.getServiceAnnotationsBuilder().setName("other");
        other.getStatusBuilder().setState(TaskState.RUNNING);
        return other;
    }

    /** The reasons for the node with the smallest id. */
    private List<String> reasons() {
        return objections().firstEntry().getValue().stream().map(Objection::text).toList();
    }

    private SortedMap<String, List<Objection>> objections() {
        return Explainer.byNode(scene.simulation.store().view(), task.build(), new ConstraintCompiler(plugins.build()),
                new Containment(), new CallTracker());
    }

    @Test
    void aNodeThatFitsHasNoObjection() {
        assertThat(reasons()).isEmpty();
    }

    @Test
    void aConstraintIsAnsweredWithWhatTheNodeHas() {
        task.getSpecBuilder().getPlacementBuilder().addConstraints("node.hostname==paris")
                .addConstraints("node.hostname != paris").addConstraints("disk==ssd");
        assertThat(reasons()).containsExactly(
                "node.hostname==paris, but node.hostname is \"host-n1\"",
                "disk==ssd: no installed plugin knows the key disk");
    }

    @Test
    void anAffinityIsAnsweredWithTheTasksThatTheNodeHas() {
        task.getSpecBuilder().getPlacementBuilder().addConstraints("affinity:service!=other")
                .addConstraints("affinity:service!=~other");
        put(Table.TASKS, running("a").build());
        assertThat(reasons())
                .containsExactly("affinity:service!=other, but it has [other]");
    }

    @Test
    void aPluginThatFailsIsNamedByItsConstraint() {
        task.getSpecBuilder().getPlacementBuilder().addConstraints("node.hostname==fail");
        assertThat(reasons()).containsExactly("node.hostname==fail: its plugin fails: no such city");
    }

    @Test
    void aNodeThatIsDownOrDrainedSaysSo() {
        put(Table.NODES, node("n0")
                .setStatus(NodeStatus.newBuilder().setState(NodeStatus.State.DOWN))
                .setSpec(NodeSpec.newBuilder().setAvailability(NodeSpec.Availability.DRAIN))
                .build());
        assertThat(reasons()).containsExactly(
                "the node is DOWN", "the node accepts no new tasks, its availability is DRAIN");
        assertThat(objections()).containsOnlyKeys("n0", "n1");
    }

    @Test
    void whatTheNodeLacksIsSaid() {
        task.getSpecBuilder().getGenericBuilder().setKind("wasm");
        task.addNetworksBuilder();
        Node.Builder other = node("n0");
        other.getDescriptionBuilder().getEngineBuilder().addPluginsBuilder().setType("Executor")
                .setName("docker@1.0.0");
        put(Table.NODES, other.build());
        assertThat(reasons()).containsExactly("no executor for generic kind wasm");
    }

    @Test
    void resourcesArePutInNumbers() {
        task.getSpecBuilder().getResourcesBuilder().getReservationsBuilder().setNanoCpus(1_500_000_000L)
                .setMemoryBytes(768 << 20);
        put(Table.TASKS, running("a").build());
        assertThat(reasons()).containsExactly(
                "the task reserves 1.5 CPUs, and 0.5 of 2 are unreserved",
                "the task reserves 768 MiB of memory, and 256 MiB of 1024 MiB are unreserved");
    }

    @ParameterizedTest
    @CsvSource({"gpu=2, 0 of 2", "gpu=a|gpu=b, 0 of 2", "nic=a, 0 of 0"})
    void otherResourcesAreCounted(String has, String free) {
        Node.Builder other = node("n0");
        other.getDescriptionBuilder().getResourcesBuilder()
                .addAllGeneric(GenericResources.parse(has.replace('|', ',')));
        put(Table.NODES, other.build());
        task.getSpecBuilder().getResourcesBuilder().getReservationsBuilder()
                .addAllGeneric(GenericResources.parse("gpu=2"));
        put(Table.TASKS, running("first").setNodeId("n0")
                .addAllAssignedGenericResources(other.getDescription().getResources().getGenericList()).build());
        assertThat(reasons()).containsExactly("the task reserves 2 gpu, and " + free + " are unreserved");
    }

    @Test
    void whatTheServiceHasThereAlreadyCounts() {
        task.getSpecBuilder().getPlacementBuilder().setMaxReplicas(1);
        task.getEndpointBuilder().addPortsBuilder().setPublishMode(PortConfig.PublishMode.HOST).setPublishedPort(80);
        put(Table.TASKS, running("a").build());
        assertThat(reasons()).containsExactly(
                "port 80/tcp is taken by a task of other", "the service has 1 of at most 1 replicas there");
    }

    @Test
    void aTaskDoesNotCompeteWithItself() {
        task.getSpecBuilder().getPlacementBuilder().setMaxReplicas(1);
        put(Table.TASKS, running("t").build());
        assertThat(reasons()).isEmpty();
    }

    @Test
    void aVolumeIsNamedWithTheCause() {
        task.getSpecBuilder().getContainerBuilder().addMountsBuilder().setType(Mount.Type.CLUSTER).setSource("data");
        assertThat(objections().get("n1")).containsExactly(new Objection("volume", "there is no volume data"));

        Volume.Builder volume = Volume.newBuilder().setId("v");
        volume.getSpecBuilder().getAnnotationsBuilder().setName("data");
        volume.getVolumeInfoBuilder().setVolumeId("made");
        put(Table.VOLUMES, volume.build());
        assertThat(reasons()).containsExactly("volume data needs a driver that the node does not have");
    }

    @Test
    void theFiltersOfPluginsGiveTheirVetoesAndTheirFailures() {
        plugins.filter(scene.filter("broken", (group, node) -> {
            throw new IllegalStateException("no calendar");
        }));
        plugins.filter(scene.filter("window", (group, node) -> Optional.of(new Veto("outside of the window", false))));
        assertThat(objections().get("n1")).containsExactly(
                new Objection("broken", "filter broken@1.0.0 failed: java.lang.IllegalStateException: no calendar"),
                new Objection("window", "outside of the window"));
    }

    private static final class HostnameEvaluator implements ConstraintEvaluator {
        @Override
        public Set<String> keys() {
            return Set.of("node.hostname");
        }

        @Override
        public NodePredicate compile(String key, Operator operator, String value) {
            if (value.equals("fail")) {
                throw new IllegalStateException("no such city");
            }
            return new NodePredicate() {
                @Override
                public boolean test(NodeFacts node) {
                    return node.hostname().equals(value) == (operator == Operator.EQUAL);
                }

                @Override
                public String explain(NodeFacts node) {
                    return key + " is \"" + node.hostname() + "\"";
                }
            };
        }
    }

    /** Rejects nodes that have a task of the named service, whatever the operator. */
    private static final class ServiceAffinity implements ConstraintEvaluator {
        @Override
        public Set<String> keys() {
            return Set.of("affinity:");
        }

        @Override
        public NodePredicate compile(String key, Operator operator, String value) {
            return new AffinityPredicate() {
                @Override
                public boolean test(NodeFacts node, NodeTasks tasks) {
                    return !tasks.services().contains(value);
                }

                @Override
                public String explain(NodeFacts node, NodeTasks tasks) {
                    return "it has " + tasks.services();
                }
            };
        }
    }
}
