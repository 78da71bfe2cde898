package io.osmia.scheduler.internal.filter;

import io.osmia.model.TaskPlacement;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.cluster.TakenPort;
import io.osmia.wire.osmia.ReplacedContainer;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The ports that the task publishes on its host must be free there (rule 4.3, 6). A container may have those of the one that it replaces. */
record HostPortFilter(List<TakenPort> ports, String replacedNode, List<TakenPort> replacedPorts) implements Filter {

    static Optional<Filter> of(Task task) {
        List<TakenPort> ports = TakenPort.of(task);
        if (ports.isEmpty()) {
            return Optional.empty();
        }
        ReplacedContainer replaced = TaskPlacement.replaced(task);
        return Optional.of(new HostPortFilter(ports, replaced.getNodeId(),
                TakenPort.of(Task.newBuilder().setEndpoint(replaced.getEndpoint()).build())));
    }

    @Override
    public String name() {
        return "host-port";
    }

    @Override
    public boolean passes(NodeState node) {
        return ports.stream().noneMatch(port -> node.uses(port)
                && !(node.node().getId().equals(replacedNode) && replacedPorts.contains(port)));
    }

    @Override
    public String explain(List<NodeState> failing) {
        return Filter.on("host-mode port already in use", failing);
    }

    @Override
    public List<String> reasons(NodeState failing, List<Task> tasks) {
        return tasks.stream()
                .flatMap(other -> TakenPort.of(other).stream()
                        .filter(ports::contains)
                        .map(port -> "port " + port.port() + "/" + port.protocol().name().toLowerCase(Locale.ROOT)
                                + " is taken by " + TaskPlacement.describe(other)))
                .toList();
    }

    @Override
    public boolean changing() {
        return true;
    }

    @Override
    public Scope scope() {
        return Scope.NODE;
    }
}
