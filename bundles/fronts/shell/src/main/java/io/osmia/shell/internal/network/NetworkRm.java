package io.osmia.shell.internal.network;

import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.EachOf;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.RemoveNetworkRequest;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "rm", description = "Remove networks that no service uses.")
final class NetworkRm extends SessionCommand {

    @Parameters(paramLabel = "NETWORK", arity = "1..*", description = "Names, IDs or ID prefixes.")
    private List<String> networks = new ArrayList<>();

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    NetworkRm(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        EachOf.these(networks, given -> {
            Network found = session.client().networks().get(given);
            session.control()
                    .removeNetwork(RemoveNetworkRequest.newBuilder().setNetworkId(found.getId()).build());
            output.print(session, found.getId(), given,
                    "network " + found.getSpec().getAnnotations().getName() + " removed");
        });
    }
}
