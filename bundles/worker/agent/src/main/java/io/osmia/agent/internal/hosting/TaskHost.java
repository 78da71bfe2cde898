package io.osmia.agent.internal.hosting;

import io.osmia.agent.internal.volumes.TaskVolumes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** What this node provides to its tasks: executors, networks, volumes and sockets. Thread-safe. */
@Component(service = TaskHost.class)
public final class TaskHost {

    private final ExecutorRegistry executors;
    private final ExecutorChoice choice;
    private final NodeNetworks networks = new NodeNetworks();
    private volatile TaskVolumes volumes = TaskVolumes.NONE;
    private volatile TaskSockets sockets = TaskSockets.NONE;
    private final DataGuard data = new DataGuard();
    private final ImageFetches images = new ImageFetches();
    private volatile TaskLeftovers leftovers = TaskLeftovers.NONE;

    @Activate
    public TaskHost(@Reference ExecutorRegistry executors) {
        this.executors = executors;
        this.choice = new ExecutorChoice(executors, networks);
    }

    public ExecutorRegistry executors() {
        return executors;
    }

    public ExecutorChoice choice() {
        return choice;
    }

    /** The networks that tasks can belong to. */
    public NodeNetworks networks() {
        return networks;
    }

    /** The cluster volumes that tasks can mount. */
    public TaskVolumes volumes() {
        return volumes;
    }

    /** Sets the cluster volumes of this node. Call it before the first task arrives. */
    public void use(TaskVolumes those) {
        volumes = those;
    }

    public TaskLeftovers leftovers() {
        return leftovers;
    }

    public void use(TaskLeftovers those) {
        leftovers = those;
    }

    public DataGuard data() {
        return data;
    }

    public ImageFetches images() {
        return images;
    }

    public TaskSockets sockets() {
        return sockets;
    }

    /** Sets the Docker sockets of this node's tasks. Call it before the first task arrives. */
    public void use(TaskSockets those) {
        sockets = those;
    }
}
