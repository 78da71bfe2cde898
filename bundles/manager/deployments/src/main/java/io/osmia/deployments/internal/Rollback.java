package io.osmia.deployments.internal;

import io.osmia.model.Ownership;
import io.osmia.orchestrator.DirtyCheck;
import io.osmia.orchestrator.Revision;
import io.osmia.orchestrator.Staging;
import io.osmia.settings.MinRunning;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.ServiceWrites;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.osmia.DeployedService;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.ServiceProgress;
import io.osmia.wire.osmia.ServiceWrite;
import io.osmia.wire.osmia.StoredDeployment;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The writes that take an atomic deployment back (rule 3.18.6). */
final class Rollback {

    private Rollback() {}

    /**
     * The inverse writes of a new deployment. If it supersedes an atomic one that has not passed its observation, they lead back to the specs before
     * that one: its own specs may be as bad.
     */
    static List<ServiceWrite> prepare(View view, SubmitDeploymentRequest request, DirtyCheck check,
            Predicate<Service> isReady) {
        SortedMap<String, ServiceWrite> undo = new TreeMap<>();
        Set<String> changed = new TreeSet<>();
        for (ServiceWrite write : request.getWritesList()) {
            String name = ServiceWrites.name(write);
            ServiceSpec present = Specs.present(view, name);
            ServiceSpec former =
                    Specs.service(view, name).map(service -> lastThatRan(view, service, check)).orElse(present);
            undo.put(name, write(Specs.target(write, present), former));
            if (!Specs.same(present, write.getAfter())) {
                changed.add(name);
            }
        }
        for (StoredDeployment earlier : DeploymentRecords.ofStack(view, request.getStack())) {
            Deployment state = earlier.getDeployment();
            boolean isSuperseded =
                    earlier.getServicesList().stream().map(ServiceProgress::getName).anyMatch(changed::contains)
                            || pendingAmong(view, earlier, request.getWritesList()).isPresent();
            if (!state.hasEnded() && !earlier.getBackUp() && isSuperseded) {
                for (ServiceWrite inherited : inheritedFrom(view, earlier)) {
                    undo.merge(ServiceWrites.name(inherited), inherited,
                            (own, _) -> write(own.getBefore(), inherited.getAfter()));
                }
            }
        }
        return isFirstVersion(view, request.getStack(), changed, isReady) ? List.of()
                : undo.values().stream().filter(Rollback::changesSomething).toList();
    }

    /** Whether the stack is new, or has never been ready and gets a correction. Its user needs the logs of a failure. */
    private static boolean isFirstVersion(View view, String stack, Set<String> changed, Predicate<Service> isReady) {
        List<Service> services = view.find(Table.SERVICES, By.ALL).stream()
                .filter(service -> Ownership.stack(service.getSpec().getAnnotations()).equals(stack)).toList();
        Set<String> neverReady = new TreeSet<>();
        DeploymentRecords.ofStack(view, stack).reversed().stream().map(StoredDeployment::getDeployment)
                .takeWhile(earlier -> !earlier.hasReady()).flatMap(earlier -> earlier.getChangesList().stream())
                .filter(change -> change.getAction() == DeployedService.Action.CREATE)
                .forEach(change -> neverReady.add(change.getName()));
        return !stack.isEmpty() && (services.isEmpty() || (services.stream().map(Rollback::name)
                .allMatch(neverReady::contains)
                && services.stream().anyMatch(service -> changed.contains(name(service)) && !isReady.test(service))));
    }

    private static String name(Service service) {
        return service.getSpec().getAnnotations().getName();
    }

    /** New services that are ready stay the way back: their own rollback would only remove running services. */
    private static Collection<ServiceWrite> inheritedFrom(View view, StoredDeployment earlier) {
        Collection<ServiceWrite> undo =
                DeploymentRecords.of(earlier).writes(view, DeploymentRecords.Queue.UNDO).values();
        boolean onlyCreates = undo.stream().noneMatch(ServiceWrite::hasAfter);
        return onlyCreates && earlier.getDeployment().getState() == Deployment.State.OBSERVING ? List.of() : undo;
    }

    /** The first service of the writes that the deployment is about to take back. */
    static Optional<String> pendingAmong(View view, StoredDeployment stored, List<ServiceWrite> writes) {
        if (stored.getDeployment().getState() != Deployment.State.ROLLING_BACK) {
            return Optional.empty();
        }
        List<String> pending = DeploymentRecords.of(stored).writes(view, DeploymentRecords.Queue.BACKWARD).values()
                .stream().map(ServiceWrites::name).toList();
        return writes.stream().map(ServiceWrites::name).filter(pending::contains).findFirst();
    }

    /** As for the rollback of one service, a spec that has never run, has paused or was not promoted is no way back. */
    private static ServiceSpec lastThatRan(View view, Service service, DirtyCheck check) {
        boolean unproven = service.getUpdateStatus().getState() == UpdateStatus.UpdateState.PAUSED
                || Staging.isUnpromoted(RecordKind.STAGED_UPDATE.get(view, service.getId()))
                || Revision.hasNeverRun(view, service, check);
        return unproven && service.hasPreviousSpec() && !ServiceSettings.STOPPED.isSet(service.getSpec())
                ? service.getPreviousSpec()
                : service.getSpec();
    }

    /** The writes that are needed now, in their order. A service may not have been written yet, or have rolled back by itself. */
    static List<ServiceWrite> writes(View view, Collection<ServiceWrite> undo) {
        List<ServiceWrite> writes = new ArrayList<>();
        for (ServiceWrite planned : undo) {
            ServiceSpec present = Specs.present(view, ServiceWrites.name(planned));
            writes.add(write(present, keepingScale(planned, present)));
        }
        List<ServiceSpec> wanted = writes.stream().filter(ServiceWrite::hasAfter).map(ServiceWrite::getAfter).toList();
        writes.removeIf(write -> !changesSomething(write));
        writes.sort(ServiceWrites.rollbackOrder(writes, wanted, name -> Specs.service(view, name)
                .map(service -> view.find(Table.TASKS, By.service(service.getId()))).orElse(List.of())));
        return writes;
    }

    /** A number of replicas that is not the deployment's is a person's or the autoscaler's. */
    private static ServiceSpec keepingScale(ServiceWrite planned, ServiceSpec present) {
        boolean wasScaled = present.hasReplicated() && planned.getAfter().hasReplicated()
                && !present.getReplicated().equals(planned.getBefore().getReplicated());
        if (!wasScaled) {
            return planned.getAfter();
        }
        ServiceSpec.Builder former = planned.getAfter().toBuilder();
        former.getReplicatedBuilder().setReplicas(
                Math.max(present.getReplicated().getReplicas(), MinRunning.fewestReplicas(planned.getAfter())));
        return former.build();
    }

    /**
     * Scaling or a second deployment may have replaced the service's previous spec, and its own rollback drops it. This puts the wanted one
     * there, so that the write is a rollback, which waits neither for a promotion nor for a job. The previous spec of a staged update
     * belongs to its old tasks.
     */
    static void restorePreviousSpec(Tx tx, ServiceWrite write) {
        if (write.hasAfter() && Specs.service(tx, ServiceWrites.name(write)).orElse(null) instanceof Service service
                && Specs.same(service.getSpec(), write.getBefore())
                && !Staging.hasTwoSets(RecordKind.STAGED_UPDATE.get(tx, service.getId()))) {
            ServiceSpec wanted = Specs.target(write, service.getSpec());
            if (!wanted.equals(service.getPreviousSpec())) {
                tx.update(Table.SERVICES, service.toBuilder().setPreviousSpec(wanted)
                        .setPreviousSpecVersion(service.getMeta().getVersion()).build());
            }
        }
    }

    /** Follows a write. The Control service calls each rollback manually requested. */
    static void explain(Tx tx, ServiceWrite write) {
        if (Specs.service(tx, ServiceWrites.name(write)).orElse(null) instanceof Service service
                && service.getUpdateStatus().getState() == UpdateStatus.UpdateState.ROLLBACK_STARTED) {
            tx.update(Table.SERVICES, service.toBuilder()
                    .setUpdateStatus(
                            service.getUpdateStatus().toBuilder().setMessage("rollback of a failed deployment"))
                    .build());
        }
    }

    static boolean changesSomething(ServiceWrite write) {
        return !Specs.same(write.getBefore(), write.getAfter())
                || !write.getBefore().getReplicated().equals(write.getAfter().getReplicated());
    }

    /** An empty spec stands for no service. */
    private static ServiceWrite write(ServiceSpec before, ServiceSpec after) {
        ServiceWrite.Builder write = ServiceWrite.newBuilder().setRollback(true);
        if (before.hasAnnotations()) {
            write.setBefore(before);
        }
        return (after.hasAnnotations() ? write.setAfter(after) : write).build();
    }
}
