package io.osmia.control.internal.watch;

import io.osmia.store.Change;
import java.util.List;
import java.util.SortedMap;

/** The commits that this manager still has in memory. */
public interface RecentChanges {

    /** The changes of each commit by its version, up to a version that this manager has applied. */
    SortedMap<Long, List<Change<?>>> upTo(long version);
}
