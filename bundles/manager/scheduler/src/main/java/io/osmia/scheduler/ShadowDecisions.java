package io.osmia.scheduler;

import io.osmia.wire.osmia.ListShadowDecisionsResponse;

/**
 * What strategies in shadow would have decided (rule 4.4.10). An OSGi service on every manager; safe for use by any thread; does
 * not block.
 */
public interface ShadowDecisions {

    /** The decisions about a service, or about all services if the id is empty. */
    ListShadowDecisionsResponse list(String serviceId);
}
