package io.osmia.shell.internal.network;

import io.osmia.shell.internal.command.ListCommand;
import io.osmia.shell.internal.command.NetworkTexts;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.wire.swarmkit.IPAMConfig;
import io.osmia.wire.swarmkit.ListNetworksRequest;
import io.osmia.wire.swarmkit.Network;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

@Command(name = "ls", description = "List networks.")
final class NetworkLs extends ListCommand<Network> {

    NetworkLs(NodeConnection session) {
        super(session);
    }

    @Override
    protected List<Network> ask() {
        return session.control().listNetworks(ListNetworksRequest.getDefaultInstance()).getNetworksList().stream()
                .sorted(Comparator.comparing((Network network) -> network.getSpec().getAnnotations().getName())
                        .thenComparing(Network::getId))
                .toList();
    }

    @Override
    protected void print(List<Network> networks) {
        TextTable table = new TextTable("ID", "Name", "Driver", "Subnet");
        for (Network network : networks) {
            table.row(
                    network.getId(),
                    network.getSpec().getAnnotations().getName(),
                    NetworkTexts.driver(network),
                    NetworkTexts.ipam(network).getConfigsList().stream()
                            .map(IPAMConfig::getSubnet)
                            .collect(Collectors.joining(", ")));
        }
        table.print(session.out());
    }
}
