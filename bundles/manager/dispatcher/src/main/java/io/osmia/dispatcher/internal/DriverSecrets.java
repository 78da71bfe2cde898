package io.osmia.dispatcher.internal;

import com.google.protobuf.ByteString;
import io.osmia.model.ProvidedSecrets;
import io.osmia.roles.Registration;
import io.osmia.secrets.SecretValue;
import io.osmia.secrets.SecretValues;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The secrets of one node's tasks that come from providers (rule 6.9.8). A task waits for the first answers, and is sent with
 * the reason for a value that is missing. Later values follow.
 */
final class DriverSecrets {

    /** Receives the answers of the providers. */
    interface Receiver {

        /** A secret with its value. */
        void found(Secret secret);

        /** A provider has answered for this task. */
        void answered(String taskId);
    }

    /** The state of the driver secrets of one task. */
    private static final class TaskSecrets {
        final Set<String> awaited = new HashSet<>();
        /** Ids of secrets that only this task has. */
        final Set<String> own = new LinkedHashSet<>();
        final List<Registration> watches = new ArrayList<>();
    }

    private final SecretValues values;
    private final Receiver receiver;
    private final Map<String, TaskSecrets> byTask = new HashMap<>();
    /** By secret: the shared value that the node has, so that it is sent once for all tasks. */
    private final Map<String, ByteString> sent = new HashMap<>();

    /** @param values answers on the loop's thread */
    DriverSecrets(SecretValues values, Receiver receiver) {
        this.values = values;
        this.receiver = receiver;
    }

    void watch(Secret secret, Task task) {
        TaskSecrets answers = byTask.computeIfAbsent(task.getId(), id -> new TaskSecrets());
        answers.awaited.add(secret.getId());
        answers.watches.add(values.watch(secret, task, value -> answer(secret, task.getId(), value)));
    }

    private void answer(Secret stored, String taskId, SecretValue value) {
        TaskSecrets answers = byTask.get(taskId);
        if (answers == null) {
            return; // the task has ended
        }
        answers.awaited.remove(stored.getId());
        Secret secret = assigned(stored, taskId, value);
        ByteString data = secret.getSpec().getData();
        if (!secret.getId().equals(stored.getId())) {
            answers.own.add(secret.getId());
            receiver.found(secret);
        } else if (!data.equals(sent.put(secret.getId(), data))) {
            receiver.found(secret);
        }
        receiver.answered(taskId);
    }

    private static Secret assigned(Secret stored, String taskId, SecretValue value) {
        Secret.Builder secret = stored.toBuilder();
        switch (value) {
            case SecretValue.Missing(String reason) -> secret.setId(ProvidedSecrets.reasonId(stored.getId(), taskId))
                    .setInternal(true).getSpecBuilder().setData(ByteString.copyFromUtf8(reason));
            case SecretValue.Present(ByteString data, boolean reusable, boolean renewable) -> {
                secret.getSpecBuilder().setData(data);
                if (renewable) {
                    secret.getSpecBuilder().getAnnotationsBuilder().putLabels(ProvidedSecrets.RENEWABLE, "");
                }
                if (!reusable) {
                    secret.setId(ProvidedSecrets.ownId(stored.getId(), taskId)).setInternal(true);
                }
            }
        }
        return secret.build();
    }

    /** Whether the task waits for the first answer of a provider. */
    boolean awaited(String taskId) {
        TaskSecrets answers = byTask.get(taskId);
        return answers != null && !answers.awaited.isEmpty();
    }

    /** Tasks that wait for the first answer of a provider. */
    List<String> awaiting() {
        return byTask.keySet().stream().filter(this::awaited).toList();
    }

    /** The task needs no secrets any more. Returns the ids of those that only this task had. */
    Set<String> release(String taskId) {
        TaskSecrets answers = byTask.remove(taskId);
        if (answers == null) {
            return Set.of();
        }
        answers.watches.forEach(Registration::close);
        return answers.own;
    }

    /** The node is told to remove the secret. */
    void removed(String secretId) {
        sent.remove(secretId);
    }

    void close() {
        List.copyOf(byTask.keySet()).forEach(this::release);
    }
}
