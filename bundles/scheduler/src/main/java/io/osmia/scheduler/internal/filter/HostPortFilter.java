package io.osmia.scheduler.internal.filter;

import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.cluster.TakenPort;
import io.osmia.wire.ContainerTasks;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The ports that the task publishes on its host must be free there (rule 4.3, 6). */
record HostPortFilter(List<TakenPort> ports) implements Filter {

    static Optional<Filter> of(Task task) {
        List<TakenPort> ports = TakenPort.of(task);
        return ports.isEmpty() ? Optional.empty() : Optional.of(new HostPortFilter(ports));
    }

    @Override
    public String name() {
        return "host-port";
    }

    @Override
    public boolean passes(NodeState node) {
        return ports.stream().noneMatch(node::uses);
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
                                + " is taken by " + (ContainerTasks.is(other)
                                        ? "container " + ContainerTasks.name(other)
                                        : "a task of " + other.getServiceAnnotations().getName())))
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
