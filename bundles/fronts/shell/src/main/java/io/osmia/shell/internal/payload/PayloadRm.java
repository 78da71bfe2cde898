package io.osmia.shell.internal.payload;

import com.google.protobuf.Message;
import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.EachOf;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "rm")
final class PayloadRm<T extends Message> extends SessionCommand {

    @Parameters(paramLabel = "NAME", arity = "1..*", description = "Names, ids or starts of ids.")
    private List<String> all = new ArrayList<>();

    private final PayloadKind<T> kind;

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    PayloadRm(NodeConnection session, PayloadKind<T> kind) {
        super(session);
        this.kind = kind;
    }

    @Override
    protected void run() {
        EachOf.these(all, given -> {
            T found = kind.find(session, given);
            kind.remove(session, kind.id(found));
            output.print(session, kind.id(found), given, kind.annotations(found).getName() + " removed");
        });
    }
}
