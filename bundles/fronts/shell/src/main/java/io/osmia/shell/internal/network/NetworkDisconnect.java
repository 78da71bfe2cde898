package io.osmia.shell.internal.network;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.shell.internal.text.Words;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.GetManagerStatusRequest;
import io.osmia.wire.swarmkit.DetachNetworkRequest;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "disconnect", description = "Disconnect a container on this machine from a network. The container keeps running.")
final class NetworkDisconnect extends SessionCommand {

    @Parameters(paramLabel = "NETWORK", description = "Name, ID or ID prefix.")
    private String network = "";

    @Parameters(paramLabel = "CONTAINER", description = "The container, as it was named in 'osmia network connect'.")
    private String container = "";

    NetworkDisconnect(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        WorkerSocket.of(session).ifPresentOrElse(worker -> worker.disconnect(network, container),
                this::disconnectOnManager);
        if (AtTerminal.is(session.out())) {
            Words.print(session.out(), "", VisibleText.line("container " + container + " has left network " + network));
        }
    }

    private void disconnectOnManager() {
        Network found = session.client().networks().get(network);
        List<Task> connected = connected(found.getId());
        if (connected.isEmpty()) {
            throw Failure.refused("container " + container + " of this machine is not in network " + network
                    + "; 'osmia network inspect " + network + "' lists its members");
        }
        for (Task task : connected) {
            session.attachments()
                    .detachNetwork(DetachNetworkRequest.newBuilder().setAttachmentId(task.getId()).build());
        }
        Instant end = session.now().plus(NetworkConnect.PATIENCE);
        while (!connected(found.getId()).isEmpty()) {
            if (!session.now().isBefore(end)) {
                throw Failure.timedOut("container " + container + " is still in network " + network
                        + "; the node is busy, and will disconnect it later");
            }
            session.surroundings().pause().accept(NetworkConnect.POLL);
        }
    }

    private List<Task> connected(String networkId) {
        String node = session.managerState()
                .getManagerStatus(GetManagerStatusRequest.getDefaultInstance())
                .getStatus()
                .getMember()
                .getNodeId();
        ListTasksRequest.Filters.Builder here =
                ListTasksRequest.Filters.newBuilder().addNodeIds(node).addRuntimes("attachment");
        return session.upToDateControl()
                .listTasks(ListTasksRequest.newBuilder().setFilters(here).build())
                .getTasksList()
                .stream()
                .filter(task -> task.getSpec().getAttachment().getContainerId().equals(container)
                        && task.getSpec().getNetworks(0).getTarget().equals(networkId))
                .toList();
    }
}
