package io.osmia.shell.internal.payload;

import io.osmia.client.OptimisticUpdate;
import io.osmia.client.trial.ControlRequests;
import io.osmia.client.trial.PayloadKind;
import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.LabelFlags;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Secret;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Changes the labels of a secret or config; nothing else can be changed (rule 1.7.4). */
@Command(name = "update")
final class PayloadUpdate extends SessionCommand {

    @Parameters(paramLabel = "NAME", description = "Name, ID or ID prefix.")
    private String given = "";

    @Mixin
    private final LabelFlags labels = new LabelFlags();

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    private final PayloadKind kind;

    PayloadUpdate(NodeConnection session, PayloadKind kind) {
        super(session);
        this.kind = kind;
    }

    @Override
    protected void run() {
        Secret updated = OptimisticUpdate.of(() -> {
            Secret found = PayloadKind.asSecret(kind.catalog(session.client()).get(given));
            Annotations.Builder annotations = found.getSpec().getAnnotations().toBuilder();
            labels.mergeInto(annotations);
            if (annotations.build().equals(found.getSpec().getAnnotations())) {
                throw Failure.refused("no changes detected");
            }
            ControlRequests.write(session.client(), kind.relabel(found, annotations.build()));
            return found;
        });
        output.print(session, updated.getId(), updated.getId(),
                updated.getSpec().getAnnotations().getName() + " has updated labels");
    }
}
