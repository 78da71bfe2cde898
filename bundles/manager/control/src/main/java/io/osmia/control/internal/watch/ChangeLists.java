package io.osmia.control.internal.watch;

import io.osmia.wire.osmia.ListChangesResponse;
import io.osmia.wire.swarmkit.WatchRequest;

/** Lists the latest changes that this manager still has in memory (rule 9.2.10). */
public interface ChangeLists {

    /** Has to be called on the thread of the gRPC call, because the objects are redacted for its caller. */
    ListChangesResponse list(WatchRequest request);
}
