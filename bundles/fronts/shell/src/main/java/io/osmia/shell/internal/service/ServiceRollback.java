package io.osmia.shell.internal.service;

import io.osmia.client.OptimisticUpdate;
import io.osmia.model.ImageReference;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.plan.Changes;
import io.osmia.shell.internal.plan.PlanOptions;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "rollback", description = "Undo the last update of a service. A second rollback applies it again.")
final class ServiceRollback extends ServiceChangeCommand {

    @Option(names = "--to", paramLabel = "REVISION", description = "Update to this spec of 'osmia service history' instead. The number of replicas stays.")
    private @Nullable Long revision;

    @Mixin
    private final PlanOptions plan = new PlanOptions();

    ServiceRollback(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() throws Exception {
        wait.check();
        Supplier<UpdateServiceRequest> request = () -> {
            Service found = find();
            return revision == null ? request(found) : request(found, revision);
        };
        if (plan.isAsked(wait.isAsked())) {
            exitWith(plan.show(session, () -> List.of(Changes.of(request.get()))));
            return;
        }
        Service rolledBack = OptimisticUpdate.of(() -> session.control().updateService(request.get()).getService());
        reportAndWait(rolledBack, "service "
                + rolledBack.getSpec().getAnnotations().getName()
                + (revision == null ? " is as it was before its last update"
                        : " has the spec of revision " + revision),
                revision == null);
    }

    private UpdateServiceRequest request(Service found, long number) {
        return ServiceUpdate.request(found, restored(spec(found, number), found.getSpec()).toBuilder());
    }

    private ServiceSpec spec(Service found, long number) {
        return ServiceHistory.ask(session, found).stream()
                .filter(kept -> kept.getNumber() == number && kept.hasSpec())
                .findFirst()
                .orElseThrow(() -> Failure.refused("service " + service + " has no spec of revision " + number
                        + "; 'osmia service history' lists the revisions"))
                .getSpec();
    }

    /** The former spec with the current replicas, and with the current credentials if the registry is the same. */
    private static ServiceSpec restored(ServiceSpec former, ServiceSpec current) {
        ServiceSpec.Builder spec = former.toBuilder();
        if (current.hasReplicated()) {
            spec.setReplicated(current.getReplicated());
        }
        ContainerSpec container = current.getTask().getContainer();
        if (container.hasPullOptions() && registry(current).isPresent() && registry(current).equals(registry(former))) {
            spec.getTaskBuilder().getContainerBuilder().setPullOptions(container.getPullOptions());
        }
        return spec.build();
    }

    private static Optional<String> registry(ServiceSpec spec) {
        return ImageReference.parse(spec.getTask().getContainer().getImage()).map(ImageReference::domain);
    }

    static UpdateServiceRequest request(Service found) {
        if (!found.hasPreviousSpec()) {
            throw Failure.refused("service " + found.getSpec().getAnnotations().getName()
                    + " was never updated, so there is nothing to take back");
        }
        return ServiceUpdate.request(found, found.getSpec().toBuilder()).toBuilder()
                .setRollback(UpdateServiceRequest.Rollback.PREVIOUS)
                .build();
    }
}
