package io.osmia.simulation;

import io.osmia.dispatcher.internal.usage.MachineLoads;
import io.osmia.model.TaskFacts;
import io.osmia.roles.ClusterUsage;
import io.osmia.store.Table;
import io.osmia.wire.osmia.MachineLoad;
import io.osmia.wire.osmia.TaskUsage;
import io.osmia.wire.osmia.UsageReport;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The processor load of services. The workloads of a service that really run and get traffic share its load equally. */
final class Load implements ClusterUsage {

    private static final long NANO_CPUS_OF_A_PERCENT = 10_000_000;

    private final SimulatedCluster cluster;
    private final Map<String, Long> percents = new TreeMap<>();
    private final Map<String, Double> busyShares = new TreeMap<>();
    private final Set<String> silentNodes = new TreeSet<>();
    private long mostOfATask = Long.MAX_VALUE;

    Load(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** @param percent of one core, for all its tasks together */
    void set(String service, long percent) {
        cluster.history().add("the load of %s is %d %%", service, percent);
        percents.put(service, percent);
    }

    /** An overloaded task uses no more than this percentage of a core. */
    void limitTasks(long percent) {
        mostOfATask = percent * NANO_CPUS_OF_A_PERCENT;
    }

    /** @param percent of all CPUs of the machine, whatever tasks it has */
    void setMachine(String node, int percent) {
        cluster.history().add("machine %s is %d %% busy", node, percent);
        busyShares.put(node, percent / 100.0);
    }

    List<MachineLoad> machines() {
        List<MachineLoad> loads = new ArrayList<>();
        for (Machine machine : cluster.machines()) {
            UsageReport.Builder report = UsageReport.newBuilder();
            if (!silentNodes.contains(machine.id())) {
                report.getMachineBuilder().setCpu(busyShares.getOrDefault(machine.id(), 0.0));
            }
            MachineLoads.of(cluster.view(), machine.id(), report.build(), cluster.clock().now()).ifPresent(loads::add);
        }
        return loads;
    }

    /** Whether the node reports no statistics, like a Docker Engine. */
    void silence(String node, boolean silent) {
        cluster.history().add("node %s is silent: %s", node, silent);
        if (silent) {
            silentNodes.add(node);
        } else {
            silentNodes.remove(node);
        }
    }

    @Override
    public Map<String, TaskUsage> measure(List<Task> tasks, Set<String> fresh) {
        List<Task> running = cluster.machines().stream().flatMap(machine -> machine.workloads().stream()).toList();
        Map<String, TaskUsage> measured = new TreeMap<>();
        for (Task task : tasks) {
            TaskUsage.Builder usage = TaskUsage.newBuilder().setTaskId(task.getId());
            if (silentNodes.contains(task.getNodeId())
                    || running.stream().noneMatch(other -> other.getId().equals(task.getId()))) {
                usage.setProblem("the node did not answer");
            } else {
                long sharing = running.stream()
                        .filter(other -> other.getServiceId().equals(task.getServiceId()) && getsTraffic(other))
                        .count();
                long load = percents.getOrDefault(task.getServiceId(), 0L) * NANO_CPUS_OF_A_PERCENT;
                usage.setNanoCpus(getsTraffic(task) ? Math.min(mostOfATask, load / sharing) : 0);
            }
            measured.put(task.getId(), usage.build());
        }
        return measured;
    }

    private boolean getsTraffic(Task task) {
        boolean isUnready = cluster.view().get(Table.TASKS, task.getId()) instanceof Task stored
                && TaskFacts.isRunning(stored) && !Rules.passesProbe(stored);
        return StagingRules.role(cluster.view(), task).getsTraffic() && !isUnready;
    }
}
