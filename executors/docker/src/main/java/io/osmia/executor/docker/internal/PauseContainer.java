package io.osmia.executor.docker.internal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.PauseImage;
import java.util.List;
import java.util.Optional;

/**
 * Holds the network namespace of a task on an engine without the {@link NetworkHook}. The engine cannot put a container into a given
 * namespace, only into that of another container. So each such task has a second container, which only sleeps.
 *
 * <p>The engine replaces the name of an existing pause container by its id when it creates the task's container. That would
 * tie the two together, so the pause container is created second.
 */
final class PauseContainer {

    private static final String SUFFIX = ".network";
    private static final String IMPORT = "/images/create?fromSrc=-&repo=localhost%2Fosmia-pause&tag=1";

    private final DockerParts host;
    private final String container;
    private final String name;

    /**
     * @param container name of the task's container
     */
    PauseContainer(DockerParts host, String container) {
        this.host = host;
        this.container = container;
        this.name = name(container);
    }

    /** The name of the pause container for a task's container. */
    static String name(String container) {
        return container + SUFFIX;
    }

    /** The name of the task's container for a pause container. */
    static String container(String name) {
        return name.endsWith(SUFFIX) ? name.substring(0, name.length() - SUFFIX.length()) : name;
    }

    String name() {
        return name;
    }

    /** Starts the container unless it runs, and returns the id of its process. */
    long hold(ExecutorTask task, String specDigest) throws ExecutorException, InterruptedException {
        if (task.network().isNone()) {
            throw ContainerRequest.refused(task, "it has no network");
        }
        Container holder = get(task, specDigest);
        Optional<Container> workload = host.containers().inspect(container).filter(found -> found.isOf(task.id()));
        if (workload.isEmpty()) {
            host.containers().remove(name); // a concurrent removal of the task may have seen none
            throw ExecutorException.permanent(DockerController.DESTROYED + " " + container);
        }
        if (!holder.running() && !holder.removing()) {
            if (workload.get().running()) {
                throw ContainerRequest.refused(task, "container " + container + " runs, but " + name
                        + ", which held its network namespace, has ended");
            }
            start(holder, task, specDigest);
            holder = get(task, specDigest);
        }
        if (holder.pid() == 0) {
            throw ExecutorException.temporary("docker: task " + task.id() + ": container " + name + " does not run");
        }
        return holder.pid();
    }

    private void start(Container holder, ExecutorTask task, String specDigest)
            throws ExecutorException, InterruptedException {
        try {
            host.containers().start(name);
        } catch (EngineException e) {
            if (!holder.hasRemains(e)) {
                throw e;
            }
            host.containers().remove(name);
            create(task, specDigest);
            host.containers().start(name);
        }
    }

    /** The container, which is created if there is none. */
    private Container get(ExecutorTask task, String specDigest) throws ExecutorException, InterruptedException {
        Optional<Container> found = host.containers().inspect(name);
        if (found.isEmpty()) {
            create(task, specDigest);
            found = host.containers().inspect(name);
        }
        Container holder = found.orElseThrow(() -> ExecutorException.temporary(
                "docker: task " + task.id() + ": container " + name + " was removed while it was being created"));
        if (!holder.pausesFor(task.id())) {
            throw ContainerRequest.refused(
                    task, "a container that is not this task's has the name " + name + "; rename or remove it");
        }
        return holder;
    }

    private void create(ExecutorTask task, String specDigest) throws ExecutorException, InterruptedException {
        ObjectNode request = request(task, specDigest);
        try {
            host.containers().create(name, request);
        } catch (EngineException e) {
            if (e.notFound()) {
                importImage(task);
                host.containers().create(name, request);
            } else if (!e.conflict()) { // otherwise a concurrent call has created it
                throw e;
            }
        }
    }

    private void importImage(ExecutorTask task) throws ExecutorException, InterruptedException {
        // The engine runs on this machine: otherwise the node could not reach the namespace.
        String architecture = System.getProperty("os.arch");
        byte[] archive = PauseImage.archive(architecture)
                .orElseThrow(() -> ContainerRequest.refused(
                        task, "networks are not supported on CPUs of type " + architecture));
        host.engine().upload(IMPORT, archive, "import image " + PauseImage.NAME);
    }

    /**
     * The request that creates the pause container. It has the host name and the extra hosts, which the engine accepts
     * only here; the task's container shares them.
     */
    private static ObjectNode request(ExecutorTask task, String specDigest) {
        ObjectNode body = Engine.JSON.createObjectNode().put("Image", PauseImage.NAME);
        ContainerRequest.strings(body, "Entrypoint", List.of(PauseImage.PROGRAM));
        ContainerRequest.strings(body, "Labels", Labels.ofPause(task, specDigest));
        ContainerRequest.text(body, "Hostname", task.workload().hostname());
        ObjectNode host = body.putObject("HostConfig").put("NetworkMode", "none").put("ReadonlyRootfs", true);
        ContainerRequest.strings(host, "CapDrop", List.of("ALL"));
        ContainerRequest.strings(host, "SecurityOpt", List.of("no-new-privileges"));
        ContainerRequest.extraHosts(host, task);
        host.putObject("LogConfig").put("Type", "none");
        return body;
    }

    /** Whether the engine refuses to start the task's container because the pause container does not run. */
    boolean isMissed(EngineException refusal) {
        String why = String.valueOf(refusal.getMessage());
        return why.matches("(?s).*cannot join network (namespace )?of a non running container.*")
                || why.endsWith("No such container: " + name);
    }
}
