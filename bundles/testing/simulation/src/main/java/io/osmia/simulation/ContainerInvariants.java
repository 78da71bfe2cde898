package io.osmia.simulation;

import io.osmia.model.ContainerTasks;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.EngineContainer;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Invariants of the containers of {@code docker run}. */
final class ContainerInvariants {

    private ContainerInvariants() {}

    static List<Task> tasks(View view) {
        return view.find(Table.TASKS, new By.Runtime(ContainerTasks.KIND));
    }

    /** Checks a created or changed task. */
    static void look(Task task, @Nullable Task former, View view) {
        String name = ContainerTasks.name(task);
        Rules.require(name.isEmpty() || view.find(Table.TASKS, By.name(name)).size() <= 1, "a name has one container",
                name);
        Rules.require(task.getStatus().getStateValue() <= TaskState.RUNNING_VALUE
                || view.get(Table.NODES, task.getNodeId()) == null,
                "only the removal of its node ends a container's task", task);
        Rules.require(former == null || former.getNodeId().isEmpty() || former.getNodeId().equals(task.getNodeId()),
                "a container stays on its node", task);
    }

    /** At rest, the store has exactly the containers of the engines, apart from rescheduled ones that find no node. */
    static void atRest(View view, Map<String, Engine> engines) {
        Set<String> stored = new TreeSet<>();
        for (Task task : tasks(view)) {
            boolean waits = task.getNodeId().isEmpty() && ContainerTasks.record(task).getMoves() > 0;
            Rules.require(Rules.wanted(task) && (waits || task.getStatus().getState() == TaskState.RUNNING),
                    "each container is created or removed in the end", task);
            if (!waits) {
                stored.add(task.getNodeId() + "/" + ContainerTasks.containerId(task));
                hasItsName(view, task, engines);
            }
        }
        Set<String> real = new TreeSet<>();
        engines.forEach(
                (node, engine) -> engine.containers().values().forEach(it -> real.add(node + "/" + it.getId())));
        Rules.require(stored.equals(real), "the store has the containers of the engines", stored + " and " + real);
    }

    private static void hasItsName(View view, Task task, Map<String, Engine> engines) {
        if (engines.get(task.getNodeId()) instanceof Engine engine
                && engine.containers().get(task.getId()) instanceof EngineContainer container) {
            Rules.require(ContainerTasks.name(task).isEmpty()
                    ? !view.find(Table.TASKS, By.name(container.getName())).isEmpty()
                    : ContainerTasks.name(task).equals(container.getName()),
                    "a container has the name that its engine has, unless another has it", task);
        }
    }
}
