package io.osmia.engineproxy.internal.engine;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.osmia.agent.AttachedContainer;
import io.osmia.agent.ContainerRuntime;
import io.osmia.agent.TaskNetworks;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskNetwork;
import io.osmia.model.ContainerTasks;
import io.osmia.model.TaskNetworksJson;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps the containers of {@code docker run} in the networks that their tasks name. A container that was created in such a
 * network has a pause container; any other gets its interfaces after each start. Calls for one task must take turns.
 */
public final class ContainerNetworks {

    /** Docker's error for a container that its restart policy has started before the pause container. */
    private static final String NO_NAMESPACE = "cannot join network";

    /** @param containers the engine's ids of the container and its pause container */
    private record Connected(Task task, Set<String> containers) {}

    private final ContainerRuntime runtime;
    /** By task id. */
    private final Map<String, Connected> connected = new ConcurrentHashMap<>();

    ContainerNetworks(ContainerRuntime runtime) {
        this.runtime = runtime;
    }

    /** Connects a new pause container, and changes the body with which the task's container is created afterwards. */
    public void prepare(NodeEngine.Current node, Task task, JsonObject body)
            throws IOException, ExecutorException, InterruptedException {
        TaskNetworks service = runtime.networks(task);
        PauseContainers pauses = new PauseContainers(node);
        pauses.remove(task.getId()); // may be left from an interrupted attempt
        service.writeResolvConf(task);
        service.awaitNetworks(task);
        pauses.create(task, body, service.of(task.getId()).resolvConf());
        if (!awaitsPorts(task)) {
            service.connect(task, OptionalLong.of(pauses.hold(task.getId())), List.of());
        }
        connected.put(task.getId(), new Connected(task, Set.of()));
    }

    /** Whether the container that this one replaces still has its ports. The rename after its removal connects this one. */
    private boolean awaitsPorts(Task task) {
        return connected.containsKey(ContainerTasks.record(task).getReplaces().getTaskId());
    }

    /** Gives an existing container the interfaces of its task. */
    public void keep(NodeEngine.Current node, Task task) throws IOException, ExecutorException, InterruptedException {
        String id = ContainerTasks.containerId(task);
        Optional<JsonElement> container = node.engine().get("/containers/" + id + "/json");
        if (container.isEmpty() || awaitsPorts(task)) {
            return;
        }
        JsonElement state = GoJson.member(container.get(), "State");
        long pid = GoJson.number(state, "Pid");
        PauseContainers pauses = new PauseContainers(node);
        Optional<JsonElement> pause = pauses.inspect(task.getId());
        EngineBridge.keep(node, task, pause.orElse(container.get()));
        if (pause.isPresent()) {
            // If the pause container has ended, a running container is alone in the namespace.
            connect(task, pid == 0 ? pauses.hold(task.getId()) : pid);
            pauses.updateOwnAddress(task);
            connected.put(task.getId(), new Connected(task, Set.of(id, GoJson.text(pause.get(), "Id"))));
            if (pid == 0 && GoJson.text(state, "Error").contains(NO_NAMESPACE) && restarts(container.get())) {
                node.engine().send(LocalEngine.request("POST", "/containers/" + id + "/start"));
            }
        } else {
            attach(task, pid, GoJson.text(container.get(), "ResolvConfPath"));
            connected.put(task.getId(), new Connected(task, Set.of(id)));
        }
    }

    private static boolean restarts(JsonElement container) {
        return !List.of("", "no")
                .contains(GoJson.text(GoJson.member(GoJson.member(container, "HostConfig"), "RestartPolicy"), "Name"));
    }

    private void connect(Task task, long pid) throws ExecutorException, InterruptedException {
        TaskNetworks service = runtime.networks(task);
        Connected former = connected.get(task.getId());
        if (former != null && former.task().getNetworksList().equals(task.getNetworksList())
                && AttachedContainer.isIn(pid, Path.of(service.of(task.getId()).namespace()))) {
            return;
        }
        if (task.getNetworksCount() > 0) {
            service.writeResolvConf(task);
            service.awaitNetworks(task);
        }
        service.connect(task, OptionalLong.of(pid), List.of());
    }

    /** For a container with a namespace of its own, which is a new one after each start. */
    private void attach(Task task, long pid, String resolvConf)
            throws IOException, ExecutorException, InterruptedException {
        TaskNetwork network = runtime.networks(task).of(task.getId());
        Optional<AttachedContainer> former = AttachedContainer.read(network);
        if (former.isPresent() && (former.get().pid() != pid || task.getNetworksCount() == 0)) {
            detach(task);
        }
        if (pid != 0 && task.getNetworksCount() > 0) {
            if (AttachedContainer.isIn(pid, Path.of("/proc/self/ns/net"))) {
                throw ExecutorException.permanent("it has the network of its machine (--network host)");
            }
            connect(task, pid);
            if (AttachedContainer.read(network).isEmpty()) {
                AttachedContainer.of(pid, resolvConf).begin(network);
            }
        }
    }

    private void detach(Task task) throws IOException, ExecutorException, InterruptedException {
        TaskNetworks service = runtime.networks(task);
        TaskNetwork network = service.of(task.getId());
        Optional<AttachedContainer> attached = AttachedContainer.read(network);
        if (attached.isPresent()) {
            attached.get().end(network);
        }
        service.disconnect(task.getId());
    }

    /** Removes the interfaces and the pause container of a task that has no container, or neither networks nor a pause container. */
    public void release(NodeEngine.Current node, String taskId)
            throws IOException, ExecutorException, InterruptedException {
        PauseContainers pauses = new PauseContainers(node);
        if (pauses.inspect(taskId).isEmpty()
                || node.engine().containers(ContainerTasks.TASK_LABEL + "=" + taskId).isEmpty()) {
            connected.remove(taskId);
            pauses.remove(taskId);
            detach(Task.newBuilder().setId(taskId).build());
        }
    }

    /** The id of the task whose container or pause container this is, if it has networks. */
    public Optional<String> taskOf(String containerId) {
        return connected.values().stream().filter(one -> one.containers().contains(containerId))
                .map(one -> one.task().getId()).findFirst();
    }

    /** Adds the networks of the cluster to the engine's inspection of a container. */
    public JsonElement amend(NodeEngine.Current node, JsonElement inspection) throws IOException {
        JsonElement labels = GoJson.member(GoJson.member(inspection, "Config"), "Labels");
        JsonObject container = inspection.getAsJsonObject();
        JsonObject endpoints = EngineBridge.endpoints(container);
        if (connected.get(GoJson.text(labels, ContainerTasks.TASK_LABEL)) instanceof Connected(Task task, _)) {
            new PauseContainers(node).inspect(task.getId())
                    .ifPresent(pause -> PauseContainers.merge(container, pause.getAsJsonObject(), task));
            EngineBridge.hideIfUnwanted(task, endpoints);
            endpoints.asMap().putAll(TaskNetworksJson.endpoints(task).asMap());
        }
        return inspection;
    }
}
