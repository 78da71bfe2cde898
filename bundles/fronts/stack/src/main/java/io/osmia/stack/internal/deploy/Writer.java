package io.osmia.stack.internal.deploy;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.OsmiaClient;
import io.osmia.client.trial.ControlRequests;
import io.osmia.stack.StackChange;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.RefusalReason;
import io.osmia.wire.osmia.TrialRequest;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.Service;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Makes the changes of one deployment. */
public final class Writer {

    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int TRIES = 30;

    private final OsmiaClient client;
    private final CreatedIds ids = new CreatedIds();
    private final List<String> changed = new ArrayList<>();

    public Writer(OsmiaClient client) {
        this.client = client;
    }

    public void write(StackChange change) {
        TrialRequest request = ids.request(change);
        for (int tries = 1;; tries++) {
            try {
                ids.put(change, ControlRequests.write(client, ControlRequests.unwrap(request)));
                changed.add(change.name());
                return;
            } catch (StatusRuntimeException e) {

                if (tries < TRIES && RefusalCode.STALE_VERSION.is(e) && request.hasUpdateService()) {
                    request = withPresentVersion(request, change);
                } else if (tries < TRIES && endsSoon(RefusalReason.of(e))) {
                    client.sleep(PAUSE);
                } else {
                    throw e;
                }
            }
        }
    }

    /** The cluster releases ports and stops tasks shortly after a service has given them up. */
    private boolean endsSoon(RefusalReason reason) {
        return reason.code() == RefusalCode.NETWORK_HAS_TASK
                || (reason.code() == RefusalCode.PORT_IN_USE && changed.contains(reason.object()));
    }

    /** The version also grows when the cluster records the progress of an update. */
    private TrialRequest withPresentVersion(TrialRequest request, StackChange change) {
        Service present = client.linearizable().control()
                .getService(
                        GetServiceRequest.newBuilder().setServiceId(request.getUpdateService().getServiceId()).build())
                .getService();
        if (!present.getSpec().equals(change.former())) {
            throw Status.ABORTED.withDescription("service " + change.name() + " was changed by somebody else meanwhile")
                    .asRuntimeException();
        }
        TrialRequest.Builder again = request.toBuilder();
        again.getUpdateServiceBuilder().setServiceVersion(present.getMeta().getVersion());
        return again.build();
    }
}
