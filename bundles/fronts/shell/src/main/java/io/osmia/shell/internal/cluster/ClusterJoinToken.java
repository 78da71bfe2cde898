package io.osmia.shell.internal.cluster;

import io.osmia.model.Subnet;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.shell.internal.text.Words;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.KeyRotation;
import io.osmia.wire.swarmkit.ListClustersRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "join-token", description = "Print the command that joins another machine as a worker or manager.", footer = {
    "", "Anyone with a token can join: keep the manager token as secret as a password.",
    "Nodes that have joined do not need it any more; rotating it does not affect them."})
final class ClusterJoinToken extends SessionCommand {

    /** The role of the joining node. */
    enum Role {
        WORKER,
        MANAGER
    }

    @Parameters(paramLabel = "worker|manager", description = "Role of the new node.")
    private Role role = Role.WORKER;

    @Option(names = "--rotate", description = "Rotate the join token; the previous token becomes invalid.")
    private boolean rotate;

    @Option(names = {"-q", "--quiet"}, description = "Print only the token.")
    private boolean quiet;

    ClusterJoinToken(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        if (rotate) {
            Clusters.rotate(session, KeyRotation.newBuilder()
                    .setWorkerJoinToken(role == Role.WORKER)
                    .setManagerJoinToken(role == Role.MANAGER)
                    .build());
        }
        String token = token();
        if (quiet) {
            session.out().println(token);
            return;
        }
        String address = address();
        String kind = role == Role.WORKER ? "worker" : "manager";
        if (address.matches("(127\\.[0-9.]+|localhost|\\[[0:]+1]):[0-9]+")) {
            Words.print(session.out(), "",
                    "No other machine can join: the manager has a loopback address, as with quickstart. For several machines,"
                            + " start it with 'osmia node' and an address of its network. To add a " + kind
                            + " on this machine, give this command a state directory and a port of its own:");
        } else {
            if (Subnet.isPublic(address.replaceFirst(":[0-9]+$", ""))) {
                Words.print(session.out(), "",
                        "The address below is public. If the machines share a private network, let the"
                                + " first node join at this manager's private address: the cluster then uses that network.");
            }
            session.out().println("To add a " + kind + " to this cluster, run on its machine:");
        }
        session.out().println();
        String command = "    osmia node --join-addr " + address + " --join-token ";
        if (command.length() + token.length() <= AtTerminal.columns(session.out())) {
            session.out().println(command + token);
            return;
        }
        // a token is longer than most terminals are wide; the quotes keep its parts together when the lines are pasted
        int half = token.lastIndexOf('-') + 1;
        session.out().println(command + "'");
        session.out().println("        " + token.substring(0, half));
        session.out().println("        " + token.substring(half) + "'");
    }

    /** Reads linearizably, so that the token from before a rotation is never printed. */
    private String token() {
        JoinTokens tokens = session.upToDateControl().listClusters(ListClustersRequest.getDefaultInstance())
                .getClustersList()
                .stream()
                .findFirst()
                .orElseThrow(() -> Failure.refused("this node knows of no cluster yet; try again"))
                .getRootCa()
                .getJoinTokens();
        if (tokens.getWorker().isEmpty()) {
            throw Failure.refused("this certificate does not allow that: viewers do not see the join tokens");
        }
        return role == Role.WORKER ? tokens.getWorker() : tokens.getManager();
    }

    private String address() {
        return ManagerNodes.address(session)
                .orElseThrow(() -> Failure.refused(
                        "no manager is reachable, so there is no address to join at; 'osmia node ls' shows them"));
    }
}
