package io.osmia.shell.internal.service;

import io.osmia.shell.internal.command.Entry;
import java.util.List;

/** {@code osmia service} (rule 10.3). */
public final class ServiceCommands {

    public static final Entry GROUP = Entry.group(
            "service",
            "Manage services.",
            List.of(
                    Entry.command("create", ServiceCreate::new).calling("Control/CreateService"),
                    Entry.command("ls", ServiceLs::new).calling("Control/ListServices"),
                    Entry.command("inspect", ServiceInspect::new).calling("Control/GetService"),
                    Entry.command("update", ServiceUpdate::new).calling("Control/UpdateService"),
                    Entry.command("restart", ServiceRestart::new).calling("Control/UpdateService"),
                    Entry.command("stop", ServiceStop::new).calling("LocalVolumes/StopSlot"),
                    Entry.command("start", ServiceStart::new).calling("LocalVolumes/StartSlot"),
                    Entry.command("promote", ServicePromote::new).calling("Promotions/PromoteService"),
                    Entry.command("rollback", ServiceRollback::new).calling("Control/UpdateService"),
                    Entry.command("history", ServiceHistory::new).calling("Revisions/ListRevisions"),
                    Entry.command("scale", ServiceScale::new).calling("Control/UpdateService"),
                    Entry.command("rebalance", ServiceRebalance::new).calling("Rebalancing/Rebalance"),
                    Entry.command("autoscaling", ServiceAutoscaling::new).calling("Autoscaling/GetAutoscaling"),
                    Entry.command("run", ServiceRun::new).calling("Jobs/RunJob"),
                    Entry.command("runs", ServiceRuns::new).calling("Jobs/ListJobRuns"),
                    Entry.command("ps", ServicePs::new).calling("Tasks/ListTaskConditions"),
                    Entry.command("top", ServiceTop::new).calling("Statistics/ListUsage"),
                    Entry.command("logs", ServiceLogs::new, "log").calling("Logs/SubscribeLogs"),
                    Entry.command("rm", ServiceRm::new).calling("Control/RemoveService")),
            "svc");

    private ServiceCommands() {}
}
