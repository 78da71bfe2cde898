package io.osmia.wire;

import io.osmia.wire.swarmkit.TaskSpec;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a task needs an executor for. This is the one rule for which executor runs a task: the scheduler chooses nodes by it, and
 * a node's agent the executor, so that no task is sent where nobody takes it.
 *
 * @param generic whether it is a generic task
 * @param name the repository of its image, normalised, or its generic kind
 */
public record ExecutorNeed(boolean generic, String name) {

    /** Kind of the tasks that stand for containers that somebody else has made. Clients cannot use it for generic tasks. */
    public static final String ATTACHMENT = "attachment";

    private static final Comparator<ExecutorClaims> BY_KIND = Comparator.comparing(ExecutorClaims::kind);
    private static final Comparator<ExecutorClaims> AVAILABLE_FIRST =
            Comparator.comparing(ExecutorClaims::available).reversed().thenComparing(BY_KIND);

    public static ExecutorNeed of(TaskSpec task) {
        if (task.hasAttachment()) {
            return new ExecutorNeed(true, ATTACHMENT);
        }
        if (task.hasGeneric()) {
            return new ExecutorNeed(true, task.getGeneric().getKind().toLowerCase(Locale.ROOT));
        }
        String image = task.getContainer().getImage();
        return new ExecutorNeed(
                false, ImageReference.parse(image).map(ImageReference::repository).orElse(image));
    }

    /** Whether it is a program of the machine itself that is to run. */
    public boolean hostProcess() {
        return name.equals(generic ? "process" : ExecutorClaims.HOST_IMAGE);
    }

    /**
     * Which of a node's executors runs it: one that names its image or generic kind, and takes work if any of these does; else,
     * for an image, the first by kind of those that run any. That one is always the same, and the task waits while it takes no
     * work.
     */
    public Optional<ExecutorClaims> choose(Collection<ExecutorClaims> executors) {
        // the scheduler asks for each task: a loop takes a fraction of a stream's time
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
