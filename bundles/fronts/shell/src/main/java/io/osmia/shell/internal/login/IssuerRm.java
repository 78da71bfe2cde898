package io.osmia.shell.internal.login;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.wire.osmia.IssuerName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "rm", description = "Remove an issuer. Certificates that were issued for it stay valid for up to an hour.")
final class IssuerRm extends SessionCommand {

    @Parameters(paramLabel = "NAME", description = "Name of the entry.")
    private String name = "";

    IssuerRm(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        LoginCommands.stub(session.client().channel()).removeIssuer(IssuerName.newBuilder().setName(name).build());
        session.out().println(name);
    }
}
