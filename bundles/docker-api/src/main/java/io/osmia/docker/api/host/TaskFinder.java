package io.osmia.docker.api.host;

import io.osmia.client.OsmiaClient;
import io.osmia.listener.http.HttpException;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the container of a task by {@code web.3}, {@code web.3.TASK_ID}, or a prefix of the container's id. */
final class TaskFinder implements ContainerFinder {

    private static final Pattern ID_PREFIX = Pattern.compile("[0-9a-f]{1,64}");
    private static final Pattern ID = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern FULL_NAME = Pattern.compile("[^.]+\\.[^.]+\\.[0-9a-z]{25}");

    @Override
    public Optional<Location> find(OsmiaClient client, String reference) throws HttpException {
        // A task without a container is left to the route of tasks, which 'docker inspect' tries later.
        return task(client, reference.replaceFirst("^/", ""))
                .filter(task -> ID.matcher(containerId(task)).matches())
                .map(task -> new Location(task.getNodeId(), containerId(task)));
    }

    private static Optional<Task> task(OsmiaClient client, String reference) throws HttpException {
        if (FULL_NAME.matcher(reference).matches()) {
            return client.tasks().find(reference.substring(reference.lastIndexOf('.') + 1))
                    .filter(task -> reference.startsWith(task.getServiceAnnotations().getName() + "."));
        }
        if (!ID_PREFIX.matcher(reference).matches()) {
            return reference.contains(".") ? client.tasks().find(reference) : Optional.empty();
        }
        List<Task> found = client.tasks().list().stream()
                .filter(task -> containerId(task).startsWith(reference))
                .toList();
        if (found.size() > 1) {
            throw new HttpException(400, "multiple IDs found with provided prefix: " + reference);
        }
        return found.stream().findFirst();
    }

    private static String containerId(Task task) {
        return task.getStatus().getContainer().getContainerId();
    }
}
