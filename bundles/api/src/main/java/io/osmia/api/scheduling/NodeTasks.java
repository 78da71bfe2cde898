package io.osmia.api.scheduling;

import java.util.Set;

/**
 * The active tasks (desired state at most COMPLETE) of a node.
 *
 * @param services names of their services
 * @param images images of their containers, as written in their specs
 * @param containers names, ids and short ids of the containers of {@code docker run}, stopped ones too
 * @param containerLabels the labels of those containers, as {@code key=value}
 */
public record NodeTasks(Set<String> services, Set<String> images, Set<String> containers, Set<String> containerLabels) {

    /** No tasks. */
    public static final NodeTasks NONE = new NodeTasks(Set.of(), Set.of());

    public NodeTasks {
        services = Set.copyOf(services);
        images = Set.copyOf(images);
        containers = Set.copyOf(containers);
        containerLabels = Set.copyOf(containerLabels);
    }

    /** The tasks of a node without containers of {@code docker run}. */
    public NodeTasks(Set<String> services, Set<String> images) {
        this(services, images, Set.of(), Set.of());
    }
}
