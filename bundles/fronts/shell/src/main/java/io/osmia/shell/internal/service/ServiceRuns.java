package io.osmia.shell.internal.service;

import io.osmia.model.GoDuration;
import io.osmia.settings.Schedule;
import io.osmia.settings.ServiceSettings;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.text.Age;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.JobRun;
import io.osmia.wire.osmia.JobRuns;
import io.osmia.wire.osmia.ListJobRunsRequest;
import io.osmia.wire.swarmkit.Service;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "runs", description = "List the next run and the last runs of a periodic job.")
final class ServiceRuns extends SessionCommand {

    @Parameters(paramLabel = "SERVICE", description = "Name, ID or ID prefix.")
    private String service = "";

    @Mixin
    private final OutputOptions output = new OutputOptions();

    ServiceRuns(NodeConnection session) {
        super(session);
    }

    /** The runs of the periodic jobs among the services, by id. Without such a job the manager need not know the call. */
    static Map<String, JobRuns> ask(NodeConnection session, List<Service> services) {
        List<String> ids = services.stream()
                .filter(service -> Schedule.isPeriodic(service.getSpec()))
                .map(Service::getId)
                .toList();
        return ids.isEmpty()
                ? Map.of()
                : session.jobs().listJobRuns(ListJobRunsRequest.newBuilder().addAllServiceIds(ids).build())
                        .getJobsList().stream()
                        .collect(Collectors.toMap(JobRuns::getServiceId, job -> job));
    }

    @Override
    protected void run() {
        Service job = session.client().services().get(service);
        if (!Schedule.isPeriodic(job.getSpec())) {
            throw Failure.refused("service " + service + " has no schedule; 'osmia service ps' lists its tasks");
        }
        JobRuns runs = ask(session, List.of(job)).getOrDefault(job.getId(), JobRuns.getDefaultInstance());
        if (output.printedJson(session.out(), runs)) {
            return;
        }
        DateTimeFormatter time = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss z", Locale.ROOT).withZone(
                ServiceSettings.ZONE.of(job.getSpec()));
        TextTable table = new TextTable("Run", "Due", "Result", "Duration");
        if (runs.hasNextDue()) {
            table.row("", time.format(Times.of(runs.getNextDue())), Age.until(runs.getNextDue(), session.now()), "");
        }
        if (runs.hasQueued()) {
            table.row("", time.format(Times.of(runs.getQueued().getDue())), "queued", "");
        }
        for (JobRun run : runs.getRunsList().reversed()) {
            table.row(
                    run.hasStarted() ? Long.toString(run.getIteration()) : "",
                    time.format(Times.of(run.getDue())) + (run.getRequested() ? " (by hand)" : ""),
                    run.getResult().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                    run.hasStarted() ? duration(run) : "");
        }
        table.print(session.out());
    }

    private String duration(JobRun run) {
        Instant end = run.hasEnded() ? Times.of(run.getEnded()) : session.now();
        long tenths = Math.max(0, Duration.between(Times.of(run.getStarted()), end).toMillis() / 100);
        return GoDuration.format(Times.of(Duration.ofMillis(100 * tenths)));
    }
}
