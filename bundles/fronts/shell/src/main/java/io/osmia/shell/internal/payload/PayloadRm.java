package io.osmia.shell.internal.payload;

import io.osmia.client.trial.ControlRequests;
import io.osmia.client.trial.PayloadKind;
import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.EachOf;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.wire.swarmkit.Secret;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "rm")
final class PayloadRm extends SessionCommand {

    @Parameters(paramLabel = "NAME", arity = "1..*", description = "Names, IDs or ID prefixes.")
    private List<String> all = new ArrayList<>();

    private final PayloadKind kind;

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    PayloadRm(NodeConnection session, PayloadKind kind) {
        super(session);
        this.kind = kind;
    }

    @Override
    protected void run() {
        EachOf.these(all, given -> {
            Secret found = PayloadKind.asSecret(kind.catalog(session.client()).get(given));
            ControlRequests.write(session.client(), kind.remove(found.getId()));
            output.print(session, found.getId(), given, found.getSpec().getAnnotations().getName() + " removed");
        });
    }
}
