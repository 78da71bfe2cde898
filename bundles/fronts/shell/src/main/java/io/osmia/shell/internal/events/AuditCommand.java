package io.osmia.shell.internal.events;

import io.osmia.shell.internal.command.Entry;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.SinceFlag;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.shell.internal.text.Words;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.AuditRecord;
import io.osmia.wire.osmia.ListAuditRecordsRequest;
import io.osmia.wire.osmia.ListAuditRecordsResponse;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code osmia audit} (rule 7.9.8). */
@Command(name = "audit", description = "Show who changed what, ran a program in a task, or was refused.")
public final class AuditCommand extends SessionCommand {

    public static final Entry ENTRY = Entry.command("audit", AuditCommand::new).calling("Audit/ListAuditRecords");

    @Option(names = "--since", paramLabel = "TIME", description = "Only records since then, such as 2026-01-31T12:00:00Z or 10m.")
    private @Nullable String since;

    @Option(names = "--name", paramLabel = "NAME", description = "Only records of this certificate or SSH key.")
    private String name = "";

    @Option(names = "--object", paramLabel = "NAME|ID", description = "Only records about this object.")
    private String object = "";

    @Option(names = "--changes", description = "Do not show denied requests.")
    private boolean changes;

    @Option(names = "--tail", paramLabel = "N", description = "Number of latest records to show, at most 1000. Default: 100.")
    private int tail = 100;

    @Mixin
    private final OutputOptions output = new OutputOptions();

    private AuditCommand(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        ListAuditRecordsRequest request = request();
        ListAuditRecordsResponse answer = session.audit().listAuditRecords(request);
        if (!output.printedJson(session.out(), answer.getRecordsList())) {
            print(answer.getRecordsList());
        }
        for (String manager : answer.getMissingManagersList()) {
            Words.print(session.err(), "", "osmia: the records of manager " + manager
                    + " are missing: it does not answer");
        }
    }

    private ListAuditRecordsRequest request() {
        if (tail < 1) {
            throw Failure.usage("--tail takes a number from 1 to 1000, not " + tail);
        }
        ListAuditRecordsRequest.Builder request =
                ListAuditRecordsRequest.newBuilder().setLimit(tail).setName(name).setObject(object)
                        .setChangesOnly(changes);
        if (since != null) {
            request.setSince(Times.of(SinceFlag.parse(since, session.now())));
        }
        return request.build();
    }

    private void print(List<AuditRecord> records) {
        TextTable table = new TextTable("Time", "Name", "Way", "Method", "Object", "Result");
        for (AuditRecord record : records) {
            table.row(
                    Times.of(record.getTime()).truncatedTo(ChronoUnit.SECONDS).toString(),
                    record.getName(),
                    record.getWay(),
                    record.getMethod(),
                    record.getObject().isEmpty() ? record.getObjectId() : record.getObject(),
                    record.getResult());
        }
        table.print(session.out());
    }
}
