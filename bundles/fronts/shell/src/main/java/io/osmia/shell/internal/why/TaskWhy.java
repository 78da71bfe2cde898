package io.osmia.shell.internal.why;

import io.osmia.model.Displacement;
import io.osmia.model.StopCause;
import io.osmia.model.TaskFacts;
import io.osmia.shell.internal.command.Entry;
import io.osmia.shell.internal.command.InspectCommand;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.NodeNames;
import io.osmia.shell.internal.command.Slots;
import io.osmia.shell.internal.command.StopWaits;
import io.osmia.shell.internal.command.TaskLookup;
import io.osmia.shell.internal.command.TaskReader;
import io.osmia.shell.internal.command.TaskTexts;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.shell.internal.text.Words;
import io.osmia.text.VisibleText;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.osmia.ListObjectionsRequest;
import io.osmia.wire.osmia.ListObjectionsResponse;
import io.osmia.wire.osmia.NodeObjections;
import io.osmia.wire.osmia.StrategyRanks;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "why", description = "Explain why a task is pending, has failed or was stopped, and how its strategies rank the nodes.")
public final class TaskWhy extends InspectCommand<ListObjectionsResponse> {

    public static final Entry ENTRY = Entry.command("why", TaskWhy::new).calling("Placements/ListObjections");

    @Parameters(paramLabel = "TASK", description = "ID, ID prefix, SERVICE.SLOT, or a service with one task.")
    private String given = "";

    private Task task = Task.getDefaultInstance();

    TaskWhy(NodeConnection session) {
        super(session);
    }

    @Override
    protected ListObjectionsResponse find() {
        task = TaskLookup.waitingFirst(session, given);
        return session.placements()
                .listObjections(
                        ListObjectionsRequest.newBuilder().setTaskId(task.getId()).setRanks(isPlaced()).build());
    }

    @Override
    protected void print(ListObjectionsResponse found) {
        session.readAhead(List.of(() -> NodeNames.ask(session)));
        TaskReader reader = new TaskReader(session);
        List<Task> slot = reader.inSlotOf(task);
        NodeNames names = NodeNames.ask(session);
        Words.print(session.out(), new Slots(session).name(task, task.getNodeId()) + ": ",
                TaskTexts.state(task, names, session.now()));
        Displacement.describe(task)
                .ifPresent(text -> Words.print(session.out(), "Priority: ", VisibleText.line("it " + text)));
        Words.print(session.out(), "Condition: ", describe(reader.condition(task)));
        if (reader.condition(task) == TaskCondition.STOPPING) {
            Words.print(session.out(), "Waits for: ",
                    VisibleText.line(new StopWaits(session.client().nodes().list()).reason(task)));
        }
        if (!found.getSlotReason().isEmpty()) {
            Words.print(session.out(), "Plan: ", VisibleText.line(found.getSlotReason()));
        }
        replaced(slot).ifPresent(
                former -> Words.print(session.out(), "Replaces: ", former.getId() + TaskTexts.stoppedBy(former)));
        if (!isPlaced()) {
            printObjections(found, names);
        } else if (found.hasRanks()) {
            printRanks(found, names);
        }
        new LastFailure(session, names, slot).print(task);
    }

    /** The condition, with the reason that the task's own status lacks. */
    private String describe(TaskCondition condition) {
        return condition.word() + switch (condition) {
            case WAITING -> "";
            case UNCONFIRMED -> ", because its node has not confirmed that it runs";
            case KEPT, KEPT_IDLE, LOST -> ", because its node is DOWN";
            case STARTING, UNREADY, READY, STANDBY, EVICTED, WITHDRAWN, STOPPING, ENDED -> TaskTexts.stoppedBy(task);
        };
    }

    /** The slot's former task, if it was stopped. {@link LastFailure} shows one that has ended by itself. */
    private Optional<Task> replaced(List<Task> slot) {
        return slot.stream().filter(other -> TaskFacts.BY_SLOT.compare(other, task) > 0).findFirst()
                .filter(former -> !task.getServiceId().isEmpty() && StopCause.external(former).isPresent());
    }

    private void printObjections(ListObjectionsResponse found, NodeNames names) {
        session.out().println();
        TextTable table = new TextTable("Node", "Why Not");
        found.getNodesList().stream()
                .sorted(Comparator.comparing(node -> names.get(node.getNodeId())))
                .forEach(node -> table.row(names.get(node.getNodeId()), reasons(node)));
        table.print(session.out());
    }

    private boolean isPlaced() {
        return task.getStatus().getStateValue() > TaskState.PENDING_VALUE;
    }

    private void printRanks(ListObjectionsResponse found, NodeNames names) {
        StrategyRanks ranks = found.getRanks();
        boolean combined = ranks.getStrategiesCount() > 1;
        List<String> strategies = ranks.getStrategiesList().stream()
                .map(one -> VisibleText.line(one.getName()) + (combined ? ":" + one.getWeight() : "")).toList();
        session.out().println("Strategy: " + String.join(",", strategies));
        if (!ranks.getProblem().isEmpty()) {
            Words.print(session.out(), "No ranks: ", VisibleText.line(ranks.getProblem()));
            return;
        }
        session.out().println("Ranks of the nodes now, without this task; the lowest is preferred:");
        session.out().println();
        TextTable table = new TextTable(cells("Node", strategies, "Total"));
        for (StrategyRanks.RankedNode node : ranks.getNodesList()) {
            String name = names.get(node.getNodeId());
            table.row(node.getScoredRanksCount() == 0
                    ? cells(name, node.getRanksList(), Integer.toString(node.getTotal()))
                    : cells(name, node.getScoredRanksList().stream().map(TaskWhy::decimal).toList(),
                            decimal(node.getScoredTotal())));
        }
        found.getNodesList().stream().filter(node -> node.getReasonsCount() > 0)
                .sorted(Comparator.comparing(node -> names.get(node.getNodeId())))
                .forEach(node -> table
                        .row(cells(names.get(node.getNodeId()), Collections.nCopies(strategies.size(), "-"),
                                "unsuitable: " + reasons(node))));
        table.print(session.out());
    }

    private static String decimal(double rank) {
        return String.format(Locale.ROOT, "%.2f", rank);
    }

    private static String[] cells(String first, List<?> middle, String last) {
        List<String> cells = new ArrayList<>(List.of(first));
        middle.forEach(cell -> cells.add(cell.toString()));
        cells.add(last);
        return cells.toArray(String[]::new);
    }

    private static String reasons(NodeObjections node) {
        List<String> reasons = node.getReasonsList();
        return reasons.isEmpty() ? "the node is eligible; see the reason above" : String.join("; ", reasons);
    }
}
