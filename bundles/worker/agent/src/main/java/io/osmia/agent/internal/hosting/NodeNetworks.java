package io.osmia.agent.internal.hosting;

import io.osmia.agent.TaskNetworks;
import io.osmia.api.executor.Dns;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.NamespaceAtStart;
import io.osmia.api.executor.OwnNamespace;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskNetwork;
import io.osmia.api.executor.Workload;
import io.osmia.model.PredefinedNetworks;
import io.osmia.model.Subnet;
import io.osmia.settings.StopDelay;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.PortStatus;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Calls {@link TaskNetworks} at the steps of a task. That service may arrive after the first task; tasks without
 * networks do not need it. Thread-safe.
 */
public final class NodeNetworks {

    private static final String UNTOLD =
            "this cluster's managers run SwarmKit, which does not send networks to Osmia nodes";

    private volatile @Nullable TaskNetworks present;
    private volatile boolean untold;

    public void come(TaskNetworks networks) {
        present = networks;
    }

    public void go(TaskNetworks networks) {
        if (networks.equals(present)) {
            present = null;
        }
    }

    /**
     * Records whether the managers send network facts; SwarmKit's do not.
     *
     * @return whether the value has changed
     */
    public boolean told(boolean told) {
        boolean changed = untold == told;
        untold = !told;
        return changed;
    }

    /** Why this node has no networks; empty when it has. */
    public String objection() {
        if (untold) {
            return UNTOLD;
        }
        TaskNetworks networks = present;
        return networks == null ? "the node's networks have not started" : networks.objection();
    }

    /** The labels of {@link TaskNetworks#labels}, for the node's description. */
    public Map<String, String> labels() {
        TaskNetworks networks = present;
        return networks == null ? Map.of() : networks.labels();
    }

    /** Whether the task is in an overlay network. */
    public static boolean needed(Task task) {
        return !PredefinedNetworks.overlays(task).isEmpty();
    }

    /** @throws ExecutorException temporary, while the service is absent */
    public TaskNetworks get(Task task) throws ExecutorException {
        TaskNetworks networks = present;
        if (networks == null) {
            throw ExecutorException.temporary("task " + task.getId() + " waits for the networks of this node to start");
        }
        return networks;
    }

    /**
     * Adds the network to the task as executors see it. Its host name goes into its hosts file, since many programs
     * resolve it. For an overlay network the node handles ports and name servers; a task in the machine's network opens
     * its ports itself.
     */
    public ExecutorTask with(Task task, ExecutorTask mapped) throws ExecutorException {
        if (!needed(task)) {
            String predefined = PredefinedNetworks.only(task);
            return mapped.with(new TaskNetwork("", "", predefined))
                    .with(predefined.equals(PredefinedNetworks.HOST) ? List.of() : mapped.ports());
        }
        Workload workload = mapped.workload();
        String hostname = workload.hostname().isEmpty() ? task.getId() : workload.hostname();
        List<String> hosts = new ArrayList<>(workload.hosts());
        // The address in the last network, since the first one may be the ingress network.
        PredefinedNetworks.overlays(task).getLast().getAddressesList().stream()
                .findFirst()
                .ifPresent(address -> hosts.add(Subnet.withoutBits(address) + " " + hostname));
        return mapped.with(workload.toBuilder().hostname(hostname).hosts(hosts).dns(Dns.DEFAULT).build())
                .with(List.of())
                .with(get(task).of(task.getId()));
    }

    /** Prepares the task's networks and its workload. An engine creates its container while this node still sets up the networks. */
    public void prepare(Task task, TaskController controller) throws ExecutorException, InterruptedException {
        if (!needed(task)) {
            controller.prepare();
        } else if (untold) {
            throw ExecutorException.permanent("networks and ports of publish mode ingress are not available here: "
                    + UNTOLD + "; publish ports in mode host");
        } else if (controller instanceof OwnNamespace) {
            get(task).writeResolvConf(task);
            controller.prepare();
            get(task).awaitNetworks(task);
        } else {
            get(task).writeResolvConf(task);
            get(task).awaitNetworks(task);
            get(task).connect(task, OptionalLong.empty(), List.of());
            controller.prepare();
        }
    }

    /** Connects a prepared task that waits for its start, if its engine can make the namespace already. */
    public void connectAhead(Task task, TaskController controller) throws ExecutorException, InterruptedException {
        if (!(controller instanceof NamespaceAtStart late && late.connectsAtStart())) {
            connect(task, controller, List.of());
        }
    }

    /** Connects the task and starts its workload. Host ports open only now, since the task that it replaces may have had them. */
    public void start(Task task, TaskController controller, List<PortConfig> hostPorts)
            throws ExecutorException, InterruptedException {
        if (!needed(task)) {
            controller.start();
        } else if (controller instanceof NamespaceAtStart late && late.connectsAtStart()) {
            TaskNetworks networks = get(task);
            networks.writeResolvConf(task); // the machine's file can have changed while the task waited for its start
            networks.awaitNetworks(task); // the wait comes first, since the engine locks the container during its start
            late.start(pid -> networks.connect(task, OptionalLong.of(pid), hostPorts));
        } else {
            connect(task, controller, hostPorts);
            controller.start();
        }
    }

    private void connect(Task task, TaskController controller, List<PortConfig> hostPorts)
            throws ExecutorException, InterruptedException {
        get(task).connect(task,
                controller instanceof OwnNamespace own ? OptionalLong.of(own.namespaceHolder()) : OptionalLong.empty(),
                hostPorts);
    }

    /** The status of a running task with the ports in mode host that the node has opened for it. */
    public TaskStatus withPorts(String taskId, TaskStatus status) {
        TaskNetworks networks = present;
        List<PortConfig> ports = networks == null ? List.of() : networks.hostPorts(taskId);
        return ports.isEmpty() ? status
                : status.toBuilder().setPortStatus(PortStatus.newBuilder().addAllPorts(ports)).build();
    }

    /**
     * Waits until the task gets no new connections; call it before a running workload is stopped. The leader only
     * withdraws a task whose stop it has ordered.
     */
    public void drain(Task task) throws InterruptedException {
        if (needed(task)) {
            TaskNetworks networks = present;
            Thread.sleep(networks != null && task.getDesiredState().getNumber() >= TaskState.SHUTDOWN_VALUE
                    ? networks.awaitWithdrawal(task.getId())
                    : StopDelay.USUAL);
        }
    }

    /** Waits until no node sends connections to these withdrawn tasks, and then for their stop delays. */
    public void drain(List<Task> tasks, Duration bound) throws InterruptedException {
        if (present instanceof TaskNetworks networks) {
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                threads.invokeAll(tasks.stream().filter(NodeNetworks::needed).<Callable<Task>>map(task -> () -> {
                    Thread.sleep(networks.awaitWithdrawal(task.getId()));
                    return task;
                }).toList(), bound.toNanos(), TimeUnit.NANOSECONDS);
            }
        }
    }

    /** Removes all networks from the machine, when the node leaves the cluster and has no tasks any more. */
    public void leave() {
        TaskNetworks networks = present;
        try {
            if (networks != null) {
                networks.leave();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Disconnects an ended task. Call it before the end is reported, since another task may get its addresses then. */
    public void end(Task task) throws InterruptedException {
        TaskNetworks networks = present;
        if (needed(task) && networks != null) {
            networks.disconnect(task.getId());
        }
    }
}
