package io.osmia.shell.internal.cluster;

import io.osmia.client.NodeName;
import io.osmia.model.TaskFacts;
import io.osmia.shell.internal.command.Entry;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.service.progress.ServiceTroubles;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.shell.internal.text.Words;
import io.osmia.text.VisibleText;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.ListServicesRequest;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** {@code osmia status}. */
@Command(name = "status", description = "Show managers, nodes, services and what needs attention.")
public final class StatusCommand extends SessionCommand {

    public static final Entry ENTRY = Entry.command("status", StatusCommand::new).calling("Control/ListServices");

    /** The number of problems that fit on a screen. */
    private static final int MOST_TROUBLES = 10;

    private StatusCommand(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        List<Node> nodes = session.control().listNodes(ListNodesRequest.getDefaultInstance()).getNodesList().stream()
                .sorted(Comparator.comparing(NodeName::of))
                .toList();
        List<Service> services = session.control().listServices(ListServicesRequest.getDefaultInstance())
                .getServicesList().stream()
                .sorted(Comparator.comparing(service -> service.getSpec().getAnnotations().getName()))
                .toList();
        List<Task> tasks = session.control().listTasks(ListTasksRequest.getDefaultInstance()).getTasksList();
        List<Node> managers = nodes.stream().filter(Node::hasManagerStatus).toList();
        Set<String> down = nodes.stream().filter(node -> node.getStatus().getState() == NodeStatus.State.DOWN)
                .map(Node::getId).collect(Collectors.toSet());
        long running = tasks.stream()
                .filter(task -> task.getStatus().getState() == TaskState.RUNNING && !down.contains(task.getNodeId()))
                .count();
        print("Managers: ", managers(managers));
        print("Nodes:    ", nodes(nodes));
        print("Services: ",
                services.size() + ", with " + running + (running == 1 ? " running task" : " running tasks"));
        List<String> troubles = nodeTroubles(nodes, managers);
        Map<String, List<Task>> byService =
                tasks.stream().sorted(TaskFacts.BY_SLOT).collect(Collectors.groupingBy(Task::getServiceId));
        for (Service service : services) {
            troubles.addAll(ServiceTroubles.of(service, byService.getOrDefault(service.getId(), List.of()), down));
        }
        print(troubles);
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

    private void print(List<String> troubles) {
        session.out().println();
        session.out().println(troubles.isEmpty() ? "Nothing needs attention." : "Needs attention:");
        int shown = AtTerminal.columns(session.out()) == AtTerminal.ANY_WIDTH ? troubles.size() : MOST_TROUBLES;
        troubles.stream().limit(shown).forEach(trouble -> print("- ", trouble));
        if (troubles.size() > shown) {
            print("- ", "and " + (troubles.size() - shown) + " more; --no-trunc shows all");
        }
    }

    private void print(String start, String text) {
        Words.print(session.out(), start, VisibleText.line(text));
    }
}
