package io.osmia.deployments.internal;

import io.grpc.Status;
import io.osmia.control.Refusal;
import io.osmia.control.calls.OtherData;
import io.osmia.control.calls.ServiceCalls;
import io.osmia.model.Ownership;
import io.osmia.orchestrator.DirtyCheck;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.ServiceWrites;
import io.osmia.store.StoreException;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.transport.Caller;
import io.osmia.wire.DeploymentId;
import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.osmia.ServiceProgress;
import io.osmia.wire.osmia.ServiceWrite;
import io.osmia.wire.osmia.StoredDeployment;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Checks and stores a new deployment (rule 3.18.1), as the current caller. */
record Submissions(DeploymentParts parts, SubmitDeploymentRequest request) {

    private static final int KEPT = 20;
    /** All services outside of stacks share one list. */
    private static final int KEPT_WITHOUT_STACK = 200;
    private static final int MOST_SERVICES = 2000;

    /** Does nothing if the deployment is stored already. */
    DeploymentRecords store() {
        check();
        String id = request.getId().isEmpty() ? parts.access().ids().next() : request.getId();
        DeploymentRecords records = DeploymentRecords.of(request.getStack(), id);
        if (records.read(parts.view()).isPresent()) {
            return records;
        }
        ServiceWriter.tryAll(parts, request.getWritesList());
        if (!request.getAllowOtherData()) {
            Refusal.raise(new OtherData(parts.access(), request.getWritesList()).refusal("set allow_other_data"));
        }

        View view = parts.view();
        List<ServiceWrite> undo =
                request.getAtomic()
                        ? Rollback.prepare(view, request, DirtyCheck.of(parts.placement()),
                                service -> isReady(view, service))
                        : List.of();
        List<Consumer<Tx>> writes = records.filling(view, DeploymentRecords.Queue.FORWARD, request.getWritesList());
        writes.addAll(records.filling(view, DeploymentRecords.Queue.UNDO, undo));
        StoredDeployment stored = record(view, id, undo);
        try {
            parts.writeAll(writes);
            parts.write(tx -> DeploymentRecords.DEPLOYMENTS.put(tx, records.key(), stored));
        } catch (StoreException e) {
            if (e.reason() == StoreException.Reason.FULL || e.reason() == StoreException.Reason.NO_SPACE) {
                parts.writeAll(records.clearing(parts.view()));
            }
            throw e;
        }
        removeOldest();
        return records;
    }

    private void check() {
        if (!parts.access().scope().hasStack(request.getStack())) {
            throw Refusal.denied("stack '" + Lines.cut(request.getStack()) + "' belongs to none of your teams")
                    .exception();
        }
        Refusal.raise(DeploymentId.problem(request.getId()).map(Refusal::invalid));
        require(request.getWritesCount() + request.getWatchedCount() > 0,
                "a deployment needs a service to change (writes) or to watch (watched)");
        require(request.getTimeout().getSeconds() >= 0 && request.getTimeout().getNanos() >= 0,
                "the timeout is negative");
        checkSize(Math.max(request.getWritesCount(), request.getWatchedCount()));
        Set<String> names = new TreeSet<>();
        for (ServiceWrite write : request.getWritesList()) {
            String name = Lines.cut(ServiceWrites.name(write));
            require(!name.isEmpty(), "each write needs a spec with a name");
            require(names.add(name), "service " + name + " appears twice in the deployment's writes; remove one");
            require((!write.hasBefore() || isInStack(write.getBefore()))
                    && (!write.hasAfter() || isInStack(write.getAfter())),
                    "service " + name + " is not in the stack of the deployment; see its label "
                            + Ownership.STACK_LABEL);
            require(!ServiceSettings.PROMOTE.isSet(write.getAfter()),
                    "service " + name + ": a deployment cannot promote an update; call PromoteService");
        }
    }

    static void checkSize(int services) {
        if (services > MOST_SERVICES) {
            throw new Refusal(Status.Code.RESOURCE_EXHAUSTED, "a deployment has at most " + MOST_SERVICES + " services")
                    .exception();
        }
    }

    private boolean isInStack(ServiceSpec spec) {
        return Ownership.stack(spec.getAnnotations()).equals(request.getStack());
    }

    private static void require(boolean valid, String text) {
        Refusal.raise(Refusal.when(!valid, text));
    }

    private StoredDeployment record(View view, String id, List<ServiceWrite> undo) {
        Caller caller = Caller.current();
        List<String> broken = brokenBefore(view);
        StoredDeployment.Builder stored = StoredDeployment.newBuilder().setSequence(view.version())
                .setCaller(caller.nodeId()).setRole(caller.role())
                .setBackUp(request.getBackUp()).setReported(request.getReportsFailure())
                .addAllServices(services(view, undo, broken));
        if (request.hasTimeout()) {
            stored.setTimeout(request.getTimeout());
        }
        stored.getDeploymentBuilder().setStack(request.getStack()).setId(id)
                .setAuthor(new ServiceCalls(parts.access(), parts.placement()).author())
                .setSource(Lines.cut(request.getSource())).setChecksum(Lines.cut(request.getChecksum()))
                .setSubmitted(parts.access().now()).setAtomic(request.getAtomic())
                .setUnattended(request.getUnattended())
                .addAllChanges(Specs.summary(request.getWritesList())).setChangesLeft(request.getWritesCount())
                .addAllWarnings(Lines.cut(request.getWarningsList())).addAllNotAwaited(broken)
                .addAllMounts(Lines.cut(request.getMountsList()));
        stored.getRestBuilder().addAllMissingBefore(new StackFaults(parts, view, stored).notNeeded());
        return stored.build();
    }

    /** The watched services that fail already, and that the writes do not concern. They would roll back each deployment of their stack. */
    private List<String> brokenBefore(View view) {
        if (!request.getAtomic() || request.getWritesCount() == 0) {
            return List.of();
        }
        Set<String> concerned = Suspects.unfinished(DeploymentRecords.ofStack(view, request.getStack()));
        request.getWritesList().forEach(write -> concerned.add(ServiceWrites.name(write)));
        return request.getWatchedList().stream().distinct()
                .filter(name -> Collections.disjoint(Specs.withDependencies(view, List.of(name)), concerned)
                        && Specs.service(view, name)
                                .filter(service -> isInStack(service.getSpec()) && !isReady(view, service)).isPresent())
                .toList();
    }

    private boolean isReady(View view, Service service) {
        return parts.tasks(view, service).convergence().getState() == ServiceConvergence.State.CONVERGED;
    }

    private Collection<ServiceProgress> services(View view, List<ServiceWrite> undo, List<String> broken) {
        Map<String, ServiceProgress> services = new LinkedHashMap<>();
        request.getWritesList().forEach(write -> services.put(ServiceWrites.name(write),
                Specs.expecting(ServiceWrites.name(write), write.getAfter())));
        for (String watched : request.getWatchedList()) {
            services.computeIfAbsent(watched,
                    name -> Specs.expecting(name,
                            Specs.service(view, name).map(Service::getSpec).filter(this::isInStack)
                                    .orElseThrow(() -> Refusal.notFound("service", Lines.cut(name)).exception())));
        }

        broken.forEach(services::remove);
        undo.forEach(write -> services.computeIfAbsent(ServiceWrites.name(write),
                name -> Specs.expecting(name, Specs.present(view, name))));
        Set<String> suspects = Suspects.of(view, request);
        Map<String, ServiceSpec> written = new HashMap<>();
        request.getWritesList().forEach(write -> written.put(ServiceWrites.name(write), write.getAfter()));
        return services.values().stream().map(service -> {
            ServiceProgress.Builder progress = service.toBuilder().setBystander(!suspects.contains(service.getName()));
            if (!progress.getBystander() && !written.isEmpty()) {
                ServiceSpec present = Specs.present(view, service.getName());
                new RouteTrials(parts, view).begin(present, written.getOrDefault(service.getName(), present))
                        .ifPresent(progress::setRoutes);
            }
            return progress.build();
        }).toList();
    }

    /** Deployments that have ended go first. */
    private void removeOldest() {
        View view = parts.view();
        List<StoredDeployment> all = DeploymentRecords.ofStack(view, request.getStack());
        int surplus = all.size() - (request.getStack().isEmpty() ? KEPT_WITHOUT_STACK : KEPT);
        all.stream().sorted(Comparator.comparing(stored -> !stored.getDeployment().hasEnded()))
                .limit(Math.max(0, surplus))
                .forEach(stored -> parts.writeAll(DeploymentRecords.of(stored).removal(view)));
    }
}
