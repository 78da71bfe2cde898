package io.osmia.shell.internal.command;

import io.osmia.wire.osmia.AllowUpdateRequest;
import io.osmia.wire.swarmkit.Service;
import picocli.CommandLine.Option;

/** {@code --allow-unavailable}, for the commands that stop tasks on purpose (rule 3.19.5). */
public final class GateOverride {

    @Option(names = "--allow-unavailable", description = "Stop tasks even if that leaves more replicas unavailable than the service allows.")
    private boolean asked;

    public boolean isAsked() {
        return asked;
    }

    /** With the flag, lets the service's present update pass the gate. */
    public void applyTo(NodeConnection session, Service service) {
        if (asked) {
            session.stops().allowUpdate(AllowUpdateRequest.newBuilder().setServiceId(service.getId()).build());
        }
    }

    public void refuseInPlan() {
        if (asked) {
            throw Failure.usage(
                    "--plan cannot preview the effect of --allow-unavailable; give either --plan or --allow-unavailable");
        }
    }
}
