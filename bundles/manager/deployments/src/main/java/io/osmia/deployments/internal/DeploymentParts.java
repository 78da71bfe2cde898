package io.osmia.deployments.internal;

import io.osmia.control.admission.Policies;
import io.osmia.control.calls.StoreAccess;
import io.osmia.dispatcher.TaskOutput;
import io.osmia.localvolumes.SlotBackups;
import io.osmia.orchestrator.queries.ServiceView;
import io.osmia.roles.RouteTraffic;
import io.osmia.scheduler.PlacementRules;
import io.osmia.store.StoreException;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Service;
import java.util.List;
import java.util.function.Consumer;

/** The parts of one leadership that deployments work with. */
public record DeploymentParts(StoreAccess access, PlacementRules placement, Policies policies, SlotBackups backups,
        TaskOutput output, RouteTraffic traffic) {

    /** The whole state, whoever the caller is. */
    View view() {
        return access.store().view();
    }

    ServiceView tasks(View view, Service service) {
        return new ServiceView(view, service, placement);
    }

    void write(Consumer<Tx> body) {
        writeAll(List.of(body));
    }

    /** Uses as few transactions as possible, and throws the first refusal. */
    void writeAll(List<Consumer<Tx>> steps) {
        for (StoreException refusal : access.store().batch(access.term(), steps)) {
            if (refusal != null) {
                throw refusal;
            }
        }
    }
}
