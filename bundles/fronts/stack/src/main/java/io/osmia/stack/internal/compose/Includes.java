package io.osmia.stack.internal.compose;

import io.osmia.stack.internal.yaml.Value;

/** Limits the files that a project includes. All of them are in memory at once. */
final class Includes {

    private static final int MOST_FILES = 100;
    private static final long LARGEST = 8 << 20;

    private int files;
    private long size;

    /** Returns the document. */
    Value count(Value entry, Value document) {
        files++;
        size += document.size();
        if (files > MOST_FILES || size > LARGEST) {
            throw entry.problem("'include' leads in a circle, or to more than " + MOST_FILES + " files or "
                    + (LARGEST >> 20) + " MiB");
        }
        return document;
    }
}
