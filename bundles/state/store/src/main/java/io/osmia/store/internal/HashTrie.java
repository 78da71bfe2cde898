package io.osmia.store.internal;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map from ids to objects: a hash trie with 32 branches per level. A lookup takes a few memory accesses,
 * compared to a few dozen in an ordered tree. There is no iteration, because the order would be arbitrary.
 */
final class HashTrie<T> {

    private static final int BITS = 5;
    private static final int MASK = (1 << BITS) - 1;

    private final Function<T, String> id;
    private final Node root;
    private final int size;

    private HashTrie(Function<T, String> id, Node root, int size) {
        this.id = id;
        this.root = root;
        this.size = size;
    }

    static <T> HashTrie<T> empty(Function<T, String> id) {
        return new HashTrie<>(id, Node.EMPTY, 0);
    }

    int size() {
        return size;
    }

    @Nullable
    T get(String key) {
        int hash = spread(key);
        Node node = root;
        while (!node.isBucket()) {
            int bit = 1 << (hash & MASK);
            if ((node.bitmap & bit) == 0) {
                return null;
            }
            Object slot = node.slots[node.place(bit)];
            if (!(slot instanceof Node below)) {
                return idOf(slot).equals(key) ? object(slot) : null;
            }
            node = below;
            hash >>>= BITS;
        }
        int at = find(node, key);
        return at < 0 ? null : object(node.slots[at]);
    }

    /** Adds the object; it replaces an object with the same id. */
    HashTrie<T> with(T object) {
        String key = id.apply(object);
        boolean known = get(key) != null;
        return new HashTrie<>(id, with(root, object, key, spread(key), 0), known ? size : size + 1);
    }

    private Node with(Node node, Object object, String key, int hash, int depth) {
        if (node.isBucket()) {
            int at = find(node, key);
            return at >= 0 ? node.replaced(at, object) : Node.bucket(ArrayCopies.inserted(node.slots, 0, object));
        }
        int bit = 1 << (hash & MASK);
        int place = node.place(bit);
        if ((node.bitmap & bit) == 0) {
            return node.inserted(bit, place, object);
        }
        Object slot = node.slots[place];
        if (slot instanceof Node below) {
            return node.replaced(place, with(below, object, key, hash >>> BITS, depth + BITS));
        }
        String other = idOf(slot);
        if (other.equals(key)) {
            return node.replaced(place, object);
        }
        return node.replaced(place, pair(slot, other, object, key, depth + BITS));
    }

    /** A node for two objects whose hashes are equal up to this depth. */
    private Node pair(Object one, String oneKey, Object other, String otherKey, int depth) {
        if (depth >= Integer.SIZE) {
            return Node.bucket(new Object[] {one, other});
        }
        Node first = Node.EMPTY.inserted(1 << ((spread(oneKey) >>> depth) & MASK), 0, one);
        return with(first, other, otherKey, spread(otherKey) >>> depth, depth);
    }

    /** Removes the object with this id; returns the same map when there is none. */
    HashTrie<T> without(String key) {
        if (get(key) == null) {
            return this;
        }
        return new HashTrie<>(id, without(root, key, spread(key)), size - 1);
    }

    /** Removes the key from a node that contains it. */
    private Node without(Node node, String key, int hash) {
        if (node.isBucket()) {
            return Node.bucket(ArrayCopies.removed(node.slots, find(node, key)));
        }
        int bit = 1 << (hash & MASK);
        int place = node.place(bit);
        if (!(node.slots[place] instanceof Node below)) {
            return node.removed(bit, place);
        }
        Node rest = without(below, key, hash >>> BITS);
        if (rest.slots.length == 0) {
            return node.removed(bit, place);
        }
        Object only = rest.slots[0];
        return node.replaced(place, rest.slots.length == 1 && !(only instanceof Node) ? only : rest);
    }

    private int find(Node bucket, String key) {
        for (int i = 0; i < bucket.slots.length; i++) {
            if (idOf(bucket.slots[i]).equals(key)) {
                return i;
            }
        }
        return -1;
    }

    private String idOf(Object slot) {
        return id.apply(object(slot));
    }

    @SuppressWarnings("unchecked") // the slots only hold nodes and objects of this map
    private T object(Object slot) {
        return (T) slot;
    }

    private static int spread(String key) {
        int hash = key.hashCode();
        return hash ^ (hash >>> 16);
    }

    /**
     * Has one slot for each set bit, in order. At the lowest level it is a bucket instead: a list of objects with equal
     * hashes.
     */
    private static final class Node {

        static final Node EMPTY = new Node(0, new Object[0]);

        final int bitmap;
        final Object[] slots;

        private Node(int bitmap, Object[] slots) {
            this.bitmap = bitmap;
            this.slots = slots;
        }

        static Node bucket(Object[] objects) {
            return new Node(0, objects);
        }

        boolean isBucket() {
            return bitmap == 0 && slots.length > 0;
        }

        int place(int bit) {
            return Integer.bitCount(bitmap & (bit - 1));
        }

        Node replaced(int place, Object slot) {
            return new Node(bitmap, ArrayCopies.replaced(slots, place, slot));
        }

        Node inserted(int bit, int place, Object slot) {
            return new Node(bitmap | bit, ArrayCopies.inserted(slots, place, slot));
        }

        Node removed(int bit, int place) {
            return new Node(bitmap & ~bit, ArrayCopies.removed(slots, place));
        }
    }
}
