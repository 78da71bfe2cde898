package io.osmia.shell.internal.service;

import io.osmia.client.OptimisticUpdate;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.GateOverride;
import io.osmia.shell.internal.command.LabelFlags;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.UnsupportedFlags;
import io.osmia.shell.internal.plan.Changes;
import io.osmia.shell.internal.plan.PlanOptions;
import io.osmia.shell.internal.service.flags.ImageFlags;
import io.osmia.shell.internal.service.flags.ServiceFlags;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "update", description = "Update a service. Settings without a flag stay unchanged.", sortOptions = false)
final class ServiceUpdate extends ServiceChangeCommand implements UnsupportedFlags {

    @Option(names = "--force", description = "Replace all tasks even if nothing else changed.")
    private boolean force;

    @Option(names = "--rollback", description = "Roll back the last update, as 'service rollback' does.")
    private boolean rollback;

    @Mixin
    private final LabelFlags labels = new LabelFlags();

    @Mixin
    private final ServiceFlags flags = ServiceFlags.ofUpdate();

    @Mixin
    private final ImageFlags imageFlags = new ImageFlags();

    @Mixin
    private final PlanOptions plan = new PlanOptions();

    @Mixin
    private final GateOverride override = new GateOverride();

    ServiceUpdate(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() throws Exception {
        wait.check();
        if (plan.isAsked(wait.isAsked())) {
            override.refuseInPlan();
            exitWith(plan.show(session, () -> request().map(Changes::of).stream().toList()));
            return;
        }
        Optional<Service> updated = OptimisticUpdate
                .of(() -> request().map(request -> session.control().updateService(request).getService()));
        if (updated.isPresent()) {
            override.applyTo(session, updated.get());
            if (rollback) {
                ServiceRollback.sayWhatWasOpened(session, read.getSpec(), updated.get().getSpec());
            }
            reportAndWait(updated.get(), "service " + updated.get().getSpec().getAnnotations().getName() + " updated",
                    rollback);
        } else if (override.isAsked()) {
            Service found = find();
            override.applyTo(session, found);
            reportAndWait(found,
                    "the outdated tasks of service " + found.getSpec().getAnnotations().getName() + " may stop",
                    found.getUpdateStatus().getState() == UpdateStatus.UpdateState.ROLLBACK_STARTED);
        } else {
            throw Failure.refused("no changes detected");
        }
    }

    /** Empty if the flags change nothing. */
    private Optional<UpdateServiceRequest> request() {
        Service found = find();
        ServiceSpec.Builder spec = found.getSpec().toBuilder();
        labels.mergeInto(spec.getAnnotationsBuilder());
        flags.mergeInto(spec, session);
        flags.addSecretsOfVariables(spec, found.getSpec(), session);
        flags.checkLabels(spec.build(), found.getSpec(), session);
        imageFlags.mergeInto(spec, found.getSpec().getTask().getContainer().getImage(), flags.namesImage(), session);
        if (force) {
            spec.getTaskBuilder().setForceUpdate(spec.getTask().getForceUpdate() + 1);
        }
        boolean unchanged = spec.build().equals(found.getSpec());
        if (rollback) {
            if (!unchanged) {
                throw Failure.usage("--rollback cannot be combined with flags that change the service");
            }
            return Optional.of(ServiceRollback.request(found));
        }
        return unchanged ? Optional.empty() : Optional.of(request(found, spec));
    }

    static Service submit(NodeConnection session, Service found, ServiceSpec.Builder spec) {
        return session.control().updateService(request(found, spec)).getService();
    }

    static UpdateServiceRequest request(Service found, ServiceSpec.Builder spec) {
        return UpdateServiceRequest.newBuilder()
                .setServiceId(found.getId())
                .setServiceVersion(found.getMeta().getVersion())
                .setSpec(spec)
                .build();
    }

    @Override
    public List<String> unsupportedFlags() {
        return ServiceFlags.UNSUPPORTED;
    }
}
