package io.osmia.deployments.internal;

import io.grpc.Status;
import io.osmia.control.Refusal;
import io.osmia.control.calls.Admission;
import io.osmia.control.calls.ServiceCalls;
import io.osmia.control.calls.StoreAccess;
import io.osmia.scheduler.PlacementRules;
import io.osmia.settings.ServiceWrites;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.machine.ForkedStore;
import io.osmia.wire.osmia.ServiceWrite;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.RemoveServiceRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.util.List;
import java.util.function.Consumer;

/** Writes services through the code of the Control service, so that the rights, quotas and policies of the current caller apply. */
record ServiceWriter(StoreAccess access, PlacementRules placement, Admission admission) {

    /** Makes all writes on a copy of the state, and throws the first refusal. */
    static void tryAll(DeploymentParts parts, List<ServiceWrite> writes) {
        StoreAccess real = parts.access();
        StoreAccess fork =
                new StoreAccess(new ForkedStore(parts.view(), real.clock()), real.term(), real.clock(), real.ids());
        ServiceWriter writer =
                new ServiceWriter(fork, parts.placement(), new Admission(parts.policies(), false, _ -> {}));
        for (ServiceWrite write : writes) {
            // No allocator runs on the copy to release the ports that the service has given up.
            writer.write(write, tx -> Specs.service(tx, ServiceWrites.name(write))
                    .ifPresent(service -> tx.update(Table.SERVICES, service.toBuilder().clearEndpoint().build())));
        }
    }

    /** @param alongside runs in the transaction of the write */
    void write(ServiceWrite write, Consumer<Tx> alongside) {
        ServiceCalls calls = new ServiceCalls(access, placement, admission, alongside);
        if (!write.hasBefore()) {
            calls.create(CreateServiceRequest.newBuilder().setSpec(write.getAfter()).build());
            return;
        }
        String name = ServiceWrites.name(write);
        View view = access.view();
        Service present = Specs.service(view, name)
                .filter(_ -> Specs.isExpected(view, name, Specs.fingerprint(write.getBefore())))
                .orElseThrow(() -> new Refusal(Status.Code.ABORTED,
                        "service " + name + " was changed by another client in the meantime").exception());
        if (write.hasAfter()) {
            calls.update(update(present, Specs.target(write, present.getSpec()), write.getRollback()));
        } else {
            calls.remove(RemoveServiceRequest.newBuilder().setServiceId(present.getId()).build());
        }
    }

    private static UpdateServiceRequest update(Service present, ServiceSpec spec, boolean rollback) {
        ServiceSpec previous = present.getPreviousSpec();
        boolean toPrevious =
                rollback && Specs.same(previous, spec) && previous.getReplicated().equals(spec.getReplicated());
        return UpdateServiceRequest.newBuilder().setServiceId(present.getId())
                .setServiceVersion(present.getMeta().getVersion())
                .setSpec(spec)
                .setRollback(toPrevious ? UpdateServiceRequest.Rollback.PREVIOUS : UpdateServiceRequest.Rollback.NONE)
                .build();
    }
}
