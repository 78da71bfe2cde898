package io.osmia.shell.internal.service;

import io.osmia.client.OptimisticUpdate;
import io.osmia.client.text.PortText;
import io.osmia.model.FormerSpecs;
import io.osmia.model.PortNumber;
import io.osmia.settings.PortAddresses;
import io.osmia.settings.PortAddresses.Binding;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.GateOverride;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.plan.Changes;
import io.osmia.shell.internal.plan.PlanOptions;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "rollback", description = "Undo the last update of a service. A second rollback applies it again.")
final class ServiceRollback extends ServiceChangeCommand {

    @Option(names = "--to", paramLabel = "REVISION", description = "Roll back to this revision of 'osmia service history' instead. The number of replicas stays.")
    private @Nullable Long revision;

    @Mixin
    private final PlanOptions plan = new PlanOptions();

    @Mixin
    private final GateOverride override = new GateOverride();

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
            override.refuseInPlan();
            exitWith(plan.show(session, () -> List.of(Changes.of(request.get()))));
            return;
        }
        Service rolledBack = OptimisticUpdate.of(() -> session.control().updateService(request.get()).getService());
        override.applyTo(session, rolledBack);
        sayWhatWasOpened(session, read.getSpec(), rolledBack.getSpec());
        if (revision == null) {
            sayWhatWasUndone();
        }
        reportAndWait(rolledBack, "service "
                + rolledBack.getSpec().getAnnotations().getName()
                + (revision == null ? " is rolled back to its previous spec"
                        : " has the spec of revision " + revision),
                revision == null);
    }

    /** An update opens only the ports that its flags name. A rollback may reopen one that was closed on purpose. */
    static void sayWhatWasOpened(NodeConnection session, ServiceSpec undone, ServiceSpec restored) {
        List<Binding> open = ports(undone);
        List<Binding> opened =
                ports(restored).stream().filter(port -> open.stream().noneMatch(one -> covers(one, port))).toList();
        if (!opened.isEmpty()) {
            Warning.print(session, "this rollback opens ports that were closed, or open on fewer addresses: "
                    + PortText.shown(opened).stream().map(Map.Entry::getKey).collect(Collectors.joining(", "))
                    + "; to close one, run 'osmia service update " + restored.getAnnotations().getName()
                    + " --publish-rm PORT'");
        }
    }

    private static List<Binding> ports(ServiceSpec spec) {
        PortAddresses addresses = PortAddresses.in(spec.getAnnotations());
        return spec.getEndpoint().getPortsList().stream().map(port -> new Binding(port, addresses.of(port))).toList();
    }

    /** A binding without addresses is open on all of them. */
    private static boolean covers(Binding open, Binding other) {
        boolean hasNumber = other.port().getPublishedPort() != 0;
        return PortNumber.of(open.port()).equals(PortNumber.of(other.port()))
                && (hasNumber || open.port().getTargetPort() == other.port().getTargetPort())
                && (open.addresses().isEmpty()
                        || (!other.addresses().isEmpty() && open.addresses().containsAll(other.addresses())));
    }

    /** Scaling counts as an update, as in swarm mode, so a rollback may leave the image that the user wants to withdraw. */
    private void sayWhatWasUndone() {
        ServiceSpec undone = read.getSpec();
        ServiceSpec restored = read.getPreviousSpec();
        if (!undone.getTask().equals(restored.getTask())) {
            return;
        }
        List<String> changes = new ArrayList<>(ServiceHistory.changed(undone, restored));
        if (!undone.getReplicated().equals(restored.getReplicated())) {
            changes.add("replicas " + undone.getReplicated().getReplicas() + " to "
                    + restored.getReplicated().getReplicas());
        }
        String name = undone.getAnnotations().getName();
        Warning.print(session,
                "this rollback changes " + (changes.isEmpty() ? "nothing" : "only: " + String.join(", ", changes))
                        + "; for an earlier image, see 'osmia service history " + name
                        + "' and use 'osmia service rollback " + name + " --to REVISION'");
    }

    private UpdateServiceRequest request(Service found, long number) {
        return ServiceUpdate.request(found, FormerSpecs.restored(spec(found, number), found.getSpec()).toBuilder());
    }

    private ServiceSpec spec(Service found, long number) {
        return ServiceHistory.ask(session, found).stream()
                .filter(kept -> kept.getNumber() == number && kept.hasSpec())
                .findFirst()
                .orElseThrow(() -> Failure.refused("service " + service + " has no spec of revision " + number
                        + "; 'osmia service history' lists the revisions"))
                .getSpec();
    }

    static UpdateServiceRequest request(Service found) {
        if (!found.hasPreviousSpec()) {
            throw Failure.refused("service " + found.getSpec().getAnnotations().getName()
                    + (found.hasUpdateStatus() ? " has no previous spec" : " was never updated")
                    + ", so there is nothing to roll back");
        }
        return ServiceUpdate.request(found, found.getSpec().toBuilder()).toBuilder()
                .setRollback(UpdateServiceRequest.Rollback.PREVIOUS)
                .build();
    }
}
