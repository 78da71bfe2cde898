package io.osmia.model;

import io.osmia.wire.osmia.ContainerRecord;
import io.osmia.wire.swarmkit.ContainerSpec.DNSConfig;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** What the networks read from a task, whichever kind of task it is. */
public final class TaskNetworking {

    private TaskNetworking() {}

    /** The settings for names outside the cluster. */
    public static DNSConfig dns(Task task) {
        return ContainerTasks.is(task) ? ContainerTasks.record(task).getDns()
                : task.getSpec().getContainer().getDnsConfig();
    }

    /** The task's own names in a network. As in Docker, a container has its aliases, its name, its host name and its short id. */
    public static List<String> aliases(Task task, String networkId) {
        if (!ContainerTasks.is(task)) {
            return List.of();
        }
        Set<String> names = new TreeSet<>(List.of(ContainerTasks.name(task), ContainerTasks.record(task).getHostname(),
                ContainerTasks.shortId(task)));
        task.getSpec().getNetworksList().stream().filter(config -> config.getTarget().equals(networkId))
                .forEach(config -> names.addAll(config.getAliasesList()));
        names.remove("");
        return List.copyOf(names);
    }

    /** Whether the task's networks and addresses can change while it runs. */
    public static boolean canReconnect(Task task) {
        return ContainerTasks.is(task);
    }

    /** Whether its engine may add the interface eth0 to a task that {@link #canReconnect}. */
    public static boolean bridgeMayReturn(Task task) {
        ContainerRecord record = ContainerTasks.record(task);
        return record.hasBridge() && !record.getPause();
    }
}
