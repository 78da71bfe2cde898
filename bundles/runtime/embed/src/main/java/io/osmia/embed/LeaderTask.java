package io.osmia.embed;

import io.osmia.client.OsmiaClient;

/** Work that only the leader of a cluster does; see {@link EmbeddedNode#whileLeading}. */
@FunctionalInterface
public interface LeaderTask {

    /** Has to return or throw soon after its thread was interrupted. */
    void run(OsmiaClient client) throws Exception;
}
