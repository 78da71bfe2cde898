package io.osmia.addon.routes;

import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.Records;

/** {@code osmia route renew} stores it, and the leader removes it when it has made the host's certificates due. */
record RenewalRequest(String host) {

    static Records<RenewalRequest> in(OsmiaClient client) {
        return new Records<>(client, "routes.renewal", RenewalRequest.class, false);
    }
}
