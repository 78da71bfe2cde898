package io.osmia.simulation;

import static io.osmia.store.ServiceRecords.STAGED_UPDATE;
import io.osmia.orchestrator.JobIteration;
import io.osmia.orchestrator.Revision;
import io.osmia.orchestrator.SpecHistory;
import io.osmia.orchestrator.Staging;
import io.osmia.orchestrator.periodic.PeriodicJob;
import io.osmia.settings.Autoscale;
import io.osmia.settings.ScheduleLabels;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.wire.Rejections;
import io.osmia.wire.osmia.PlanChange;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.GlobalService;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.Placement;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumeAccessMode.Sharing;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The changes that users make, stored as the control API stores them. An object's name is also its id. */
final class Users {

    private final SimulatedCluster cluster;

    Users(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    private void write(Consumer<Tx> body) {
        Leader leader = cluster.leader();
        // A real client would retry until there is a leader; the delay does not matter, so the write is made at once.
        cluster.store().update(leader == null ? cluster.term() : leader.term(), tx -> {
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

    void create(String name, boolean global, UnaryOperator<ServiceSpec.Builder> more) {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        spec.getAnnotationsBuilder().setName(name);
        spec.getTaskBuilder().getContainerBuilder().setImage("steady");
        if (global) {
            spec.setGlobal(GlobalService.getDefaultInstance());
        } else {
            spec.getReplicatedBuilder().setReplicas(1);
        }
        ServiceSpec wanted = Autoscale.bounded(more.apply(spec).build());
        if (Autoscale.isWanted(wanted)) {
            cluster.haveAutoscaling();
        }
        if (JobIteration.isJob(wanted)) {
            cluster.haveJobs();
        }
        if (ScheduleLabels.isPeriodic(wanted)) {
            cluster.haveSchedules();
        }
        Service service = Service.newBuilder()
                .setId(name)
                .setSpec(wanted)
                .setSpecVersion(io.osmia.wire.swarmkit.Version.getDefaultInstance())
                .build();
        write(tx -> SpecHistory.begin(tx, tx.create(Table.SERVICES, JobIteration.first(service, tx.now())), "user"));
    }

    void network(String name, boolean ingress) {
        Network.Builder network = Network.newBuilder().setId(name);
        network.getSpecBuilder().setIngress(ingress).getAnnotationsBuilder().setName(name);
        write(tx -> tx.create(Table.NETWORKS, network.build()));
    }

    /** A volume for one node at a time, which its driver has made. */
    void volume(String name, String group, Sharing sharing) {
        cluster.haveVolumes();
        Volume.Builder volume = Volume.newBuilder().setId(name);
        volume.getVolumeInfoBuilder().setVolumeId(name);
        volume.getSpecBuilder().setGroup(group).getAnnotationsBuilder().setName(name);
        volume.getSpecBuilder().getDriverBuilder().setName(Storage.DRIVER);
        volume.getSpecBuilder().getAccessModeBuilder().setSharing(sharing).getMountBuilder();
        write(tx -> tx.create(Table.VOLUMES, volume.build()));
    }

    /** Rule 1.4.18. */
    @SafeVarargs
    final void update(String name, UnaryOperator<ServiceSpec.Builder>... changes) {
        write(tx -> {
            Service service = there(tx.get(Table.SERVICES, name), name);
            ServiceSpec.Builder spec = service.getSpec().toBuilder();
            for (UnaryOperator<ServiceSpec.Builder> change : changes) {
                spec = change.apply(spec);
            }
            Service changed =
                    Revision.of(service, spec.build(), service.getMeta().getVersion(), STAGED_UPDATE.get(tx, name));
            Staging.updated(tx, service, changed);
            tx.update(Table.SERVICES, JobIteration.next(changed, tx.now()));
            SpecHistory.add(tx, service, changed.getSpec(), "user");
        });
    }

    /** Rolls the service back (rule 1.4.18); does nothing without a previous spec. */
    void rollBack(String name) {
        write(tx -> {
            Service service = there(tx.get(Table.SERVICES, name), name);
            if (service.hasPreviousSpec()) {
                Service.Builder back = service.toBuilder()
                        .setSpec(service.getPreviousSpec())
                        .setSpecVersion(service.getPreviousSpecVersion())
                        .setPreviousSpec(service.getSpec())
                        .setPreviousSpecVersion(service.getSpecVersion());
                back.clearUpdateStatus().getUpdateStatusBuilder().setState(UpdateState.ROLLBACK_STARTED);
                tx.update(Table.SERVICES, JobIteration.next(back.build(), tx.now()));
                Staging.rolledBack(tx, name);
                SpecHistory.add(tx, service, back.getSpec(), "user");
            }
        });
    }

    /** Rule 3.16.5; does nothing where the control API would refuse. */
    void promote(String name) {
        write(tx -> {
            StagedUpdate update = STAGED_UPDATE.get(tx, name);
            if (Staging.isTrial(update) && update.hasSince()) {
                Staging.promote(tx, there(tx.get(Table.SERVICES, name), name));
            }
        });
    }

    /** Rule 3.3.11, for a periodic job. */
    void run(String name) {
        write(tx -> PeriodicJob.of(tx, name).ifPresent(PeriodicJob::request));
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
        write(tx -> {
            tx.delete(Table.SERVICES, name);
            SpecHistory.remove(tx, name);
            STAGED_UPDATE.remove(tx, name);
        });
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
        write(tx -> {
            Cluster.Builder changed =
                    there(tx.get(Table.CLUSTERS, SimulatedCluster.ID), SimulatedCluster.ID).toBuilder();
            changed.getSpecBuilder().getOrchestrationBuilder().setTaskHistoryRetentionLimit(tasks);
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
        cluster.agent(name).start();
    }

    /** Switches the machine off, then removes the node by force (rule 1.5.4). */
    void removeNode(String name) {
        write(tx -> {
            for (Task task : tx.find(Table.TASKS, By.node(name))) {
                if (!Rejections.isOver(task)) {
                    Task.Builder orphan = task.toBuilder();
                    orphan.getStatusBuilder().setState(TaskState.ORPHANED).setTimestamp(tx.now());
                    tx.update(Table.TASKS, orphan.build());
                }
            }
            tx.delete(Table.NODES, name);
        });
        cluster.removeMachine(name);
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
        write(tx -> {
            Node.Builder changed = there(tx.get(Table.NODES, node), node).toBuilder();
            change.accept(changed.getSpecBuilder());
            tx.update(Table.NODES, changed.build());
        });
    }
}
