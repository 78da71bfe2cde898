package io.osmia.shell.internal.service;

import com.google.protobuf.Message;
import io.osmia.model.FieldDifference;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.text.Age;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.wire.osmia.ListRevisionsRequest;
import io.osmia.wire.osmia.ServiceRevision;
import io.osmia.wire.swarmkit.Service;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "history", description = "List the last ten revisions of a service, with time and author.")
final class ServiceHistory extends SessionCommand {

    @Parameters(paramLabel = "SERVICE", description = "Name, ID or ID prefix.")
    private String service = "";

    @Mixin
    private final OutputOptions output = new OutputOptions();

    ServiceHistory(NodeConnection session) {
        super(session);
    }

    static List<ServiceRevision> ask(NodeConnection session, Service service) {
        return session.revisions()
                .listRevisions(ListRevisionsRequest.newBuilder().setServiceId(service.getId()).build())
                .getRevisionsList();
    }

    @Override
    protected void run() {
        List<ServiceRevision> revisions = ask(session, session.client().services().get(service));
        if (output.printedJson(session.out(), revisions)) {
            return;
        }
        TextTable table = new TextTable("Revision", "Created", "Author", "Image", "Changed");
        for (int i = revisions.size() - 1; i >= 0; i--) {
            ServiceRevision revision = revisions.get(i);
            boolean comparable = i > 0 && revision.hasSpec() && revisions.get(i - 1).hasSpec();
            table.row(
                    revision.getNumber() + (i == revisions.size() - 1 ? " (current)" : ""),
                    revision.hasTime() ? Age.of(revision.getTime(), session.now()) : "",
                    revision.getAuthor(),
                    revision.hasSpec()
                            ? revision.getSpec().getTask().getContainer().getImage().replaceFirst("@.*", "")
                            : "(spec not kept)",
                    comparable ? String.join(", ", changed(revisions.get(i - 1).getSpec(), revision.getSpec())) : "");
        }
        table.print(session.out());
    }

    /** The names of the fields that differ. The number of replicas is not part of a revision. */
    static List<String> changed(Message before, Message after) {
        Set<String> opened = Set.of("annotations", "task", "task.container");
        return FieldDifference.between(before, after, each -> !opened.contains(each.path()))
                .filter(each -> each.inValue() && !each.path().equals("replicated"))
                .map(each -> each.field().getName().replace('_', ' '))
                .toList();
    }
}
