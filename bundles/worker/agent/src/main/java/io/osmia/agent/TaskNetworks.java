package io.osmia.agent;

import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskNetwork;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** The networks of tasks on this node. Thread-safe. */
public interface TaskNetworks {

    /** Why tasks on this node cannot belong to networks; empty when they can. */
    String objection();

    /** Labels for the description of a node that has networks, such as its routes and its key. */
    Map<String, String> labels();

    /** The paths of the task's network namespace and {@code resolv.conf}; the file exists after {@link #writeResolvConf}. */
    TaskNetwork of(String taskId);

    /**
     * Writes the task's {@code resolv.conf}. It does not wait for the networks.
     *
     * @throws ExecutorException temporary; permanent when the task's DNS settings are invalid
     */
    void writeResolvConf(Task task) throws ExecutorException;

    /**
     * Waits until this node has the networks of the task.
     *
     * @throws ExecutorException temporary
     */
    void awaitNetworks(Task task) throws ExecutorException, InterruptedException;

    /**
     * Connects a prepared task to its networks; does nothing when it is connected already.
     *
     * @param holder a process in the network namespace of the task; empty for a namespace that is made here
     * @param hostPorts ports of this machine that are to lead to the task
     * @throws ExecutorException temporary; permanent when a program of the machine has one of the ports
     */
    void connect(Task task, OptionalLong holder, List<PortConfig> hostPorts)
            throws ExecutorException, InterruptedException;

    /** Opens a TCP socket in the network namespace with this path, which needs root. Only for platform threads. */
    SocketChannel socket(Path namespace) throws IOException;

    /** The ports in mode host of a connected task, with the numbers that the node has chosen. */
    List<PortConfig> hostPorts(String taskId);

    /**
     * Waits until no node sends new connections to a task that is to stop, at most for the configured time.
     *
     * @return how much longer the task has to run before its stop signal
     */
    Duration awaitWithdrawal(String taskId) throws InterruptedException;

    /** Removes the task's interfaces, ports and files, as far as they exist. */
    void disconnect(String taskId) throws InterruptedException;

    /** Removes every trace of the networks from this machine: the node leaves the cluster, and has no tasks any more. */
    void leave() throws InterruptedException;
}
