package io.osmia.containers.internal.tasks;

import com.google.protobuf.Timestamp;
import io.osmia.model.ContainerTasks;
import io.osmia.model.TaskFacts;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.wire.osmia.ContainerRecord;
import io.osmia.wire.osmia.CreateContainerRequest;
import io.osmia.wire.osmia.EngineContainer;
import io.osmia.wire.osmia.EngineOutcome;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Brings the container tasks of one node in line with the node's report: the engine decides which containers exist. */
public final class ContainerSync {

    private static final Pattern TASK_ID = Pattern.compile("[\\w-]{1,64}");

    private ContainerSync() {}

    /** The task of a container that is to be created. */
    public static Task newTask(String id, String name, CreateContainerRequest request, Timestamp now) {
        Task.Builder task = Task.newBuilder().setId(id).setDesiredState(TaskState.RUNNING);
        task.getAnnotationsBuilder().setName(name);
        task.getServiceAnnotationsBuilder().putAllLabels(request.getLabelsMap());
        task.getSpecBuilder().getResourcesBuilder().setReservations(request.getReservations());
        task.getSpecBuilder().getPlacementBuilder().addAllConstraints(request.getConstraintsList());
        task.getSpecBuilder().addAllNetworks(request.getNetworksList());
        request.getPortsList().forEach(port -> task.getEndpointBuilder()
                .addPorts(port.toBuilder().setPublishMode(PortConfig.PublishMode.HOST)));
        task.getStatusBuilder().setState(TaskState.NEW).setMessage("created").setTimestamp(now);
        return ContainerTasks.with(task.build(),
                _ -> request.getRecord().toBuilder().setOrigin(id).clearMoves().clearRunning().clearRenaming()
                        .setPause(request.getNetworksCount() > 0));
    }

    /** The tasks for which the node has to create, rename, connect or remove a container. */
    public static List<Task> orders(View view, String nodeId) {
        return view.find(Table.TASKS, By.node(nodeId)).stream()
                .filter(task -> ContainerTasks.is(task) && (!TaskFacts.isWanted(task)
                        || ContainerTasks.isCreating(task) || ContainerTasks.record(task).getRenaming()
                        || (ContainerTasks.hasNetworks(task) && !ContainerTasks.containerId(task).isEmpty()
                                && task.getStatus().getState() == TaskState.RUNNING)))
                .toList();
    }

    /**
     * @param reported all containers of the node
     * @param outcomes the node's answers to orders since the last call
     */
    public static List<Edit> edits(View view, String nodeId, Collection<EngineContainer> reported,
            Collection<EngineOutcome> outcomes) {
        Map<String, EngineContainer> containers = byTask(view, reported);
        Map<String, EngineOutcome> answers = new TreeMap<>();
        outcomes.forEach(outcome -> answers.put(outcome.getTaskId(), outcome));
        List<Edit> edits = new ArrayList<>();
        for (Task task : view.find(Table.TASKS, By.node(nodeId))) {
            if (ContainerTasks.is(task)) {
                Follow follow = new Follow(task.getId(), containers.remove(task.getId()),
                        answers.getOrDefault(task.getId(), EngineOutcome.getDefaultInstance()));
                if (!task.equals(follow.next(view, task))) {
                    edits.add(follow);
                }
            }
        }
        containers.forEach((taskId, container) -> {
            Restore restore = new Restore(taskId, nodeId, container);
            restore.task(view).ifPresent(_ -> edits.add(restore));
        });
        return edits;
    }

    /** An image from {@code docker commit} passes the labels on, so several containers may name one task. */
    private static Map<String, EngineContainer> byTask(View view, Collection<EngineContainer> reported) {
        Map<String, EngineContainer> containers = new TreeMap<>();
        for (EngineContainer container : reported) {
            String taskId = container.getLabelsOrDefault(ContainerTasks.TASK_LABEL, "");
            String known = view.get(Table.TASKS, taskId) instanceof Task task ? ContainerTasks.containerId(task) : "";
            if (TASK_ID.matcher(taskId).matches() && (known.isEmpty() || known.equals(container.getId()))) {
                containers.put(taskId, container);
            }
        }
        return containers;
    }

    /** The name for a task; empty if another task has it. */
    private static String freeName(View view, String taskId, String name) {
        return view.find(Table.TASKS, By.name(name)).stream().allMatch(task -> task.getId().equals(taskId)) ? name : "";
    }

    /** @param container null if the engine has none for the task */
    private record Follow(String taskId, @Nullable EngineContainer container, EngineOutcome outcome) implements Edit {

        /** Null if the task is to be deleted. */
        @Nullable
        Task next(View view, Task task) {
            if (container == null) {
                return absent(task);
            }
            return TaskFacts.isWanted(task) ? present(view, task, container) : task;
        }

        private @Nullable Task absent(Task task) {
            if (!ContainerTasks.containerId(task).isEmpty() || outcome.getStatus() == ContainerTasks.GONE) {
                return null;
            }
            if (!TaskFacts.isWanted(task) || !ContainerTasks.isRefusal(outcome)) {
                return task; // the node may be creating the container right now
            }
            return ContainerTasks.record(task).getMoves() == 0
                    ? null
                    : task.toBuilder().setStatus(task.getStatus().toBuilder().setErr(outcome.getMessage())).build();
        }

        private Task present(View view, Task task, EngineContainer found) {
            ContainerRecord record = ContainerTasks.record(task);
            boolean renaming = record.getRenaming() && !ContainerTasks.isRefusal(outcome)
                    && !found.getName().equals(ContainerTasks.name(task));
            // The successor of a running container is reported as created before its node starts it.
            boolean running = record.getReschedule() && (found.getState().equals("created")
                    ? record.getRunning()
                    : List.of("running", "paused", "restarting").contains(found.getState()));
            Task.Builder next = ContainerTasks.with(task, changed -> changed.setRenaming(renaming).setRunning(running)
                    .setBody(record.getReschedule() ? record.getBody() : "")).toBuilder();
            if (!renaming && !found.getName().equals(ContainerTasks.name(task))) {
                next.getAnnotationsBuilder().setName(freeName(view, taskId, found.getName()));
            }
            next.getStatusBuilder().getContainerBuilder().setContainerId(found.getId());
            if (List.of(TaskState.PENDING, TaskState.ASSIGNED).contains(task.getStatus().getState())) {
                next.getStatusBuilder().setState(TaskState.RUNNING).setMessage("created").clearErr();
            }
            return next.build();
        }

        @Override
        public void apply(Tx tx) {
            if (tx.get(Table.TASKS, taskId) instanceof Task task) {
                Task next = next(tx, task);
                if (next == null) {
                    tx.delete(Table.TASKS, taskId);
                } else if (!next.equals(task)) {
                    tx.update(Table.TASKS, next);
                }
            }
        }

        @Override
        public String describe() {
            return "container task " + taskId + " follows its engine";
        }
    }

    /**
     * Creates the task of a container that the store does not know, as after a restore from a backup. The task gets no
     * body and so is never rescheduled: otherwise a worker could run any container on other nodes.
     */
    private record Restore(String taskId, String nodeId, EngineContainer container) implements Edit {

        Optional<Task> task(View view) {
            // Two nodes may use one engine, and a machine that has joined again has a new id.
            String creator = container.getLabelsOrDefault(ContainerTasks.NODE_LABEL, "");
            boolean foreign = !creator.equals(nodeId) && view.get(Table.NODES, creator) != null;
            return foreign || view.get(Table.TASKS, taskId) != null || view.get(Table.NODES, nodeId) == null
                    ? Optional.empty()
                    : ContainerTasks.fromBackup(container.getLabelsOrDefault(ContainerTasks.BACKUP_LABEL, ""))
                            .map(backup -> restored(view, backup));
        }

        private Task restored(View view, Task backup) {
            Task.Builder task = Task.newBuilder().setId(taskId).setNodeId(nodeId).setDesiredState(TaskState.RUNNING)
                    .setEndpoint(backup.getEndpoint());
            task.getAnnotationsBuilder().setName(freeName(view, taskId, container.getName()));
            task.getServiceAnnotationsBuilder().putAllLabels(container.getLabelsMap())
                    .removeLabels(ContainerTasks.BACKUP_LABEL);
            Resources reserved = backup.getSpec().getResources().getReservations();
            task.getSpecBuilder().getResourcesBuilder().getReservationsBuilder()
                    .setNanoCpus(Math.max(0, reserved.getNanoCpus()))
                    .setMemoryBytes(Math.max(0, reserved.getMemoryBytes()));
            ContainerRecord record = ContainerTasks.record(backup);
            boolean replaced = isReplaced(view, record);
            backup.getSpec().getNetworksList().stream()
                    .filter(config -> !replaced && view.get(Table.NETWORKS, config.getTarget()) instanceof Network known
                            && known.getSpec().getAttachable())
                    .forEach(task.getSpecBuilder()::addNetworks);
            // The allocator takes the addresses of a NEW task back into its pools.
            task.getStatusBuilder()
                    .setState(task.getSpec().getNetworksCount() > 0 ? TaskState.NEW : TaskState.RUNNING)
                    .setMessage("restored from its engine")
                    .getContainerBuilder().setContainerId(container.getId());
            Task restored = ContainerTasks.with(task.build(), _ -> record.toBuilder().clearBody().clearRenaming());
            return replaced ? ContainerTasks.discarded(restored) : restored;
        }

        private static boolean isReplaced(View view, ContainerRecord record) {
            return record.getReschedule() && view.find(Table.TASKS, new By.Runtime(ContainerTasks.KIND)).stream()
                    .map(ContainerTasks::record)
                    .anyMatch(other -> other.getOrigin().equals(record.getOrigin())
                            && other.getMoves() > record.getMoves());
        }

        @Override
        public void apply(Tx tx) {
            task(tx).ifPresent(task -> tx.create(Table.TASKS,
                    task.toBuilder().setStatus(task.getStatus().toBuilder().setTimestamp(tx.now())).build()));
        }

        @Override
        public String describe() {
            return "container task " + taskId + " is restored from node " + nodeId;
        }
    }
}
