package io.osmia.orchestrator.internal.task;

import com.google.protobuf.InvalidProtocolBufferException;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.wire.osmia.TaskOrigin;
import io.osmia.wire.swarmkit.IndexEntry;
import io.osmia.wire.swarmkit.Task;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** Reads and writes the {@link TaskOrigin} of a task. */
public final class Origins {

    /** The key in {@code annotations.indices}. A label would reach the container. */
    private static final String INDEX = "osmia.origin";

    private Origins() {}

    /** Empty for the first task of a slot, and for one that SwarmKit or release 1.3.0 has made. */
    public static Optional<TaskOrigin> stored(Task task) {
        for (IndexEntry entry : task.getAnnotations().getIndicesList()) {
            if (entry.getKey().equals(INDEX)) {
                try {
                    return Optional.of(TaskOrigin.parseFrom(Base64.getDecoder().decode(entry.getVal())));
                } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
                    return Optional.empty(); // an imported task can have any entry
                }
            }
        }
        return Optional.empty();
    }

    public static TaskOrigin of(Task task) {
        return stored(task).orElse(TaskOrigin.getDefaultInstance());
    }

    public static Task with(Task task, TaskOrigin origin) {
        Task.Builder noted = task.toBuilder();
        noted.getAnnotationsBuilder().clearIndices()
                .addAllIndices(task.getAnnotations().getIndicesList().stream()
                        .filter(entry -> !entry.getKey().equals(INDEX)).toList())
                .addIndicesBuilder().setKey(INDEX).setVal(Base64.getEncoder().encodeToString(origin.toByteArray()));
        return noted.build();
    }

    /** The origin of the first task of an empty slot. */
    public static TaskOrigin first(List<Task> after) {
        return TaskOrigin.newBuilder().addAllAfterTaskIds(after.stream().map(Task::getId).toList()).build();
    }

    /** Replaces the origin of a stored task. */
    public static void write(Tx tx, String taskId, TaskOrigin origin) {
        if (tx.get(Table.TASKS, taskId) instanceof Task task) {
            tx.update(Table.TASKS, with(task, origin));
        }
    }
}
