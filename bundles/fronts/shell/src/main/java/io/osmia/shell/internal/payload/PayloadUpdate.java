package io.osmia.shell.internal.payload;

import com.google.protobuf.Message;
import io.osmia.client.OptimisticUpdate;
import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.LabelFlags;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.wire.swarmkit.Annotations;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Changes the labels of a secret or config; nothing else can be changed (rule 1.7.4). */
@Command(name = "update")
final class PayloadUpdate<T extends Message> extends SessionCommand {

    @Parameters(paramLabel = "NAME", description = "Name, id or the start of an id.")
    private String given = "";

    @Mixin
    private final LabelFlags labels = new LabelFlags();

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    private final PayloadKind<T> kind;

    PayloadUpdate(NodeConnection session, PayloadKind<T> kind) {
        super(session);
        this.kind = kind;
    }

    @Override
    protected void run() {
        T updated = OptimisticUpdate.of(() -> {
            T found = kind.find(session, given);
            Annotations.Builder annotations = kind.annotations(found).toBuilder();
            labels.mergeInto(annotations);
            if (annotations.build().equals(kind.annotations(found))) {
                throw Failure.refused("no changes detected");
            }
            kind.update(session, found, annotations.build());
            return found;
        });
        output.print(session, kind.id(updated), kind.id(updated),
                kind.annotations(updated).getName() + " has other labels now");
    }
}
