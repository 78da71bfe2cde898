package io.osmia.dispatcher.internal;

import io.osmia.dispatcher.internal.Dependencies.Key;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.secrets.SecretValues;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Assignment;
import io.osmia.wire.swarmkit.AssignmentChange;
import io.osmia.wire.swarmkit.AssignmentChange.AssignmentAction;
import io.osmia.wire.swarmkit.AssignmentsMessage;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.ResourceType;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumeSecret;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The tasks, volumes, secrets and configs that one agent knows, and the changes that it has not been sent yet (rule 6.9). There
 * is one per stream: the first message contains everything, each later one the difference. Unsent changes are kept as
 * one entry per object, so a slow agent needs no more memory than the set itself.
 */
final class AssignmentSet implements DriverSecrets.Receiver {

    private final String nodeId;
    private final Map<String, Task> known = new HashMap<>();
    private final Dependencies dependencies = new Dependencies();
    private final VolumeAssignments volumes;
    private final Map<Key, AssignmentChange> unsent = new LinkedHashMap<>();
    private final DriverSecrets drivers;
    private final Runnable answered;
    /** Tasks that wait for secrets from drivers. */
    private final Map<Key, AssignmentChange> held = new LinkedHashMap<>();
    /** Ids of the tasks that were sent with {@link StartHolds#held}. */
    private final SortedSet<String> awaitingRoom = new TreeSet<>();

    private List<String> first = List.of();
    private long sequence;

    /**
     * @param answered called when a driver has answered, so that there may be something to send
     */
    AssignmentSet(String nodeId, SecretValues values, Runnable answered) {
        this.nodeId = nodeId;
        this.volumes = new VolumeAssignments(nodeId);
        this.drivers = new DriverSecrets(values, this);
        this.answered = answered;
    }

    /** Reads all assignments of the node. Call it once, before anything else. */
    void begin(View view) {
        resync(view);
        first = drivers.awaiting();
    }

    /**
     * Whether the first message can be sent. An agent removes the tasks that it does not contain, so it waits for the
     * driver secrets of the tasks that existed when the stream began.
     */
    boolean ready() {
        return first.stream().noneMatch(drivers::awaited);
    }

    /** The first message, with everything. Call it once. */
    AssignmentsMessage complete() {
        // The agent never got the removed objects. Volumes are the exception: an earlier stream may have assigned them.
        unsent.values().removeIf(
                change -> change.getAction() == AssignmentAction.REMOVE && !change.getAssignment().hasVolume());
        return message(AssignmentsMessage.Type.COMPLETE);
    }

    /** Stops following the values of providers. */
    void close() {
        drivers.close();
    }

    @Override
    public void found(Secret secret) {
        put(
                new Key(ResourceType.SECRET, secret.getId()),
                AssignmentAction.UPDATE,
                Assignment.newBuilder().setSecret(secret));
    }

    @Override
    public void answered(String taskId) {
        sendHeld(taskId);
        answered.run();
    }

    private void sendHeld(String taskId) {
        Key key = new Key(ResourceType.TASK, taskId);
        if (!drivers.awaited(taskId) && held.remove(key) instanceof AssignmentChange change) {
            unsent.put(key, change);
        }
    }

    /** Applies the creation, update or removal of a task. */
    void change(Change<Task> change, View after) {
        Task task = change.object();
        switch (change.kind()) {
            case CREATE, UPDATE -> addOrUpdate(task, after);
            case REMOVE -> remove(task.getId());
        }
        if (!awaitingRoom.isEmpty()) {
            for (String id : List.copyOf(awaitingRoom)) {
                if (after.get(Table.TASKS, id) instanceof Task waiting && !StartHolds.isHeld(waiting, after)) {
                    addOrUpdate(waiting, after);
                }
            }
        }
    }

    /** Applies the creation, update or removal of a volume. */
    void volume(Change<Volume> change, View after) {
        Volume volume = change.object();
        if (change.kind() == Change.Kind.REMOVE) {
            forgetVolume(volume.getId());
        } else {
            followVolume(volume, after);
        }
    }

    private void followVolume(Volume volume, View view) {
        volumes.follow(volume).ifPresent(notice -> tell(notice, view));
        if (!volumes.knows(volume.getId())) {
            releaseSecrets(volume.getId(), volume.getSpec().getSecretsList());
        }
    }

    private void forgetVolume(String volumeId) {
        List<VolumeSecret> secrets = volumes.secrets(volumeId);
        volumes.forget(volumeId).ifPresent(this::put);
        releaseSecrets(volumeId, secrets);
    }

    /** Queues the assignment of a volume, with the secrets that its driver needs. */
    private void tell(VolumeAssignments.Notice notice, View view) {
        put(notice);
        for (VolumeSecret secret : notice.volume().getSecretsList()) {
            useOrSend(new Key(ResourceType.SECRET, secret.getSecret()), notice.volume().getId(), view);
        }
    }

    private void put(VolumeAssignments.Notice notice) {
        put(
                new Key(ResourceType.VOLUME, notice.volume().getId()),
                notice.action(),
                Assignment.newBuilder().setVolume(notice.volume()));
    }

    private void releaseSecrets(String volumeId, List<VolumeSecret> secrets) {
        secrets.forEach(secret -> release(new Key(ResourceType.SECRET, secret.getSecret()), volumeId));
    }

    /** Compares everything with this state; needed when the individual commits are not known. */
    void resync(View view) {
        Set<String> present = new HashSet<>();
        for (Task task : view.find(Table.TASKS, By.node(nodeId))) {
            present.add(task.getId());
            addOrUpdate(task, view);
        }
        for (String id : known.keySet().stream().filter(id -> !present.contains(id)).sorted().toList()) {
            remove(id);
        }
        for (Volume volume : view.find(Table.VOLUMES, By.ALL)) {
            followVolume(volume, view);
        }
        for (String id : volumes.known()) {
            if (view.get(Table.VOLUMES, id) == null) {
                forgetVolume(id);
            }
        }
    }

    /** Number of objects with unsent changes. */
    int waiting() {
        return unsent.size();
    }

    /** The changes since the last message; empty when there are none. */
    Optional<AssignmentsMessage> incremental() {
        return unsent.isEmpty() ? Optional.empty() : Optional.of(message(AssignmentsMessage.Type.INCREMENTAL));
    }

    private AssignmentsMessage message(AssignmentsMessage.Type type) {
        AssignmentsMessage.Builder message = AssignmentsMessage.newBuilder()
                .setType(type)
                .setAppliesTo(sequence == 0 ? "" : Long.toString(sequence))
                .setResultsIn(Long.toString(++sequence))
                .addAllChanges(unsent.values());
        unsent.clear();
        return message.build();
    }

    private void addOrUpdate(Task task, View view) {
        if (StartHolds.isHeld(task, view)) {
            awaitingRoom.add(task.getId());
            follow(StartHolds.held(task), view);
        } else {
            awaitingRoom.remove(task.getId());
            follow(task, view);
        }
    }

    private void follow(Task task, View view) {
        int state = task.getStatus().getStateValue();
        if (state < TaskState.ASSIGNED_VALUE || !TaskFacts.isForAgent(task)) {
            return;
        }
        Task former = known.put(task.getId(), task);
        if (former != null && state > TaskState.RUNNING_VALUE) {
            release(task);
        }
        if (former != null && state > TaskState.ASSIGNED_VALUE && sameForAgent(former, task)) {
            return;
        }
        if (former == null && state <= TaskState.RUNNING_VALUE) {
            use(task, view);
        }
        put(
                new Key(ResourceType.TASK, task.getId()),
                AssignmentAction.UPDATE,
                Assignment.newBuilder().setTask(PullCredentials.addedTo(Rejections.forNode(task), view)));
    }

    /** Whether the tasks differ only in fields that agents report themselves (rule 6.9.4). */
    private static boolean sameForAgent(Task a, Task b) {
        return withoutEcho(a).equals(withoutEcho(b));
    }

    private static Task withoutEcho(Task task) {
        return task.toBuilder().clearStatus().clearMeta().build();
    }

    private void remove(String taskId) {
        awaitingRoom.remove(taskId);
        Task former = known.remove(taskId);
        if (former == null) {
            return;
        }
        put(
                new Key(ResourceType.TASK, taskId),
                AssignmentAction.REMOVE,
                Assignment.newBuilder().setTask(Task.newBuilder().setId(taskId)));
        release(former);
    }

    private void use(Task task, View view) {
        for (Key key : Dependencies.of(task)) {
            Secret secret = key.type() == ResourceType.SECRET ? view.get(Table.SECRETS, key.id()) : null;
            if (secret != null && secret.getSpec().hasDriver()) {
                dependencies.use(key, task.getId());
                drivers.watch(secret, task);
            } else {
                useOrSend(key, task.getId(), view);
            }
        }
    }

    /**
     * Records a user of a secret or config, and queues the object if the node does not have it yet.
     *
     * @param userId a task or volume
     */
    private void useOrSend(Key key, String userId, View view) {
        if (dependencies.used(key)) {
            dependencies.use(key, userId);
            return;
        }
        find(key, view).ifPresent(object -> {
            dependencies.use(key, userId);
            put(key, AssignmentAction.UPDATE, object);
        });
    }

    private void release(Task task) {
        for (String id : drivers.release(task.getId())) {
            Key key = new Key(ResourceType.SECRET, id);
            put(key, AssignmentAction.REMOVE, idOnly(key));
        }
        sendHeld(task.getId());
        Dependencies.of(task).forEach(key -> release(key, task.getId()));
    }

    private void release(Key key, String userId) {
        if (dependencies.release(key, userId)) {
            drivers.removed(key.id());
            put(key, AssignmentAction.REMOVE, idOnly(key));
        }
    }

    /** The object, or empty when it does not exist: the task is then sent without it (rule 6.9.6). */
    private static Optional<Assignment.Builder> find(Key key, View view) {
        if (key.type() == ResourceType.SECRET) {
            Secret secret = view.get(Table.SECRETS, key.id());
            return secret == null
                    ? Optional.empty()
                    : Optional.of(Assignment.newBuilder().setSecret(secret));
        }
        Config config = view.get(Table.CONFIGS, key.id());
        return config == null ? Optional.empty() : Optional.of(Assignment.newBuilder().setConfig(config));
    }

    private static Assignment.Builder idOnly(Key key) {
        return key.type() == ResourceType.SECRET
                ? Assignment.newBuilder().setSecret(Secret.newBuilder().setId(key.id()))
                : Assignment.newBuilder().setConfig(Config.newBuilder().setId(key.id()));
    }

    private void put(Key key, AssignmentAction action, Assignment.Builder object) {
        AssignmentChange change =
                AssignmentChange.newBuilder().setAction(action).setAssignment(object).build();
        held.remove(key);
        boolean waits = action == AssignmentAction.UPDATE && object.hasTask() && drivers.awaited(key.id());
        (waits ? held : unsent).put(key, change);
    }
}
