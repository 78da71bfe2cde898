package io.osmia.addon.routes;

import io.osmia.client.OsmiaClient;

/** {@code osmia route renew} stores it, and the leader removes it when it has made the host's certificates due. */
record RenewalRequest(String host) {

    static Records<RenewalRequest> in(OsmiaClient client) {
        return new Records<>(client, "renewal", RenewalRequest.class, false);
    }
}
