package io.osmia.shell.internal.plan;

import io.osmia.client.text.Amount;
import io.osmia.model.PolicyTexts;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.FieldChange;
import io.osmia.wire.osmia.GetPlanResponse;
import io.osmia.wire.osmia.NodeLoss;
import io.osmia.wire.osmia.ObjectChange;
import io.osmia.wire.osmia.PendingTasks;
import io.osmia.wire.osmia.PlanStep;
import io.osmia.wire.osmia.QuotaChange;
import io.osmia.wire.osmia.ServicePlan;
import io.osmia.wire.osmia.TeamResources;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Prints a plan for people. */
public final class PlanText {

    /** Longer lists are cut; the JSON has them whole. */
    private static final int MOST_LINES = 20;

    private final PrintStream out;

    public PlanText(PrintStream out) {
        this.out = out;
    }

    public void print(GetPlanResponse plan) {
        plan.getChangesList().forEach(this::print);
        plan.getServicesList().forEach(this::print);
        plan.getLossesList().stream().filter(loss -> loss.getShortServicesCount() > 0).forEach(this::print);
        if (plan.getLossesCount() > 0) {
            long safe = plan.getLossesList().stream().filter(loss -> loss.getShortServicesCount() == 0).count();
            line(safe + " of " + count(plan.getLossesCount(), "node") + " can fail without a service losing replicas.");
        }
        plan.getQuotasList().forEach(this::print);
        plan.getFindingsList().forEach(finding -> line(
                "warning for " + finding.getKind() + " " + finding.getName() + ": " + PolicyTexts.of(finding)));
        switch (plan.getOutcome()) {
            case WOULD_NOT_CONVERGE -> line("The cluster would not converge. Nothing was changed.");
            case NO_CHANGE -> line("No change.");
            default -> line("The cluster would converge. Nothing was changed.");
        }
    }

    private void print(ObjectChange change) {
        line(word(change.getAction()) + " " + change.getKind() + " " + change.getName());
        for (FieldChange field : change.getFieldsList()) {
            if (field.getBefore().isEmpty() || change.getAction() == ObjectChange.Action.CREATE) {
                line("  + " + field.getPath() + ": " + field.getAfter());
            } else if (field.getAfter().isEmpty()) {
                line("  - " + field.getPath() + ": " + field.getBefore());
            } else {
                line("  ~ " + field.getPath() + ": " + field.getBefore() + " -> " + field.getAfter());
            }
        }
        out.println();
    }

    private void print(ServicePlan service) {
        line("tasks of " + service.getName() + ": " + service.getCreated() + " created, " + service.getReplaced()
                + " replaced, " + service.getStopped() + " stopped, in " + count(service.getWaves(), "wave"));
        line("  running: " + service.getRunningBefore() + " now, at least " + service.getFewestRunning()
                + " during the change, "
                + service.getRunningAfter() + " at the end");
        if (service.getStepsCount() > MOST_LINES) {
            lines(service.getNodesList().stream().map(node -> "  node " + node.getNode() + ": " + node.getStarted()
                    + " started, " + node.getStopped() + " stopped").toList(), "nodes");
        }
        lines(service.getStepsList().stream().map(PlanText::step).toList(), "steps");
        printNotes(service);
        if (service.getAwaitsPromotion()) {
            line("  then the update waits for 'osmia service promote'");
        }
        if (!service.getConverges()) {
            printShortage("  short: ", service);
        }
        out.println();
    }

    private void print(QuotaChange team) {
        line("quota of team " + team.getTeam());
        printQuota(team, "cpu", TeamResources::getNanoCpus, Amount::cores);
        printQuota(team, "memory", TeamResources::getMemoryBytes, Amount::size);
        printQuota(team, "tasks", TeamResources::getTasks, String::valueOf);
        out.println();
    }

    private void printQuota(QuotaChange team, String name, Function<TeamResources, Long> part,
            Function<Long, String> format) {
        if (part.apply(team.getQuota()) > 0) {
            Function<TeamResources, String> text = part.andThen(format);
            line("  " + name + ": " + text.apply(team.getUsedBefore()) + " -> " + text.apply(team.getUsedAfter())
                    + " of " + text.apply(team.getQuota()));
        }
    }

    private void print(NodeLoss loss) {
        line("if " + loss.getNode() + " fails");
        loss.getShortServicesList().forEach(this::printNotes);
        loss.getShortServicesList().stream().filter(service -> !service.getConverges())
                .forEach(service -> printShortage("  " + service.getName() + " is short: ", service));
        out.println();
    }

    private void printNotes(ServicePlan service) {
        lines(service.getPreemptionsList().stream().map(text -> "  " + text).toList(), "preemptions");
        lines(service.getWithoutDataList().stream().map(text -> "  " + text).toList(), "slots");
    }

    private void printShortage(String start, ServicePlan service) {
        line(start + (service.getRunningAfter() < service.getWanted()
                ? service.getRunningAfter() + " of " + count(service.getWanted(), "task") + " would run"
                : "not all new tasks would start"));
        for (PendingTasks pending : service.getPendingList()) {
            line("    " + pending.getCount() + " pending: " + pending.getReason());
            pending.getDetailsList().forEach(detail -> line("      " + detail));
        }
        if (service.getPendingCount() == 0) {
            line("    the missing tasks would not be replaced; 'osmia service inspect' shows the restart policy");
        }
    }

    private static String step(PlanStep step) {
        String from = step.getFromNode().isEmpty() ? "no node" : step.getFromNode();
        String to = step.getToNode().isEmpty() ? "no node" : step.getToNode();
        String nodes = switch (step.getAction()) {
            case REPLACE -> from + " -> " + to;
            case STOP -> from;
            default -> to;
        };
        return "  wave " + step.getWave() + ": " + word(step.getAction())
                + (step.getSlot() == 0 ? "" : " slot " + step.getSlot()) + " (" + nodes + ")";
    }

    private void lines(List<String> lines, String things) {
        lines.stream().limit(MOST_LINES).forEach(this::line);
        if (lines.size() > MOST_LINES) {
            line("  ... --format json has more " + things);
        }
    }

    private static String word(Enum<?> action) {
        return action.name().toLowerCase(Locale.ROOT);
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    private void line(String text) {
        out.println(VisibleText.line(text));
    }
}
