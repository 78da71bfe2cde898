package io.osmia.dispatcher.internal;

import io.osmia.drivers.SecretDrivers.Value;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The secrets of one node's tasks that come from drivers (rule 6.9.8). A driver is asked for each task. A task waits for the
 * first answers, and is sent without a secret that its driver does not give; the driver is then asked again.
 */
final class DriverSecrets {

    /** Receives the answers of the drivers. */
    interface Receiver {

        /** A secret with its value. */
        void found(Secret secret);

        /** A driver has answered for this task. */
        void answered(String taskId);
    }

    private record Request(Secret secret, Task task) {}

    /** The state of the driver secrets of one task. */
    private static final class TaskSecrets {

        final Set<String> awaited = new HashSet<>();
        /** Ids of secrets that only this task has. */
        final List<String> own = new ArrayList<>();
        final List<Request> refused = new ArrayList<>();
    }

    private final SecretValues values;
    private final Receiver receiver;
    private final Map<String, TaskSecrets> byTask = new HashMap<>();

    DriverSecrets(SecretValues values, Receiver receiver) {
        this.values = values;
        this.receiver = receiver;
    }

    void ask(Secret secret, Task task) {
        byTask.computeIfAbsent(task.getId(), id -> new TaskSecrets()).awaited.add(secret.getId());
        ask(new Request(secret, task));
    }

    private void ask(Request request) {
        values.ask(request.secret(), request.task(), value -> answer(request, value));
    }

    private void answer(Request request, Optional<Value> value) {
        String taskId = request.task().getId();
        TaskSecrets answers = byTask.get(taskId);
        if (answers == null) {
            return; // the task has ended
        }
        answers.awaited.remove(request.secret().getId());
        if (value.isEmpty()) {
            answers.refused.add(request);
        } else {
            Secret.Builder secret = request.secret().toBuilder();
            secret.getSpecBuilder().setData(value.get().data());
            if (!value.get().reusable()) {
                secret.setId(secret.getId() + "." + taskId).setInternal(true);
                answers.own.add(secret.getId());
            }
            receiver.found(secret.build());
        }
        receiver.answered(taskId);
    }

    /** Whether the task waits for the first answer of a driver. */
    boolean awaited(String taskId) {
        TaskSecrets answers = byTask.get(taskId);
        return answers != null && !answers.awaited.isEmpty();
    }

    /** Tasks that wait for the first answer of a driver. */
    List<String> awaiting() {
        return byTask.keySet().stream().filter(this::awaited).toList();
    }

    /** Whether a driver has refused a value that a task still needs. */
    boolean lacking() {
        return byTask.values().stream().anyMatch(answers -> !answers.refused.isEmpty());
    }

    /** Asks for all values that were refused. */
    void askAgain() {
        List<Request> requests = new ArrayList<>();
        for (TaskSecrets answers : byTask.values()) {
            requests.addAll(answers.refused);
            answers.refused.clear();
        }
        requests.forEach(this::ask);
    }

    /** The task needs no secrets any more. Returns the ids of those that only this task had. */
    List<String> release(String taskId) {
        TaskSecrets answers = byTask.remove(taskId);
        return answers == null ? List.of() : answers.own;
    }
}
