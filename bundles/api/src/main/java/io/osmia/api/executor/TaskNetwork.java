package io.osmia.api.executor;

/**
 * The network of a task that belongs to networks of the cluster. The node makes both before {@link TaskController#prepare}, with
 * all interfaces, addresses and routes, and removes them after {@link TaskController#remove}. Their paths follow from the task id.
 * An executor that supports this names {@code networks} among the fields that it honours. One whose engine cannot use a given
 * namespace implements {@link OwnNamespace} in its controllers. The node also publishes the ports of such a task and resolves its
 * names, so the executor gets neither ports nor settings for DNS.
 *
 * @param namespace path of the network namespace that the workload joins; empty when the task belongs to no network
 * @param resolvConf path of a file that the workload must see, read-only, as {@code /etc/resolv.conf}
 * @param predefined {@code host} for a workload that shares the network of its machine, {@code bridge} for one on the default bridge
 *     of its engine, otherwise empty. Such a task has no namespace. An executor names {@code networks.host} and {@code networks.bridge}
 *     among the fields that it honours
 */
public record TaskNetwork(String namespace, String resolvConf, String predefined) {

    /** The task belongs to no network; the executor connects it as it sees fit. */
    public static final TaskNetwork NONE = new TaskNetwork("", "");

    /** A network that is not predefined. */
    public TaskNetwork(String namespace, String resolvConf) {
        this(namespace, resolvConf, "");
    }

    /** Whether there is no namespace to join. */
    public boolean isNone() {
        return namespace.isEmpty();
    }
}
