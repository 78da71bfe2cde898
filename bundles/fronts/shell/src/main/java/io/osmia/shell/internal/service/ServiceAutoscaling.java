package io.osmia.shell.internal.service;

import io.osmia.settings.ServiceSettings;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.text.VisibleText;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.GetAutoscalingRequest;
import io.osmia.wire.osmia.GetAutoscalingResponse;
import io.osmia.wire.osmia.ScaleChange;
import io.osmia.wire.swarmkit.Service;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "autoscaling", description = "Show the load of a service with autoscaling, and the last changes of its replicas.")
final class ServiceAutoscaling extends SessionCommand {

    @Parameters(paramLabel = "SERVICE", description = "Name, ID or ID prefix.")
    private String service = "";

    @Mixin
    private final OutputOptions output = new OutputOptions();

    ServiceAutoscaling(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        Service scaled = session.client().services().get(service);
        GetAutoscalingResponse answer =
                session.autoscaling()
                        .getAutoscaling(GetAutoscalingRequest.newBuilder().setServiceId(scaled.getId()).build());
        if (output.printedJson(session.out(), answer)) {
            return;
        }
        session.out().println("Settings: "
                + VisibleText.line(
                        scaled.getSpec().getAnnotations().getLabelsOrDefault(ServiceSettings.AUTOSCALE.key(), "")));
        session.out().println("Replicas: " + scaled.getSpec().getReplicated().getReplicas());
        session.out().println("State:    " + VisibleText.message(answer.getState()));
        if (answer.getChangesCount() > 0) {
            TextTable table = new TextTable("Time", "From", "To", "Reason");
            for (ScaleChange change : answer.getChangesList().reversed()) {
                table.row(Times.of(change.getTime()).truncatedTo(ChronoUnit.SECONDS).toString(),
                        Long.toString(change.getFrom()),
                        Long.toString(change.getTo()), change.getReason());
            }
            session.out().println();
            table.print(session.out());
        }
    }
}
