package io.osmia.store.internal;

/**
 * The leaves of a {@link Tree}, which hold the entries. In a set, where each value equals its key, keys and values
 * share one array.
 */
final class Leaf implements Tree.Node {

    static final Leaf EMPTY = new Leaf(new Object[0], new Object[0]);

    final Object[] keys;
    final Object[] values;

    private Leaf(Object[] keys, Object[] values) {
        this.keys = keys;
        this.values = values;
    }

    private boolean isSet() {
        return keys == values || keys.length == 0;
    }

    @Override
    public int size() {
        return keys.length;
    }

    @Override
    public Object first() {
        return keys[0];
    }

    @Override
    public Tree.Node put(Object key, Object value) {
        boolean set = isSet() && key == value;
        int at = ArrayCopies.search(keys, key);
        if (at >= 0) {
            Object[] replaced = ArrayCopies.replaced(values, at, value);
            return new Leaf(set ? replaced : keys, replaced);
        }
        int place = -at - 1;
        Object[] widerKeys = ArrayCopies.inserted(keys, place, key);
        Object[] widerValues = set ? widerKeys : ArrayCopies.inserted(values, place, value);
        if (widerKeys.length <= WIDTH) {
            return new Leaf(widerKeys, widerValues);
        }
        int half = halfOf(place, widerKeys.length);
        return new Tree.Split(
                slice(widerKeys, widerValues, 0, half), slice(widerKeys, widerValues, half, widerKeys.length));
    }

    /**
     * Where to split a full leaf: in the middle, but after an insertion at the end it splits off only the new entry. So
     * keys that are inserted in ascending order, which is common, leave full leaves behind.
     */
    private static int halfOf(int place, int length) {
        return place == length - 1 ? length - 1 : length / 2;
    }

    private static Leaf slice(Object[] keys, Object[] values, int from, int to) {
        Object[] some = ArrayCopies.slice(keys, from, to);
        return new Leaf(some, keys == values ? some : ArrayCopies.slice(values, from, to));
    }

    @Override
    public Tree.Node remove(Object key) {
        int at = ArrayCopies.search(keys, key);
        if (at < 0) {
            return this;
        }
        Object[] fewer = ArrayCopies.removed(keys, at);
        return new Leaf(fewer, isSet() ? fewer : ArrayCopies.removed(values, at));
    }

    Leaf joined(Leaf right) {
        Object[] all = ArrayCopies.joined(keys, right.keys);
        return new Leaf(all, isSet() && right.isSet() ? all : ArrayCopies.joined(values, right.values));
    }
}
