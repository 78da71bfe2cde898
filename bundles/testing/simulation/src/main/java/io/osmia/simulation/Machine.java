package io.osmia.simulation;

import io.osmia.model.ContainerTasks;
import io.osmia.model.ExecutorClaims;
import io.osmia.wire.swarmkit.EngineDescription;
import io.osmia.wire.swarmkit.NodeDescription;
import io.osmia.wire.swarmkit.PluginDescription;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** A simulated machine with its engine, disk and workloads, and the faults that it can have. It runs an {@link Agent}. */
final class Machine {

    private static final String KIND = "simulated";

    /** An engine that runs any image and supports networks. */
    private static final EngineDescription ENGINE = EngineDescription.newBuilder()
            .putAllLabels(new ExecutorClaims(KIND, true, Set.of(ExecutorClaims.ANY_IMAGE, ExecutorClaims.HOST_IMAGE),
                    Set.of(), true).labels())
            .addPlugins(PluginDescription.newBuilder().setType("Executor").setName(KIND + "@1"))
            .addPlugins(PluginDescription.newBuilder().setType("Network").setName("overlay"))
            .build();

    /** A Docker Engine in swarm mode, without Osmia's agent. */
    static final EngineDescription STOCK = EngineDescription.newBuilder()
            .setEngineVersion("28.5.2")
            .addPlugins(PluginDescription.newBuilder().setType("Network").setName("overlay"))
            .build();

    /** The disk as the engine for new tasks sees it. */
    Disk disk = new Disk();

    private final SimulatedCluster cluster;
    private final String id;
    private final SortedMap<String, SimulatedTask> jobs = new TreeMap<>();
    private final Agent agent;
    private final VolumeReports volumeReports;
    private NodeDescription description;
    private boolean running;
    private boolean cutOff;
    private boolean engineFrozen;
    private boolean unwritable;

    Machine(SimulatedCluster cluster, String id) {
        this.cluster = cluster;
        this.id = id;
        this.agent = new Agent(cluster, this, jobs);
        this.volumeReports = new VolumeReports(cluster, this);
        this.description = NodeDescription.newBuilder().setHostname(id).setEngine(ENGINE).build();
    }

    Agent agent() {
        return agent;
    }

    NodeDescription description() {
        return description;
    }

    boolean isCutOff() {
        return cutOff;
    }

    String id() {
        return id;
    }

    boolean running() {
        return running;
    }

    boolean isReachable() {
        return running && !cutOff;
    }

    /** The workloads that run on this machine, including those that the agent or the manager has lost track of. */
    List<Task> workloads() {
        return jobs.values().stream().filter(SimulatedTask::runs).map(SimulatedTask::task).toList();
    }

    Resources resources() {
        return description.getResources();
    }

    void reportFirstFile() {
        volumeReports.firstFile();
    }

    void reportVolumes() {
        volumeReports.request();
    }

    /** The ids of the tasks that the agent tracks, including ended tasks. */
    Set<String> tasks() {
        return jobs.keySet();
    }

    /** The tasks that the agent tracks, in any state. */
    List<SimulatedTask> allTasks() {
        return List.copyOf(jobs.values());
    }

    void start() {
        if (running) {
            return;
        }
        running = true;
        agent.start();
    }

    /** Kills the agent; its workloads keep running. */
    void kill() {
        running = false;
        agent.kill();
    }

    void killMachine() {
        kill();
        jobs.values().forEach(SimulatedTask::machineEnds);
    }

    /** The engine stops, and its workloads end with 0. */
    void stopEngine() {
        describeLostEngine();
        List.copyOf(jobs.values()).forEach(SimulatedTask::engineEnds);
    }

    /** The workloads end unseen: their tasks keep their states until the engine is back. */
    void freezeEngine() {
        engineFrozen = true;
        describeLostEngine();
        jobs.values().forEach(SimulatedTask::machineEnds);
    }

    private void describeLostEngine() {
        describe(node -> node
                .setEngine(ENGINE.toBuilder().removePlugins(0).putAllLabels(ExecutorClaims.off(KIND, "stopped"))));
    }

    /** Restarts the node with {@code --executor}. Its tasks go on in the engines that have prepared them. */
    void useEngine(String kind) {
        cluster.history().add("%s uses %s", id, kind);
        boolean ran = running;
        kill();
        disk = disk.in(kind);
        describe(node -> node.setEngine(node.getEngine().toBuilder().putLabels(ContainerTasks.ENGINE_LABEL, kind)));
        if (ran) {
            start();
        }
    }

    /** As the engine of that task sees it. */
    Disk diskOf(Task task) {
        return Objects.requireNonNull(jobs.get(task.getId())).disk();
    }

    boolean isUnwritable() {
        return unwritable;
    }

    /** While its journal cannot be written, the agent prepares and starts no task (rule 6.12.1). */
    void setUnwritable(boolean so) {
        unwritable = so;
        if (running) {
            allTasks().forEach(SimulatedTask::goOn);
        }
    }

    boolean isEngineFrozen() {
        return engineFrozen;
    }

    void startEngine() {
        if (engineFrozen) {
            engineFrozen = false;
            List.copyOf(jobs.values()).forEach(job -> job.recover(job.status()));
        }
        describe(node -> node.setEngine(ENGINE));
    }

    /** Kills one of the workloads. */
    void killWorkload() {
        List<SimulatedTask> alive = runningTasks();
        if (running && !alive.isEmpty()) {
            cluster.chance().of(alive).end(1);
        }
    }

    /** Those of {@link #runningTasks()} whose slot has this name. */
    List<SimulatedTask> runningTasks(String slot) {
        return runningTasks().stream().filter(job -> Rules.isCalled(job.task(), slot)).toList();
    }

    /** The tasks whose workloads run. */
    List<SimulatedTask> runningTasks() {
        return jobs.values().stream().filter(SimulatedTask::runs).toList();
    }

    /** Changes the node's description; the agent reports it in a new session. */
    void describe(UnaryOperator<NodeDescription.Builder> change) {
        description = change.apply(description.toBuilder()).build();
        agent.reconnect();
    }

    /** Drops all messages from and to this node, or ends that. */
    void cutOff(boolean so) {
        cutOff = so;
    }

    @Override
    public String toString() {
        return id + (running ? " runs" : " is down") + (cutOff ? ", cut off, " : ", ") + agent + ", has " + jobs;
    }
}
