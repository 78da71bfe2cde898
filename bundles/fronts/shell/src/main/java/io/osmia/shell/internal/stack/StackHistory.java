package io.osmia.shell.internal.stack;

import io.osmia.client.DeploymentCatalog;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.text.Age;
import io.osmia.shell.internal.text.DeploymentText;
import io.osmia.shell.internal.text.ProtoJson;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.shell.internal.text.Words;
import io.osmia.stack.StackRollback;
import io.osmia.text.VisibleText;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.StackRevision;
import io.osmia.wire.osmia.StackServiceChange;
import java.io.PrintStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "history", description = "List the last ten deployments of a stack, with author and result.")
final class StackHistory extends SessionCommand {

    /** Follows the id of a deployment in the revision that takes it back. */
    private static final String ROLLBACK = ".rollback";

    @Parameters(paramLabel = "STACK", description = "Name of the stack.")
    private String name = "";

    @Option(names = "--revision", paramLabel = "N", description = "Show only this revision, with its warnings and mounts.")
    private @Nullable Long chosen;

    @Mixin
    private final OutputOptions output = new OutputOptions();

    private List<Deployment> deployments = List.of();

    StackHistory(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        deployments = session.client().deployments().list(StackName.checked(name));
        requireServices();
        StackRollback history = new StackRun(session, name).history();
        List<StackRevision> revisions = history.revisions().stream()
                .filter(revision -> chosen == null || revision.getNumber() == chosen).toList();
        if (chosen != null && revisions.isEmpty()) {
            throw Failure.refused(
                    "stack " + name + " has no revision " + chosen + "; 'osmia stack history " + name + "' lists them");
        }
        if (output.isJson()) {
            ProtoJson.printArray(session.out(), revisions, this::json);
            return;
        }
        printTable(revisions, history.current());
        if (chosen == null) {
            printList("Deployments without a revision:", withoutRevision(revisions));
        }
        if (!revisions.isEmpty()) {
            printDetails(revisions.getLast());
        }
    }

    /** The deployments of a stack outlive its services for some minutes, and this is the only place that shows their failure. */
    private void requireServices() {
        try {
            StackName.services(session, name);
        } catch (Failure none) {
            if (!deployments.isEmpty() && deployments.getLast().hasFailure()) {
                Warning.print(session, "the last deployment of stack " + name + ", " + summary(deployments.getLast()));
            }
            throw none;
        }
    }

    /** The deployment that has made the revision, also by its rollback. */
    private Optional<Deployment> deployment(StackRevision revision) {
        return deployments.stream().filter(deployment -> hasMade(deployment, revision)).findFirst();
    }

    private static boolean hasMade(Deployment deployment, StackRevision revision) {
        return revision.getDeployment().equals(deployment.getId() + (isRollback(revision) ? ROLLBACK : ""));
    }

    private static boolean isRollback(StackRevision revision) {
        return revision.getDeployment().endsWith(ROLLBACK);
    }

    private String json(StackRevision revision) {
        return deployment(revision).map(deployment -> ProtoJson.object(revision, "result", deployment))
                .orElseGet(() -> ProtoJson.object(revision));
    }

    private void printTable(List<StackRevision> revisions, long current) {
        TextTable table = new TextTable("Revision", "Created", "Author", "Changed", "State", "Source", "Message");
        for (StackRevision revision : revisions.reversed()) {
            Optional<Deployment> deployment = deployment(revision);
            boolean rollback = isRollback(revision);
            table.row(
                    revision.getNumber()
                            + (revision.getNumber() == current ? " (current)"
                                    : revision.getFailed() ? " (failed)" : ""),
                    Age.of(revision.getTime(), session.now()), revision.getAuthor(),
                    revision.getChangesList().stream().map(this::text).collect(Collectors.joining(", ")),
                    deployment.map(rollback ? StackHistory::rollbackState : DeploymentCatalog::stateText).orElse(""),
                    rollback ? "automatic rollback" : deployment.map(Deployment::getSource).orElse(""),
                    deployment.map(rollback ? Deployment::getReason : DeploymentCatalog::reasonText).orElse(""));
        }
        table.print(session.out());
    }

    private static String rollbackState(Deployment deployment) {
        return switch (deployment.getState()) {
            case ROLLING_BACK -> "running";
            case ROLLED_BACK -> "succeeded";
            case ROLLBACK_FAILED -> "failed";
            default -> DeploymentCatalog.stateText(deployment);
        };
    }

    /** Those that have failed or are under way, the newest first. A stack keeps deployments longer than their revisions. */
    private List<String> withoutRevision(List<StackRevision> revisions) {
        Instant since = revisions.isEmpty() || revisions.getFirst().getNumber() == 1 ? Instant.EPOCH
                : Times.of(revisions.getFirst().getTime());
        return deployments.reversed().stream()
                .filter(deployment -> deployment.hasFailure() || !deployment.hasEnded())
                .filter(deployment -> Times.of(deployment.getSubmitted()).isAfter(since)
                        && revisions.stream().noneMatch(revision -> hasMade(deployment, revision)))
                .map(this::summary).toList();
    }

    private String summary(Deployment deployment) {
        return Age.of(deployment.getSubmitted(), session.now()) + " by " + deployment.getAuthor() + ": "
                + DeploymentText.of(deployment);
    }

    private void printDetails(StackRevision revision) {
        String subject =
                isRollback(revision) ? "the deployment that was rolled back" : "revision " + revision.getNumber();
        deployment(revision).ifPresent(deployment -> {
            printList("Warnings of " + subject + ":", deployment.getWarningsList());
            printList("Last output of the failed task of " + deployment.getFailure().getService() + ":",
                    deployment.getFailure().getOutputList());
            printList("Mounts of " + subject + ":", deployment.getMountsList());
        });
    }

    /** Scripts read the whole history from standard output, line by line. */
    private void printList(String title, List<String> lines) {
        if (!lines.isEmpty()) {
            session.out().flush();
            PrintStream to = chosen == null ? session.err() : session.out();
            to.println();
            to.println(title);
            lines.forEach(line -> Words.print(to, "- ", VisibleText.line(line)));
        }
    }

    private String text(StackServiceChange change) {
        return (!change.hasBefore() ? "+" : !change.hasAfter() ? "-" : "")
                + change.getService().replaceFirst("^" + name + "_", "");
    }
}
