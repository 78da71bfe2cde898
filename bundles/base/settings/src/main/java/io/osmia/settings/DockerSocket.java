package io.osmia.settings;

import static io.osmia.settings.ServiceSettings.DOCKER_SOCKET;
import static io.osmia.settings.ServiceSettings.DOCKER_SOCKET_MARK;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import java.util.regex.Pattern;

/**
 * The socket that a task gets for a bind mount of {@code /var/run/docker.sock}. The service label {@link ServiceSettings#DOCKER_SOCKET} chooses it.
 * Without the label, services in Docker's formats get {@link #SWARM}, and others {@link #AS_WRITTEN}. Fronts for Docker's
 * formats therefore {@link #mark} each spec that they submit, and {@link #unmark} each spec that they show.
 */
public enum DockerSocket {
    /** An ordinary bind mount, or no such mount. */
    AS_WRITTEN,
    /** The socket of the node's container engine, wherever it is. */
    ENGINE,
    /** The reads of a viewer, on any node. */
    VIEWER,
    /** The socket of an engine in swarm mode: swarm routes on managers, and the other routes of the node's engine. */
    SWARM;

    public static final String PATH = "/var/run/docker.sock";

    private static final Pattern SOURCE = Pattern.compile("(/+var)?/+run/+docker\\.sock/*");

    /** The socket for a value of the label. */
    private static DockerSocket named(String value) {
        return switch (value) {
            case "engine" -> ENGINE;
            case "viewer" -> VIEWER;
            case "swarm" -> SWARM;
            default -> AS_WRITTEN;
        };
    }

    public static DockerSocket of(ServiceSpec spec) {
        return of(spec.getAnnotations(), spec.getTask());
    }

    public static DockerSocket of(Task task) {
        return of(task.getServiceAnnotations(), task.getSpec());
    }

    private static DockerSocket of(Annotations service, TaskSpec task) {
        String value = service.getLabelsOrDefault(DOCKER_SOCKET.key(),
                service.getLabelsOrDefault(DOCKER_SOCKET_MARK.key(), ""));
        return value.isEmpty() || !isMounted(task) ? AS_WRITTEN : named(value);
    }

    /** Whether the node serves this socket itself. */
    public boolean isServed() {
        return this == VIEWER || this == SWARM;
    }

    /** Whether the source of a bind mount is Docker's socket. */
    public static boolean isSource(String source) {
        return SOURCE.matcher(source).matches();
    }

    public static boolean isMounted(TaskSpec task) {
        return task.getContainer().getMountsList().stream()
                .anyMatch(mount -> mount.getType() == Mount.Type.BIND && isSource(mount.getSource()));
    }

    /** The spec to submit for a new service in one of Docker's formats. Unchanged if it does not mount the socket. */
    public static ServiceSpec mark(ServiceSpec spec) {
        if (!isMounted(spec.getTask())) {
            return unmark(spec);
        }
        return spec.toBuilder()
                .setAnnotations(spec.getAnnotations().toBuilder().putLabels(DOCKER_SOCKET_MARK.key(), "swarm")).build();
    }

    /** The spec as its author wrote it. */
    public static ServiceSpec unmark(ServiceSpec spec) {
        return spec.getAnnotations().containsLabels(DOCKER_SOCKET_MARK.key())
                ? spec.toBuilder()
                        .setAnnotations(spec.getAnnotations().toBuilder().removeLabels(DOCKER_SOCKET_MARK.key()))
                        .build()
                : spec;
    }
}
