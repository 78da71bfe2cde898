package io.osmia.shell.internal.cluster;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.NodeName;
import io.osmia.model.Ownership;
import io.osmia.model.ProblemGroup;
import io.osmia.model.RunningTasks;
import io.osmia.model.TaskFacts;
import io.osmia.shell.internal.command.Entry;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OptionalQueries;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.TaskReader;
import io.osmia.shell.internal.service.progress.ServiceTroubles;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.shell.internal.text.Words;
import io.osmia.shell.internal.volume.VolumeOperations;
import io.osmia.text.VisibleText;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.osmia.Concern;
import io.osmia.wire.osmia.ListProblemsRequest;
import io.osmia.wire.osmia.ListProblemsResponse;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code osmia status}. */
@Command(name = "status", description = "Show managers, nodes, services and what needs attention.")
public final class StatusCommand extends SessionCommand {

    public static final Entry ENTRY = Entry.command("status", StatusCommand::new).calling("Control/ListServices");

    /** The number of problems that fit on a screen. */
    private static final int MOST_TROUBLES = 10;

    /** The exit codes of Nagios and its relatives. */
    private static final int WARNING = 1;
    private static final int CRITICAL = 2;

    @Option(names = "--check", description = "For monitoring systems: print one line, and exit with 0 (fine), 1 (warning), 2 (critical) or 3 (unknown).")
    private boolean check;

    private StatusCommand(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        if (check) {
            check();
        } else {
            show();
        }
    }

    private void check() {
        List<ProblemGroup> open;
        try {
            open = open(session.problems().listProblems(ListProblemsRequest.getDefaultInstance()));
        } catch (StatusRuntimeException e) {
            throw Failure.unreachable(Failure.of(e).getMessage());
        }
        if (open.isEmpty()) {
            session.out().println("OK: nothing needs attention");
            return;
        }
        Concern worst = open.getFirst().cause();
        session.out().println(VisibleText.line(worst.getSeverity() + ": " + ProblemLines.text(worst)
                + (open.size() > 1 ? " (and " + (open.size() - 1) + " more)" : "")));
        exitWith(worst.getSeverity() == Concern.Severity.CRITICAL ? CRITICAL : WARNING);
    }

    private static List<ProblemGroup> open(ListProblemsResponse list) {
        return ProblemGroup.open(list.getProblemsList());
    }

    /** A manager that has had no leader since its start refuses reads, but knows the missing managers. */
    private List<Node> listNodes() {
        try {
            return session.control().listNodes(ListNodesRequest.getDefaultInstance()).getNodesList();
        } catch (StatusRuntimeException e) {
            List<Concern> known = e.getStatus().getCode() == Status.Code.UNAVAILABLE ? ofManagers() : List.of();
            if (known.stream().noneMatch(StatusCommand::isNoLeader)) {
                throw e;
            }
            print(known.stream().map(one -> ProblemLines.of(new ProblemGroup(one, List.of()), session.now())).toList());
            throw Failure
                    .unreachable("this manager cannot show nodes and services until a leader is elected; try again");
        }
    }

    private List<Concern> ofManagers() {
        try {
            return session.problems().listProblems(ListProblemsRequest.getDefaultInstance()).getProblemsList().stream()
                    .filter(one -> isNoLeader(one) || one.getCode().equals("manager-log-failed")).toList();
        } catch (StatusRuntimeException e) {
            return List.of();
        }
    }

    private void show() {
        ScheduledBackups backups = new ScheduledBackups(session);
        session.readAhead(List.of(session.client().services()::list, new TaskReader(session)::all, backups::summary,
                () -> OptionalQueries.problems(session, false), () -> DeploymentNotes.ask(session),
                () -> TransferNotes.ask(session)));
        List<Node> nodes = listNodes().stream()
                .sorted(Comparator.comparing(NodeName::of))
                .toList();
        List<Service> services = session.client().services().list().stream()
                .sorted(Comparator.comparing(service -> service.getSpec().getAnnotations().getName()))
                .toList();
        TaskReader reader = new TaskReader(session);
        List<Task> tasks = reader.all();
        List<Node> managers = nodes.stream().filter(Node::hasManagerStatus).toList();
        int running = RunningTasks.among(tasks, nodes).size();
        print("Managers: ", managers(managers));
        print("Nodes:    ", nodes(nodes));
        print("Services: ",
                services.size() + ", with " + running + (running == 1 ? " running task" : " running tasks"));
        printConditions(tasks.stream().filter(TaskFacts::isAlive).map(reader::condition).toList());
        Optional<String> ofCluster = backups.summary();
        ofCluster.ifPresent(summary -> print("Backups:  ", "cluster: " + summary));
        Optional<ListProblemsResponse> list = OptionalQueries.problems(session, false);
        if (list.isPresent()) {
            if (list.get().getProblemsList().stream().noneMatch(StatusCommand::isNoLeader)) {
                VolumeOperations volumes = new VolumeOperations(session);
                List<SlotVolumes> slots = volumes.glance(services);
                volumes.backups(slots, tasks).ifPresent(
                        summary -> print(ofCluster.isPresent() ? " ".repeat(10) : "Backups:  ", "volumes: " + summary));
                if (services.stream().anyMatch(StatusCommand::isInStack)) {
                    printNotes("Deployments:", DeploymentNotes.ask(session));
                }
                printNotes("Volumes:", volumes.moves(slots, services));
                printNotes("Transfers:", TransferNotes.lines(TransferNotes.ask(session), nodes));
            }
            print(list.get());
            return;
        }
        // SwarmKit has no list of problems.
        List<String> troubles = nodeTroubles(nodes, managers);
        Map<String, List<Task>> byService =
                tasks.stream().collect(Collectors.groupingBy(Task::getServiceId));
        for (Service service : services) {
            troubles.addAll(ServiceTroubles.of(service, byService.getOrDefault(service.getId(), List.of()), reader));
        }
        print(troubles.stream().map(List::of).toList());
    }

    /** Prints a line for people, unless all tasks are ready. */
    private void printConditions(List<TaskCondition> conditions) {
        if (!AtTerminal.is(session.out()) || conditions.stream().allMatch(TaskCondition.READY::equals)) {
            return;
        }
        Map<String, Long> counts = conditions.stream().sorted()
                .collect(Collectors.groupingBy(TaskCondition::word, LinkedHashMap::new, Collectors.counting()));
        print("Tasks:    ", counts.entrySet().stream().map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", ")));
    }

    private static boolean isNoLeader(Concern problem) {
        return problem.getCode().equals("no-leader");
    }

    private static boolean isInStack(Service service) {
        return !Ownership.stack(service.getSpec().getAnnotations()).isEmpty();
    }

    private void printNotes(String title, List<String> notes) {
        if (!notes.isEmpty()) {
            printList(title, notes.stream().map(List::of).toList());
        }
    }

    private void print(ListProblemsResponse list) {
        print(open(list).stream().map(group -> ProblemLines.of(group, session.now())).toList());
        long acknowledged = list.getProblemsList().stream().filter(Concern::hasAcknowledgement).count();
        if (list.getTotal() > list.getProblemsCount()) {
            print("", list.getTotal() + " problems in total.");
        } else if (acknowledged > 0) {
            print("", "Acknowledged: " + acknowledged + "; 'osmia problem ls' lists all problems.");
        }
    }

    private static String managers(List<Node> managers) {
        return managers.stream().filter(ManagerNodes::isReachable).count() + " of " + managers.size() + " reachable, "
                + managers.stream().filter(ManagerNodes::isLeader).findFirst()
                        .map(leader -> "leader " + name(leader)).orElse("no leader");
    }

    private static String nodes(List<Node> nodes) {
        long drained = count(nodes, NodeSpec.Availability.DRAIN);
        long paused = count(nodes, NodeSpec.Availability.PAUSE);
        return nodes.stream().filter(StatusCommand::isReady).count() + " of " + nodes.size() + " ready"
                + (drained == 0 ? "" : ", " + drained + " drained") + (paused == 0 ? "" : ", " + paused + " paused");
    }

    private static long count(List<Node> nodes, NodeSpec.Availability availability) {
        return nodes.stream().filter(node -> node.getSpec().getAvailability() == availability).count();
    }

    private static List<String> nodeTroubles(List<Node> nodes, List<Node> managers) {
        List<String> troubles = new ArrayList<>();
        long reachable = managers.stream().filter(ManagerNodes::isReachable).count();
        int quorum = managers.size() / 2 + 1;
        if (reachable < quorum) {
            troubles.add("the managers have no quorum: nothing can be changed");
        } else if (reachable == quorum && managers.size() > 1) {
            troubles.add("the managers lose their quorum if one more fails");
        }
        managers.stream().filter(node -> !ManagerNodes.isReachable(node))
                .forEach(node -> troubles.add("manager " + name(node) + " is unreachable"));
        nodes.stream().filter(node -> !isReady(node))
                .forEach(node -> troubles.add("node " + name(node) + " is " + node.getStatus().getState()));
        if (nodes.stream()
                .noneMatch(node -> isReady(node) && node.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE)) {
            troubles.add("no node is ready and active: no new task can start");
        }
        return troubles;
    }

    private static boolean isReady(Node node) {
        return node.getStatus().getState() == NodeStatus.State.READY;
    }

    private static String name(Node node) {
        return NodeName.of(node).isEmpty() ? node.getId() : NodeName.of(node);
    }

    /** @param troubles the lines of each */
    private void print(List<List<String>> troubles) {
        printList(troubles.isEmpty() ? "Nothing needs attention." : "Needs attention:", troubles);
    }

    private void printList(String title, List<List<String>> entries) {
        session.out().println();
        session.out().println(title);
        int shown = AtTerminal.columns(session.out()) == AtTerminal.ANY_WIDTH ? entries.size() : MOST_TROUBLES;
        entries.stream().limit(shown).forEach(lines -> {
            print("- ", lines.getFirst());
            lines.stream().skip(1).filter(line -> !line.isEmpty()).forEach(line -> print("  ", line));
        });
        if (entries.size() > shown) {
            print("- ", "and " + (entries.size() - shown) + " more; --no-trunc shows all");
        }
    }

    private void print(String start, String text) {
        Words.print(session.out(), start, VisibleText.line(text));
    }
}
