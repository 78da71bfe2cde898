package io.osmia.templates;

import java.util.ArrayList;
import java.util.List;

/** The variables in scope; a later one hides an earlier one of the same name. */
final class Variables {

    private static final class Entry {

        final String name;
        Object value;

        Entry(String name, Object value) {
            this.name = name;
            this.value = value;
        }
    }

    private final List<Entry> entries = new ArrayList<>();

    int mark() {
        return entries.size();
    }

    /** Removes the variables that were declared since the mark. */
    void reset(int mark) {
        entries.subList(mark, entries.size()).clear();
    }

    void declare(String name, Object value) {
        entries.add(new Entry(name, value));
    }

    void set(int at, String name, Object value) {
        entry(at, name).value = value;
    }

    Object get(int at, String name) {
        return entry(at, name).value;
    }

    private Entry entry(int at, String name) {
        for (Entry entry : entries.reversed()) {
            if (entry.name.equals(name)) {
                return entry;
            }
        }
        throw new Fault(at, "this variable is not declared", name);
    }
}
