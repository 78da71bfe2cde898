package io.osmia.control;

import io.osmia.store.Change;
import io.osmia.store.teams.TeamScope;
import io.osmia.wire.osmia.ListChangesResponse;
import io.osmia.wire.swarmkit.WatchRequest;
import java.util.List;
import java.util.SortedMap;

/** The commits that this manager still has in memory (rule 9.2.10). */
public interface RecentChanges {

    /** The changes of each commit by its version, up to a version that this manager has applied. */
    SortedMap<Long, List<Change<?>>> upTo(long version, TeamScope scope);

    /** Has to be called on the thread of the gRPC call, because the objects are redacted for its caller. */
    ListChangesResponse list(WatchRequest request);
}
