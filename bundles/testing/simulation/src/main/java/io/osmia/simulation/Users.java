package io.osmia.simulation;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.osmia.control.RefusedException;
import io.osmia.control.calls.ConfigCalls;
import io.osmia.control.calls.JobCalls;
import io.osmia.control.calls.NetworkCalls;
import io.osmia.control.calls.NodeCalls;
import io.osmia.control.calls.PromotionCalls;
import io.osmia.control.calls.ServiceCalls;
import io.osmia.control.calls.StopCalls;
import io.osmia.control.calls.StoreAccess;
import io.osmia.control.calls.TeamCalls;
import io.osmia.control.calls.VolumeCalls;
import io.osmia.model.NodeCondition;
import io.osmia.model.Ownership;
import io.osmia.orchestrator.JobIteration;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.Schedule;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.transport.Caller;
import io.osmia.wire.osmia.AllowDrainRequest;
import io.osmia.wire.osmia.AllowUpdateRequest;
import io.osmia.wire.osmia.PlanChange;
import io.osmia.wire.osmia.PromoteServiceRequest;
import io.osmia.wire.osmia.RunJobRequest;
import io.osmia.wire.osmia.SetTeamRequest;
import io.osmia.wire.osmia.Team;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.ClusterSpec;
import io.osmia.wire.swarmkit.CreateConfigRequest;
import io.osmia.wire.swarmkit.CreateNetworkRequest;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.CreateVolumeRequest;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.GlobalService;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.Placement;
import io.osmia.wire.swarmkit.RemoveNetworkRequest;
import io.osmia.wire.swarmkit.RemoveNodeRequest;
import io.osmia.wire.swarmkit.RemoveServiceRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateNodeRequest;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumeAccessMode.Sharing;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The changes that users make, through the calls of the control API. An object's name is also its id. */
final class Users {

    private final SimulatedCluster cluster;

    Users(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** A real client would retry until there is a leader; the delay does not matter, so the call is made at once. */
    private StoreAccess access(String... firstIds) {
        Iterator<String> ids = List.of(firstIds).iterator();
        return new StoreAccess(cluster.store(), cluster.term(), cluster.clock(),
                () -> ids.hasNext() ? ids.next() : cluster.ids().next());
    }

    private ServiceCalls services(String... firstIds) {
        return new ServiceCalls(access(firstIds), cluster.placement());
    }

    private NodeCalls nodes() {
        SimulatedPlans.NoManagers none = new SimulatedPlans.NoManagers();
        return new NodeCalls(access(), none, none, SimulatedCluster.ID);
    }

    /** The history of a service names its callers. */
    static void asUser(Runnable call) {
        as("user").run(call);
    }

    static Context as(String operator) {
        return Context.current().withValue(Caller.KEY,
                new Caller(operator, "osmia-operator", SimulatedCluster.ID, "192.0.2.9:5000", false));
    }

    /** Makes calls that the API may refuse, and returns its reason. Elsewhere a refusal breaks the run. */
    Optional<String> attempt(Runnable calls) {
        try {
            calls.run();
            return Optional.empty();
        } catch (RefusedException e) {
            String reason = "refused: " + e.getMessage();
            cluster.history().add("%s", reason);
            return Optional.of(reason);
        }
    }

    /** Stands in for the parts that the simulation lacks: the CA, the raft group and storage drivers. */
    private void write(Consumer<Tx> body) {
        cluster.store().update(cluster.term(), tx -> {
            body.accept(tx);
            return 0;
        });
    }

    private static <T> T there(@Nullable T object, String name) {
        if (object == null) {
            throw new IllegalArgumentException("there is no " + name);
        }
        return object;
    }

    /** Whether a removed service still has tasks. Its name must not be reused then, since real ids are never reused. */
    boolean hasRemains(String service) {
        return !hasService(service)
                && !cluster.view().find(Table.TASKS, By.service(service)).isEmpty();
    }

    boolean hasService(String name) {
        return cluster.view().get(Table.SERVICES, name) != null;
    }

    /** Creates a service from the words of {@link Settings}. */
    void create(String name, String... settings) {
        List<String> words = List.of(settings);
        cluster.history().add("%s: %s", name, words);
        create(name, words.contains("global"), spec -> Settings.set(Settings.usual(spec), words));
    }

    void create(String name, boolean global, UnaryOperator<ServiceSpec.Builder> more) {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        spec.getAnnotationsBuilder().setName(name);
        spec.getTaskBuilder().getContainerBuilder().setImage("steady");
        if (global) {
            spec.setGlobal(GlobalService.getDefaultInstance());
        } else {
            spec.getReplicatedBuilder().setReplicas(1);
        }
        ServiceSpec wanted = more.apply(spec).build();
        enableLoops(wanted);
        asUser(() -> services(name).create(CreateServiceRequest.newBuilder().setSpec(wanted).build()));
    }

    void enableLoops(ServiceSpec wanted) {
        if (NamedVolumes.anyWritten(wanted.getTask(), true)
                || wanted.getTask().getContainer().containsLabels(Disk.IMAGE_VOLUME)) {
            cluster.haveLocalVolumes();
        }
        if (ServiceSettings.AUTOSCALE.isSet(wanted)) {
            cluster.haveAutoscaling();
        }
        if (JobIteration.isJob(wanted)) {
            cluster.haveJobs();
        }
        if (Schedule.isPeriodic(wanted)) {
            cluster.haveSchedules();
        }
    }

    void team(Team team) {
        new TeamCalls(access()).set(SetTeamRequest.newBuilder().setTeam(team).build());
    }

    /** @param word the name; {@code tiny/28} also gives the length of its prefix */
    void network(String word, boolean ingress) {
        String name = word.split("/", 2)[0];
        CreateNetworkRequest.Builder network = CreateNetworkRequest.newBuilder();
        if (!name.equals(word)) {
            network.getSpecBuilder().getIpamBuilder().addConfigsBuilder()
                    .setSubnet("10.9.0.0" + word.substring(name.length()));
        }
        network.getSpecBuilder().setIngress(ingress).getAnnotationsBuilder().setName(name);
        new NetworkCalls(access(name)).create(network.build());
    }

    void removeNetwork(String id) {
        new NetworkCalls(access()).remove(RemoveNetworkRequest.newBuilder().setNetworkId(id).build());
    }

    /** The config with which each release records a bind mount within a Compose project. */
    void projectFolder(String stack, String path) {
        CreateConfigRequest.Builder config = CreateConfigRequest.newBuilder();
        config.getSpecBuilder().setData(ByteString.copyFromUtf8("FOLDER recorded " + path)).getAnnotationsBuilder()
                .setName("osmia." + stack + "_folder-data").putLabels(Ownership.STACK_LABEL, stack)
                .putLabels("osmia.stack.folder", "./data");
        new ConfigCalls(access()).create(config.build());
    }

    /** A volume for one node at a time, which its driver has made. */
    void volume(String name, String group, Sharing sharing) {
        cluster.haveVolumes();
        CreateVolumeRequest.Builder volume = CreateVolumeRequest.newBuilder();
        volume.getSpecBuilder().setGroup(group).getAnnotationsBuilder().setName(name);
        volume.getSpecBuilder().getDriverBuilder().setName(Storage.DRIVER);
        volume.getSpecBuilder().getAccessModeBuilder().setSharing(sharing).getMountBuilder();
        Volume.Builder made = new VolumeCalls(access(name)).create(volume.build()).getVolume().toBuilder();
        made.getVolumeInfoBuilder().setVolumeId(name);
        write(tx -> tx.update(Table.VOLUMES, made.build()));
    }

    /** Updates a service with the words of {@link Settings}. */
    void set(String name, String... settings) {
        cluster.history().add("%s: %s", name, List.of(settings));
        update(name, spec -> Settings.set(spec, List.of(settings)));
    }

    @SafeVarargs
    final void update(String name, UnaryOperator<ServiceSpec.Builder>... changes) {
        UpdateServiceRequest.Builder request = request(service(name));
        for (UnaryOperator<ServiceSpec.Builder> change : changes) {
            request.setSpec(change.apply(request.getSpec().toBuilder()));
        }
        enableLoops(request.getSpec());
        asUser(() -> services().update(request.build()));
    }

    private Service service(String name) {
        return services().get(GetServiceRequest.newBuilder().setServiceId(name).build()).getService();
    }

    /** The request that submits the service as it is. */
    static UpdateServiceRequest.Builder request(Service service) {
        return UpdateServiceRequest.newBuilder()
                .setServiceId(service.getId())
                .setServiceVersion(service.getMeta().getVersion())
                .setSpec(service.getSpec());
    }

    void rollBack(String name) {
        cluster.history().add("%s is rolled back", name);
        asUser(() -> services()
                .update(request(service(name)).setRollback(UpdateServiceRequest.Rollback.PREVIOUS).build()));
    }

    void promote(String name) {
        cluster.history().add("%s is promoted", name);
        new PromotionCalls(access()).promote(PromoteServiceRequest.newBuilder().setServiceId(name).build());
    }

    /** Overrides the gate for the update of a service, or for the drain of a node. */
    void allowStops(String name) {
        cluster.history().add("the stops of %s are allowed", name);
        StopCalls calls = new StopCalls(access(), cluster.placement());
        if (hasService(name)) {
            calls.allowUpdate(AllowUpdateRequest.newBuilder().setServiceId(name).build());
        } else {
            calls.allowDrain(AllowDrainRequest.newBuilder().setNodeId(name).build());
        }
    }

    void run(String name) {
        cluster.history().add("%s is run by hand", name);
        new JobCalls(access()).run(RunJobRequest.newBuilder().setServiceId(name).build());
    }

    void rebalance(List<String> services, long maxMoves) {
        cluster.history().add("rebalance %s, at most %s", services, maxMoves);
        PlanChange.Builder change = PlanChange.newBuilder();
        change.getRebalanceBuilder().addAllServiceIds(services).setMaxMoves(maxMoves);
        try (SimulatedPlans plans = new SimulatedPlans(cluster)) {
            plans.carryOut(change.build());
        }
    }

    void removeService(String name) {
        cluster.history().add("%s is removed", name);
        services().remove(RemoveServiceRequest.newBuilder().setServiceId(name).build());
    }

    static UnaryOperator<ServiceSpec.Builder> replicas(long replicas) {
        return spec -> {
            spec.getReplicatedBuilder().setReplicas(replicas);
            return spec;
        };
    }

    static UnaryOperator<ServiceSpec.Builder> image(String image) {
        return spec -> {
            spec.getTaskBuilder().getContainerBuilder().setImage(image);
            return spec;
        };
    }

    static UnaryOperator<ServiceSpec.Builder> constraints(List<String> constraints) {
        return spec -> {
            spec.getTaskBuilder().setPlacement(Placement.newBuilder().addAllConstraints(constraints));
            return spec;
        };
    }

    void keepHistory(long tasks) {
        changeCluster(spec -> spec.getOrchestrationBuilder().setTaskHistoryRetentionLimit(tasks));
    }

    /** @param value empty removes the label */
    void labelCluster(String key, String value) {
        cluster.history().add("cluster: %s=%s", key, value);
        changeCluster(spec -> {
            spec.getAnnotationsBuilder().removeLabels(key);
            if (!value.isEmpty()) {
                spec.getAnnotationsBuilder().putLabels(key, value);
            }
        });
    }

    void changeCluster(Consumer<ClusterSpec.Builder> change) {
        write(tx -> {
            Cluster.Builder changed =
                    there(tx.get(Table.CLUSTERS, SimulatedCluster.ID), SimulatedCluster.ID).toBuilder();
            change.accept(changed.getSpecBuilder());
            tx.update(Table.CLUSTERS, changed.build());
        });
    }

    /** Creates the node object, as issuing its certificate would, and starts its agent. */
    void join(String name) {
        write(tx -> tx.create(
                Table.NODES,
                Node.newBuilder()
                        .setId(name)
                        .setRole(NodeRole.WORKER)
                        .setSpec(NodeSpec.newBuilder().setDesiredRole(NodeRole.WORKER))
                        .build()));
        cluster.machine(name).start();
    }

    /** Switches the machine off, then removes the node by force (rule 1.5.4). */
    void removeNode(String name) {
        nodes().remove(RemoveNodeRequest.newBuilder().setNodeId(name).setForce(true).build());
        cluster.removeMachine(name);
    }

    /** Sets the conditions as the leader does after a measurement. A disk that is {@code unnoticed} fails before that. */
    void disk(String node, List<String> conditions) {
        Map<String, String> labels = new HashMap<>();
        conditions.forEach(condition -> labels.put("osmia.condition.disk-" + condition, ""));
        cluster.machine(node).setUnwritable(conditions.contains("unwritable") || conditions.contains("unnoticed"));
        write(tx -> tx.update(Table.NODES, NodeCondition.measured(there(tx.get(Table.NODES, node), node), labels)));
    }

    void condition(String node, NodeCondition condition, boolean holds) {
        write(tx -> tx.update(Table.NODES, condition.in(there(tx.get(Table.NODES, node), node), holds)));
    }

    /** Sets the role directly, as the role manager eventually would; the simulation has no raft group. */
    void role(String node, NodeRole role) {
        write(tx -> {
            Node.Builder changed = there(tx.get(Table.NODES, node), node).toBuilder().setRole(role);
            changed.getSpecBuilder().setDesiredRole(role);
            tx.update(Table.NODES, changed.build());
        });
    }

    void change(String node, Consumer<NodeSpec.Builder> change) {
        Node stored = there(cluster.view().get(Table.NODES, node), node);
        NodeSpec.Builder spec = stored.getSpec().toBuilder();
        change.accept(spec);
        nodes().update(UpdateNodeRequest.newBuilder().setNodeId(node).setNodeVersion(stored.getMeta().getVersion())
                .setSpec(spec).build());
    }
}
