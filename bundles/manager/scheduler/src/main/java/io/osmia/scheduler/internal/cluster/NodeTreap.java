package io.osmia.scheduler.internal.cluster;

import org.jspecify.annotations.Nullable;

/**
 * The nodes of one kind as a treap, the preferred node first. Each subtree knows its largest free resources, so a
 * search for a node with enough room skips the full ones.
 */
final class NodeTreap {

    final NodeKind kind;
    private @Nullable TreapEntry root;

    NodeTreap(NodeKind kind) {
        this.kind = kind;
    }

    boolean isEmpty() {
        return root == null;
    }

    /** Any of the nodes; the treap must not be empty. */
    NodeState sample() {
        if (root == null) {
            throw new IllegalStateException("no node is of this kind");
        }
        return root.node;
    }

    void add(TreapEntry place) {
        place.before = null;
        place.after = null;
        place.measure();
        root = add(root, place);
    }

    private static TreapEntry add(@Nullable TreapEntry top, TreapEntry place) {
        if (top == null) {
            return place;
        }
        if (place.precedes(top)) {
            TreapEntry part = add(top.before, place);
            top.before = part;
            if (part.weight > top.weight) {
                top.before = part.after;
                part.after = top;
                top.measure();
                part.measure();
                return part;
            }
        } else {
            TreapEntry part = add(top.after, place);
            top.after = part;
            if (part.weight > top.weight) {
                top.after = part.before;
                part.before = top;
                top.measure();
                part.measure();
                return part;
            }
        }
        top.measure();
        return top;
    }

    void remove(TreapEntry place) {
        root = remove(root, place);
    }

    private static @Nullable TreapEntry remove(@Nullable TreapEntry top, TreapEntry place) {
        if (top == null) {
            throw new IllegalStateException("node " + place.node.id() + " is not in its treap");
        }
        if (top == place) {
            return join(top.before, top.after);
        }
        if (place.precedes(top)) {
            top.before = remove(top.before, place);
        } else {
            top.after = remove(top.after, place);
        }
        top.measure();
        return top;
    }

    private static @Nullable TreapEntry join(@Nullable TreapEntry before, @Nullable TreapEntry after) {
        if (before == null) {
            return after;
        }
        if (after == null) {
            return before;
        }
        if (before.weight > after.weight) {
            before.after = join(before.after, after);
            before.measure();
            return before;
        }
        after.before = join(before, after.before);
        after.measure();
        return after;
    }

    /** The first node after {@code last} with enough free resources; with null the search starts at the beginning. */
    @Nullable
    TreapEntry next(@Nullable TreapEntry last, long cpus, long memory) {
        return next(root, last, false, cpus, memory);
    }

    /** Like {@link #next}, but skips the nodes that the strategy cannot tell from {@code last}. */
    @Nullable
    TreapEntry nextUnlike(TreapEntry last, long cpus, long memory) {
        return next(root, last, true, cpus, memory);
    }

    private static @Nullable TreapEntry next(@Nullable TreapEntry top, @Nullable TreapEntry last, boolean unlike,
            long cpus,
            long memory) {
        if (top == null || top.mostCpus < cpus || top.mostMemory < memory) {
            return null;
        }
        if (last != null && (!last.precedes(top) || (unlike && last.isLike(top)))) {
            return next(top.after, last, unlike, cpus, memory);
        }
        @Nullable TreapEntry found = next(top.before, last, unlike, cpus, memory);
        if (found != null) {
            return found;
        }
        return top.hasRoom(cpus, memory) ? top : next(top.after, null, unlike, cpus, memory);
    }
}
