package io.osmia.shell.internal.network;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NetworkTexts;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.TaskTexts;
import io.osmia.wire.swarmkit.AttachNetworkRequest;
import io.osmia.wire.swarmkit.DetachNetworkRequest;
import io.osmia.wire.swarmkit.GetTaskRequest;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "connect", description = "Connect a container on this machine to a network, and print its address there.", sortOptions = false, footer = {
    "", "The network must be created with --attachable. For example, to use a database's client:",
    "  docker run -dit --name client redis sh",
    "  osmia network connect back client",
    "  docker exec -it client redis-cli -h db"})
final class NetworkConnect extends SessionCommand {

    static final Duration POLL = Duration.ofMillis(100);
    static final Duration PATIENCE = Duration.ofSeconds(30);

    @Parameters(paramLabel = "NETWORK", description = "Name, ID or ID prefix.")
    private String network = "";

    @Parameters(paramLabel = "CONTAINER", description = "Name or id of a container that runs here in Docker or Podman.")
    private String container = "";

    @Option(names = "--ip", paramLabel = "ADDRESS", description = "IP address of the container. Default: a free address.")
    private String address = "";

    NetworkConnect(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        session.out().println(WorkerSocket.of(session)
                .map(worker -> worker.connect(network, container, address))
                .orElseGet(this::connectOnManager));
    }

    /** Uses only calls that SwarmKit has too. */
    private String connectOnManager() {
        Network found = session.client().networks().get(network);
        AttachNetworkRequest.Builder request = AttachNetworkRequest.newBuilder().setContainerId(container);
        request.getConfigBuilder().setTarget(found.getId());
        if (!address.isEmpty()) {
            request.getConfigBuilder().addAddresses(address);
        }
        String id = session.attachments().attachNetwork(request.build()).getAttachmentId();
        Instant end = session.now().plus(PATIENCE);
        Task task = task(id);
        while (task.getStatus().getState() != TaskState.RUNNING) {
            boolean waits = task.getStatus().getStateValue() < TaskState.RUNNING_VALUE;
            boolean hasNoAddress = task.getStatus().getState() == TaskState.NEW && !TaskTexts.why(task).isEmpty();
            if (!waits || hasNoAddress || !session.now().isBefore(end)) {
                session.attachments().detachNetwork(DetachNetworkRequest.newBuilder().setAttachmentId(id).build());
                String why = TaskTexts.why(task).isEmpty() ? "it is still " + task.getStatus().getState()
                        : TaskTexts.why(task);
                throw Failure.refused("container " + container + " was not connected: " + why);
            }
            session.surroundings().pause().accept(POLL);
            task = task(id);
        }
        return NetworkTexts.address(found.getId(), task);
    }

    private Task task(String id) {
        return session.upToDateControl()
                .getTask(GetTaskRequest.newBuilder().setTaskId(id).build())
                .getTask();
    }
}
