package io.osmia.shell.internal.service;

import io.osmia.settings.Schedule;
import io.osmia.settings.UpdateTimes;
import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.service.progress.WaitOptions;
import io.osmia.wire.osmia.RunJobRequest;
import io.osmia.wire.swarmkit.Service;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "run", description = "Start a run of a job now.")
final class ServiceRun extends SessionCommand {

    @Parameters(paramLabel = "SERVICE", description = "Name, ID or ID prefix.")
    private String service = "";

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    @Mixin
    private final WaitOptions waiting = new WaitOptions();

    ServiceRun(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        waiting.check();
        Service job = session.client().services().get(service);
        if (waiting.isAsked() && Schedule.isPeriodic(job.getSpec())) {
            RunWait run = new RunWait(session, job);
            request(job);
            run.await(waiting.timeout().orElse(UpdateTimes.COMMAND_TIMEOUT));
        } else {
            request(job);
            waiting.await(session, job, false, output.isQuiet());
        }
    }

    private void request(Service job) {
        boolean queued =
                session.jobs().runJob(RunJobRequest.newBuilder().setServiceId(job.getId()).build()).getQueued();
        output.print(session, job.getId(), job.getId(), "job " + job.getSpec().getAnnotations().getName()
                + (queued ? " runs again when its current run has ended" : " runs"));
    }
}
