package io.osmia.shell.internal.payload;

import com.google.protobuf.Message;
import io.osmia.client.trial.PayloadKind;
import io.osmia.shell.internal.command.ListCommand;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.text.Age;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.wire.Times;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;

/** Lists secrets or configs, the newest first (rule 10.4.4). */
@Command(name = "ls")
final class PayloadLs extends ListCommand<Message> {

    private final PayloadKind kind;

    PayloadLs(NodeConnection session, PayloadKind kind) {
        super(session);
        this.kind = kind;
    }

    @Override
    protected List<Message> ask() {
        return kind.catalog(session.client()).list().stream().map(Message.class::cast)
                .sorted(Comparator.comparing(PayloadLs::created).reversed().thenComparing(this::id))
                .toList();
    }

    private static Instant created(Message object) {
        return Times.of(PayloadKind.asSecret(object).getMeta().getCreatedAt());
    }

    @Override
    protected void print(List<Message> objects) {
        TextTable table = new TextTable(row("ID", "Name", "Driver", "Created"));
        objects.stream().map(PayloadKind::asSecret).forEach(object -> table.row(row(
                object.getId(),
                object.getSpec().getAnnotations().getName(),
                object.getSpec().getDriver().getName(),
                Age.of(object.getMeta().getCreatedAt(), session.now()))));
        table.print(session.out());
    }

    private String[] row(String id, String name, String driver, String created) {
        return kind == PayloadKind.SECRET ? new String[] {id, name, driver, created} : new String[] {id, name, created};
    }
}
