package io.osmia.store.loop;

import java.util.List;

/**
 * The decision of a {@link Reconciler}.
 *
 * @param edits in order; each is independent, so a refused edit does not affect the others
 * @param more whether the reconciler is called again at once, with the state after these edits
 */
public record Result(List<? extends Edit> edits, boolean more) {

    /** Nothing is to be changed before the next commit or deadline. */
    public static final Result REST = new Result(List.of(), false);

    public Result {
        edits = List.copyOf(edits);
    }

    /** A decision after which the reconciler waits for the next commit or deadline. */
    public static Result of(List<? extends Edit> edits) {
        return edits.isEmpty() ? REST : new Result(edits, false);
    }
}
