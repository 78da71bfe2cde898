package io.osmia.store.internal;

import org.jspecify.annotations.Nullable;

/** The inner nodes of a {@link Tree}. Each child is stored with a lower bound of its keys. */
final class Inner implements Tree.Node {

    final Object[] firsts;
    final Tree.Node[] children;
    private final int size;

    private Inner(Object[] firsts, Tree.Node[] children, int size) {
        this.firsts = firsts;
        this.children = children;
        this.size = size;
    }

    private Inner(Object[] firsts, Tree.Node[] children) {
        this(firsts, children, sum(children));
    }

    static Inner of(Tree.Split split) {
        return new Inner(
                new Object[] {split.left().first(), split.right().first()},
                new Tree.Node[] {split.left(), split.right()},
                split.size());
    }

    private static int sum(Tree.Node[] children) {
        int sum = 0;
        for (Tree.Node child : children) {
            sum += child.size();
        }
        return sum;
    }

    /** The only child that can contain the key. */
    int childFor(Object key) {
        int at = ArrayCopies.search(firsts, key);
        return at >= 0 ? at : Math.max(0, -at - 2);
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Object first() {
        return firsts[0];
    }

    @Override
    public Tree.Node put(Object key, Object value) {
        int at = childFor(key);
        Tree.Node child = children[at].put(key, value);
        int grown = size - children[at].size() + child.size();
        if (!(child instanceof Tree.Split(Tree.Node left, Tree.Node right))) {
            return new Inner(withFirst(at, child), ArrayCopies.replaced(children, at, child), grown);
        }
        Object[] widerFirsts = ArrayCopies.inserted(withFirst(at, left), at + 1, right.first());
        Tree.Node[] wider = ArrayCopies.inserted(children, at + 1, right);
        wider[at] = left;
        if (wider.length <= WIDTH) {
            return new Inner(widerFirsts, wider, grown);
        }
        int half = at + 2 == wider.length ? wider.length - 1 : wider.length / 2;
        return new Tree.Split(
                new Inner(ArrayCopies.slice(widerFirsts, 0, half), ArrayCopies.slice(wider, 0, half)),
                new Inner(ArrayCopies.slice(widerFirsts, half, wider.length),
                        ArrayCopies.slice(wider, half, wider.length)));
    }

    /**
     * The lower bound only changes when a key is inserted that is smaller than all others, which always happens in the
     * first child.
     */
    private Object[] withFirst(int at, Tree.Node child) {
        return at == 0 && child.first() != firsts[0] ? ArrayCopies.replaced(firsts, 0, child.first()) : firsts;
    }

    @Override
    public Tree.Node remove(Object key) {
        int at = childFor(key);
        Tree.Node child = children[at].remove(key);
        if (child == children[at]) {
            return this;
        }
        if (child.size() == 0) {
            return new Inner(ArrayCopies.removed(firsts, at), ArrayCopies.removed(children, at), size - 1);
        }
        Tree.Node[] changed = ArrayCopies.replaced(children, at, child);
        int left = at + 1 < changed.length ? at : at - 1;
        Tree.Node joined = left < 0 ? null : joined(changed[left], changed[left + 1]);
        if (joined == null) {
            return new Inner(firsts, changed, size - 1);
        }
        Tree.Node[] fewer = ArrayCopies.removed(changed, left + 1);
        fewer[left] = joined;
        return new Inner(ArrayCopies.removed(firsts, left + 1), fewer, size - 1);
    }

    /** Merges two neighbours; null when they should stay separate. */
    private static Tree.@Nullable Node joined(Tree.Node left, Tree.Node right) {
        if (left instanceof Leaf l && right instanceof Leaf r) {
            return l.size() + r.size() <= JOINABLE ? l.joined(r) : null;
        }
        Inner l = (Inner) left;
        Inner r = (Inner) right;
        if (l.children.length + r.children.length > JOINABLE) {
            return null;
        }
        return new Inner(ArrayCopies.joined(l.firsts, r.firsts), ArrayCopies.joined(l.children, r.children),
                l.size + r.size);
    }
}
