package io.osmia.containers.internal;

import io.grpc.Context;
import io.grpc.Status;
import io.osmia.containers.internal.tasks.ContainerSync;
import io.osmia.control.ConstraintRules;
import io.osmia.control.Refusal;
import io.osmia.control.RefusedException;
import io.osmia.control.admission.EngineObjects;
import io.osmia.control.admission.Policies;
import io.osmia.control.calls.Admission;
import io.osmia.control.calls.StoreAccess;
import io.osmia.model.ContainerTasks;
import io.osmia.model.PolicyTexts;
import io.osmia.model.TaskFacts;
import io.osmia.scheduler.PlacementRules;
import io.osmia.scheduler.TaskObjections;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.osmia.CreateContainerRequest;
import io.osmia.wire.osmia.CreateContainerResponse;
import io.osmia.wire.osmia.EngineOutcome;
import io.osmia.wire.osmia.RemoveContainerRequest;
import io.osmia.wire.osmia.RemoveContainerResponse;
import io.osmia.wire.osmia.RenameContainerRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Creates, renames and removes containers. Each call stores an order for the node; the first two wait for its answer. */
record ContainerWrites(StoreAccess access, ContainerTracker tracker, PlacementRules rules, TaskObjections objections,
        Policies policies) {

    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]{1,249}");

    /** How long a call waits for a node that does not report, as after a change of the leader. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /** Limits of the error without a node; it travels in a header. */
    private static final int LINES = 12;

    private static final int NODES_NAMED = 3;

    CreateContainerResponse create(CreateContainerRequest request) {
        if (request.getRecord().getBody().isEmpty() || request.getRecord().getImage().isEmpty()) {
            throw Refusal.invalid("a container needs an image").exception();
        }
        if (request.getReservations().getNanoCpus() < 0 || request.getReservations().getMemoryBytes() < 0) {
            throw Refusal.invalid("the memory and CPUs of a container cannot be negative").exception();
        }
        Refusal.raise(ConstraintRules.check(request.getConstraintsList(), rules));
        String id = access.ids().next();
        String name = request.getName().isEmpty() ? inventedName(request, id) : request.getName();
        prepareName(name);
        List<String> warnings = admit(name, request);
        return tracker.following(id, wait -> {
            write(tx -> {
                claim(tx, name, id);
                return tx.create(Table.TASKS, ContainerSync.newTask(id, name, resolved(tx, request), tx.now()));
            });
            CreateContainerResponse.Builder created = awaitCreation(id, wait).toBuilder();
            created.getOutcomeBuilder().addAllWarnings(warnings);
            return created.build();
        });
    }

    /** Returns the warnings of the policies. */
    private List<String> admit(String name, CreateContainerRequest request) {
        List<String> warnings = new ArrayList<>();
        TaskSpec.Builder placed =
                TaskSpec.newBuilder().addAllNetworks(NetworkMemberships.resolved(view(), request.getNetworksList()));
        placed.getPlacementBuilder().addAllConstraints(request.getConstraintsList());
        new Admission(policies, true, finding -> warnings.add(PolicyTexts.of(finding)))
                .admit(view(),
                        () -> EngineObjects.container(view(), name, request.getRecord().getBody(), placed.build()));
        return warnings;
    }

    private static CreateContainerRequest resolved(View view, CreateContainerRequest request) {
        CreateContainerRequest.Builder resolved = request.toBuilder().clearNetworks()
                .addAllNetworks(NetworkMemberships.resolved(view, request.getNetworksList()));
        resolved.getRecordBuilder().clearReplaces();
        if (view.get(Table.TASKS, request.getRecord().getReplaces().getTaskId()) instanceof Task former
                && ContainerTasks.is(former) && !former.getNodeId().isEmpty()) {
            resolved.getRecordBuilder().getReplacesBuilder()
                    .setTaskId(former.getId()).setNodeId(former.getNodeId()).setEndpoint(former.getEndpoint());
            resolved.addConstraints("constraint:node.id==~" + former.getNodeId());
        }
        return resolved.build();
    }

    /** The names that engines invent would collide among a few hundred containers. */
    private static String inventedName(CreateContainerRequest request, String id) {
        String image = request.getRecord().getImage().replaceFirst("@.*", "").replaceFirst(".*/", "")
                .replaceFirst(":.*", "");
        return (image.matches("[a-z0-9][a-z0-9_.-]{0,39}") ? image : "container") + "_"
                + id.substring(Math.max(0, id.length() - 8));
    }

    /** Checks the syntax. The holder of the name may have been removed a moment ago, so its node is asked. */
    private void prepareName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw Refusal.invalid("Invalid container name (" + name + "), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed,"
                    + " 2 to 250 of them").exception();
        }
        view().find(Table.TASKS, By.name(name)).stream().filter(task -> !ContainerTasks.containerId(task).isEmpty())
                .forEach(task -> tracker.refresh(task.getNodeId(), ContainerTasks.containerId(task)));
    }

    private static void claim(Tx tx, String name, String taskId) {
        for (Task holder : tx.find(Table.TASKS, By.name(name))) {
            if (!holder.getId().equals(taskId)) {
                throw Refusal.exists("Conflict. The container name \"/" + name + "\" is already in use by container \""
                        + ContainerViews.id(holder)
                        + "\". You have to remove (or rename) that container to be able to reuse that name.")
                        .exception();
            }
        }
    }

    private CreateContainerResponse awaitCreation(String id, TaskWait wait) {
        for (Instant heard = access.clock().now();; wait.pause()) {
            View view = view();
            Task task = view.get(Table.TASKS, id);
            CreateContainerResponse.Builder answer = CreateContainerResponse.newBuilder().setOutcome(wait.outcome());
            if (task == null && ContainerTasks.isRefusal(wait.outcome())) {
                return answer.build();
            } else if (task == null || !TaskFacts.isWanted(task)) {
                throw new Refusal(Status.Code.ABORTED, "the container was removed during its creation").exception();
            } else if (!ContainerTasks.containerId(task).isEmpty()) {
                return answer.setContainer(new ContainerViews(view, tracker).of(task)).build();
            } else if (task.getNodeId().isEmpty() && !task.getStatus().getErr().isEmpty() && withdraw(id)) {
                throw Refusal.precondition(noNode(view, task)).exception();
            } else if (isLate(heard) || Context.current().isCancelled()) { // nobody would learn the container's id
                discard(id);
                throw unreachable(view, task, "created");
            } else if (tracker.containers(view.get(Table.NODES, task.getNodeId())).isPresent()) {
                heard = access.clock().now();
            }
        }
    }

    private boolean isLate(Instant heard) {
        return access.clock().now().isAfter(heard.plus(PATIENCE));
    }

    private static RefusedException unreachable(View view, Task task, String verb) {
        String node = view.get(Table.NODES, task.getNodeId()) instanceof Node known
                ? known.getDescription().getHostname()
                : task.getNodeId();
        return new Refusal(Status.Code.UNAVAILABLE, "the container was not " + verb + ": "
                + (node.isEmpty() ? "the scheduler" : "the engine of node " + node) + " does not answer").exception();
    }

    /** Deletes the task, unless it has found a node meanwhile. */
    private boolean withdraw(String id) {
        return write(tx -> {
            boolean waiting = tx.get(Table.TASKS, id) instanceof Task task && task.getNodeId().isEmpty();
            if (waiting) {
                tx.delete(Table.TASKS, id);
            }
            return waiting;
        });
    }

    /** One line for each failed rule, with the nodes that fail it. */
    private String noNode(View view, Task task) {
        Map<String, SortedSet<String>> nodes = new TreeMap<>();
        objections.byNode(view, task).forEach((id, found) -> found.forEach(objection -> nodes
                .computeIfAbsent(objection.text(), _ -> new TreeSet<>())
                .add(Objects.requireNonNull(view.get(Table.NODES, id)).getDescription().getHostname())));
        String start = "Unable to find a node that satisfies the following conditions";
        return start + ": " + task.getStatus().getErr() + nodes.entrySet().stream()
                .map(rule -> "\n" + rule.getValue().stream().limit(NODES_NAMED).collect(Collectors.joining(", "))
                        + (rule.getValue().size() > NODES_NAMED
                                ? " and " + (rule.getValue().size() - NODES_NAMED) + " more"
                                : "")
                        + ": " + rule.getKey())
                .limit(LINES)
                .collect(Collectors.joining());
    }

    EngineOutcome rename(RenameContainerRequest request) {
        String id = request.getTaskId();
        prepareName(request.getName());
        return tracker.following(id, wait -> {
            write(tx -> {
                Task task = existing(tx, id);
                if (ContainerTasks.name(task).equals(request.getName())) {
                    throw Refusal.invalid("Renaming a container with the same name as its current name").exception();
                }
                if (ContainerTasks.containerId(task).isEmpty()
                        || tracker.containers(tx.get(Table.NODES, task.getNodeId())).isEmpty()) {
                    throw unreachable(tx, task, "renamed");
                }
                claim(tx, request.getName(), id);
                return tx.update(Table.TASKS, ContainerTasks.renamed(task, request.getName()));
            });
            for (Instant start = access.clock().now(); ContainerTasks.record(existing(view(), id)).getRenaming(); wait
                    .pause()) {
                if (isLate(start)) {
                    throw unreachable(view(), existing(view(), id), "renamed yet");
                }
            }
            return wait.outcome();
        });
    }

    RemoveContainerResponse remove(RemoveContainerRequest request) {
        discard(existing(view(), request.getTaskId()).getId());
        return RemoveContainerResponse.getDefaultInstance();
    }

    private void discard(String id) {
        write(tx -> Optional.ofNullable(tx.get(Table.TASKS, id))
                .map(task -> tx.update(Table.TASKS, ContainerTasks.discarded(task))));
    }

    static Task existing(View view, String id) {
        return Optional.ofNullable(view.get(Table.TASKS, id)).filter(ContainerTasks::is).filter(TaskFacts::isWanted)
                .orElseThrow(() -> ContainerViews.notFound(id));
    }

    private View view() {
        return access.store().view();
    }

    private <R> R write(Function<Tx, R> body) {
        return access.store().update(access.term(), body);
    }
}
