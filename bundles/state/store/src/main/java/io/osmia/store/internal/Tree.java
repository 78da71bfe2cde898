package io.osmia.store.internal;

import org.jspecify.annotations.Nullable;

/**
 * An immutable ordered map with comparable keys. A change returns a new tree that shares all nodes with the old one,
 * except for one path. It is a B-tree with the entries in the leaves; inner nodes know the size of their subtrees, so
 * finding the n-th entry is as fast as finding a key.
 *
 * <p>Each change copies whole nodes. They are so small that this is cheaper than tracking which nodes may be modified
 * in place. Old trees stay valid, so a savepoint is just a reference.
 */
public final class Tree<K, V> {

    private static final Tree<?, ?> EMPTY = new Tree<>(Leaf.EMPTY);

    private final Node root;

    private Tree(Node root) {
        this.root = root;
    }

    @SuppressWarnings("unchecked") // the empty tree has no keys or values
    public static <K, V> Tree<K, V> empty() {
        return (Tree<K, V>) EMPTY;
    }

    public int size() {
        return root.size();
    }

    public boolean isEmpty() {
        return root.size() == 0;
    }

    @SuppressWarnings("unchecked") // only put() adds entries to leaves
    public @Nullable V get(K key) {
        Node node = root;
        while (node instanceof Inner inner) {
            node = inner.children[inner.childFor(key)];
        }
        Leaf leaf = (Leaf) node;
        int at = ArrayCopies.search(leaf.keys, key);
        return at < 0 ? null : (V) leaf.values[at];
    }

    /** Sets the value of the key. */
    public Tree<K, V> put(K key, V value) {
        Node grown = root.put(key, value);
        return new Tree<>(grown instanceof Split split ? Inner.of(split) : grown);
    }

    /** Removes the key; returns the same tree when it is not there. */
    public Tree<K, V> remove(K key) {
        Node shrunk = root.remove(key);
        if (shrunk == root) {
            return this;
        }
        while (shrunk instanceof Inner inner && inner.children.length == 1) {
            shrunk = inner.children[0];
        }
        return shrunk.size() == 0 ? empty() : new Tree<>(shrunk);
    }

    /** Number of keys that are smaller than this one. */
    public int rank(K key) {
        int before = 0;
        Node node = root;
        while (node instanceof Inner inner) {
            int child = inner.childFor(key);
            for (int i = 0; i < child; i++) {
                before += inner.children[i].size();
            }
            node = inner.children[child];
        }
        int at = ArrayCopies.search(((Leaf) node).keys, key);
        return before + (at < 0 ? -at - 1 : at);
    }

    /** A cursor that starts at the n-th entry. */
    public Cursor<K, V> cursor(int from) {
        return new Cursor<>(root, from);
    }

    @SuppressWarnings("unchecked") // only put() adds entries to leaves
    public K keyAt(int index) {
        int left = index;
        Node node = root;
        while (node instanceof Inner inner) {
            int child = 0;
            while (left >= inner.children[child].size()) {
                left -= inner.children[child].size();
                child++;
            }
            node = inner.children[child];
        }
        return (K) ((Leaf) node).keys[left];
    }

    /** A node of the tree; {@link Split} is only returned by an insertion that made a node too large. */
    sealed interface Node permits Leaf, Inner, Split {

        /** Maximum number of entries of a leaf and of children of an inner node. */
        int WIDTH = 32;

        /** Neighbours are merged when they have at most this many entries or children together. */
        int JOINABLE = WIDTH * 3 / 4;

        /** Number of entries in this subtree. */
        int size();

        /** A lower bound of the keys in this subtree. */
        Object first();

        Node put(Object key, Object value);

        /** Removes the key; the result may be empty. Returns the same node when the key is not there. */
        Node remove(Object key);
    }

    /** Two nodes that replace one. */
    record Split(Node left, Node right) implements Node {

        @Override
        public int size() {
            return left.size() + right.size();
        }

        @Override
        public Object first() {
            return left.first();
        }

        @Override
        public Node put(Object key, Object value) {
            throw new IllegalStateException("a split is not part of a tree");
        }

        @Override
        public Node remove(Object key) {
            throw new IllegalStateException("a split is not part of a tree");
        }
    }
}
