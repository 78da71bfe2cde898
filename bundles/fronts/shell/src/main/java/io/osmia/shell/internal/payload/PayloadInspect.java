package io.osmia.shell.internal.payload;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.osmia.client.trial.PayloadKind;
import io.osmia.shell.internal.command.InspectCommand;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.text.Age;
import io.osmia.shell.internal.text.Summary;
import io.osmia.text.VisibleText;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.SecretSpec;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "inspect")
final class PayloadInspect extends InspectCommand<Message> {

    @Parameters(paramLabel = "NAME", description = "Name, ID or ID prefix.")
    private String given = "";

    private final PayloadKind kind;

    PayloadInspect(NodeConnection session, PayloadKind kind) {
        super(session);
        this.kind = kind;
    }

    @Override
    protected Message find() {
        return kind.catalog(session.client()).get(given);
    }

    @Override
    protected void print(Message object) {
        Secret shown = PayloadKind.asSecret(object);
        SecretSpec spec = shown.getSpec();
        Summary summary = new Summary().line("ID", shown.getId())
                .line("Name", spec.getAnnotations().getName())
                .pairs("Labels", spec.getAnnotations().getLabelsMap())
                .line("Created", Age.of(shown.getMeta().getCreatedAt(), session.now()))
                .optional("Template Driver", spec.getTemplating().getName())
                .optional("Driver", spec.getDriver().getName());
        ByteString data = kind == PayloadKind.CONFIG ? spec.getData() : ByteString.EMPTY;
        if (kind == PayloadKind.CONFIG) {
            summary.line("Size", data.size() + " bytes")
                    .optional("Data", isText(data) ? "" : "binary data; --format json has it in base64");
        }
        summary.print(session.out());
        if (!data.isEmpty() && isText(data)) {
            session.out().println();
            session.out().println(VisibleText.lines(data.toStringUtf8().stripTrailing()));
        }
    }

    /** Whether the data is UTF-8 without control characters, which a terminal would execute. */
    private static boolean isText(ByteString data) {
        return data.isValidUtf8()
                && data.toStringUtf8().chars().noneMatch(c -> c < ' ' && c != '\n' && c != '\t' && c != '\r');
    }
}
