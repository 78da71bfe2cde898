package io.osmia.model;

import io.osmia.wire.swarmkit.TaskSpec;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The kind of executor that a task needs. Both the scheduler and the agent select executors with this class, so that no
 * task is sent to a node that cannot run it.
 *
 * @param generic whether it is a generic task
 * @param name the normalised repository of the task's image, or its generic kind
 */
public record ExecutorNeed(boolean generic, String name) {

    /** Kind of the tasks that attach a standalone container to a network. Clients cannot use it for generic tasks. */
    public static final String ATTACHMENT = "attachment";

    private static final Comparator<ExecutorClaims> BY_KIND = Comparator.comparing(ExecutorClaims::kind);
    private static final Comparator<ExecutorClaims> AVAILABLE_FIRST =
            Comparator.comparing(ExecutorClaims::available).reversed().thenComparing(BY_KIND);

    public static ExecutorNeed of(TaskSpec task) {
        if (task.hasAttachment()) {
            return new ExecutorNeed(true, ATTACHMENT);
        }
        if (ContainerTasks.is(task)) {
            return new ExecutorNeed(false, ExecutorClaims.ANY_IMAGE);
        }
        if (task.hasGeneric()) {
            return new ExecutorNeed(true, task.getGeneric().getKind().toLowerCase(Locale.ROOT));
        }
        String image = task.getContainer().getImage();
        return new ExecutorNeed(
                false, ImageReference.parse(image).map(ImageReference::repository).orElse(image));
    }

    /** Whether the task is a plain process of the machine, and not a container. */
    public boolean hostProcess() {
        return name.equals(generic ? "process" : ExecutorClaims.HOST_IMAGE);
    }

    /**
     * Selects the executor for the task. An executor that claims the task's image or generic kind comes first,
     * preferably one that accepts tasks. Otherwise an image goes to the first container executor in the order of kinds,
     * and the task waits while that executor accepts no tasks.
     */
    public Optional<ExecutorClaims> choose(Collection<ExecutorClaims> executors) {
        // A loop, because the scheduler calls this for each task and a stream is several times slower.
        @Nullable ExecutorClaims named = null;
        @Nullable ExecutorClaims any = null;
        for (ExecutorClaims executor : executors) {
            if ((generic ? executor.genericKinds() : executor.images()).contains(name)) {
                named = first(named, executor, AVAILABLE_FIRST);
            } else if (!generic && !hostProcess() && executor.images().contains(ExecutorClaims.ANY_IMAGE)) {
                any = first(any, executor, BY_KIND);
            }
        }
        return Optional.ofNullable(named != null ? named : any);
    }

    private static ExecutorClaims first(
            @Nullable ExecutorClaims soFar, ExecutorClaims next, Comparator<ExecutorClaims> order) {
        return soFar == null || order.compare(next, soFar) < 0 ? next : soFar;
    }
}
