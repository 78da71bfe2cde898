package io.osmia.scheduler.internal.cluster;

import org.jspecify.annotations.Nullable;

/**
 * Nodes of one kind, the preferred one first. A search tree (a treap) that knows the free resources of its parts, so the first
 * node with enough room is found without a look at the full ones before it.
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

    /** Any of its nodes; it must have one. */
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
            throw new IllegalStateException("node " + place.node.id() + " is not on its shelf");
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

    /** The first node with enough room that comes after the last one; null for the first of all. */
    @Nullable
    TreapEntry next(@Nullable TreapEntry last, long cpus, long memory) {
        return next(root, last, false, cpus, memory);
    }

    /** The same, but behind all nodes that are like the last one. */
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
