package io.osmia.control.calls;

import static io.osmia.settings.ServiceSettings.PROMOTE;
import static io.osmia.store.RecordKind.STAGED_UPDATE;
import io.osmia.availability.StopAllowances;
import io.osmia.control.ConstraintRules;
import io.osmia.control.Refusal;
import io.osmia.control.admission.ReviewedObjects;
import io.osmia.control.admission.TeamQuotas;
import io.osmia.control.internal.rules.DependencyRules;
import io.osmia.control.internal.rules.ServiceRules;
import io.osmia.control.internal.rules.StagingRules;
import io.osmia.control.internal.rules.TeamRules;
import io.osmia.control.internal.support.SupportedFields;
import io.osmia.control.internal.support.UnsupportedFields;
import io.osmia.model.ServiceDefaults;
import io.osmia.orchestrator.DirtyCheck;
import io.osmia.orchestrator.JobIteration;
import io.osmia.orchestrator.Revision;
import io.osmia.orchestrator.SpecHistory;
import io.osmia.orchestrator.StackHistory;
import io.osmia.orchestrator.Staging;
import io.osmia.scheduler.PlacementRules;
import io.osmia.settings.Autoscale;
import io.osmia.settings.StagingLabels;
import io.osmia.settings.VolumeWriters;
import io.osmia.store.By;
import io.osmia.store.Exemptions;
import io.osmia.store.Names;
import io.osmia.store.StoreException;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.transport.Caller;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.DeploymentId;
import io.osmia.wire.osmia.ListRevisionsRequest;
import io.osmia.wire.osmia.ListRevisionsResponse;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.CreateServiceResponse;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.GetServiceResponse;
import io.osmia.wire.swarmkit.ListServiceStatusesRequest;
import io.osmia.wire.swarmkit.ListServiceStatusesResponse;
import io.osmia.wire.swarmkit.ListServicesRequest;
import io.osmia.wire.swarmkit.ListServicesResponse;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.RemoveServiceRequest;
import io.osmia.wire.swarmkit.RemoveServiceResponse;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import io.osmia.wire.swarmkit.UpdateServiceResponse;
import io.osmia.wire.swarmkit.Version;
import java.util.List;
import java.util.function.Consumer;

/** Calls about services (rules 1.3 and 1.4). */
public final class ServiceCalls {

    private final StoreAccess store;
    private final PlacementRules placement;
    private final Admission admission;
    private final Consumer<Tx> withEachWrite;

    public ServiceCalls(StoreAccess store, PlacementRules placement) {
        this(store, placement, Admission.NONE);
    }

    public ServiceCalls(StoreAccess store, PlacementRules placement, Admission admission) {
        this(store, placement, admission, _ -> {});
    }

    /** @param withEachWrite runs in the transaction that creates, updates or removes a service */
    public ServiceCalls(StoreAccess store, PlacementRules placement, Admission admission, Consumer<Tx> withEachWrite) {
        this.withEachWrite = withEachWrite;
        this.store = store;
        this.placement = placement;
        this.admission = admission;
    }

    public GetServiceResponse get(GetServiceRequest request) {
        Service service = StoreAccess.existing(store.view(), Table.SERVICES, request.getServiceId());
        return GetServiceResponse.newBuilder()
                .setService(request.getInsertDefaults() ? ServiceDefaults.insert(service) : service)
                .build();
    }

    public ListServicesResponse list(ListServicesRequest request) {
        ListServicesRequest.Filters filters = request.getFilters();
        Selection<Service> selection = new Selection<>(
                Table.SERVICES, service -> service.getSpec().getAnnotations().getName())
                .names(filters.getNamesList())
                .namePrefixes(filters.getNamePrefixesList())
                .idPrefixes(filters.getIdPrefixesList())
                .oneOf(filters.getRuntimesList(), By.Runtime::new,
                        service -> Names.runtime(service.getSpec().getTask()).orElse(""))
                .labels(
                        filters.getLabelsMap(),
                        service -> service.getSpec().getAnnotations().getLabelsMap());
        return ListServicesResponse.newBuilder()
                .addAllServices(selection.from(store.view()))
                .build();
    }

    public ListServiceStatusesResponse statuses(ListServiceStatusesRequest request) {
        ServiceStatuses statuses = new ServiceStatuses(store.view());
        return ListServiceStatusesResponse.newBuilder()
                .addAllStatuses(
                        request.getServicesList().stream().map(statuses::of).toList())
                .build();
    }

    public CreateServiceResponse create(CreateServiceRequest request) {
        StoreAccess.need(request.hasSpec());
        ServiceSpec spec = request.getSpec();
        Refusal.raise(ServiceRules.check(spec));
        Refusal.raise(ServiceRules.replicas(spec, 1));
        Refusal.raise(ConstraintRules.check(spec, ServiceSpec.getDefaultInstance(), placement));
        Refusal.raise(StrategyRules.check(store.store().view(), spec, ServiceSpec.getDefaultInstance(), placement));
        // Invalid specs are reported first, so that users do not wait for a feature with a spec that would be refused
        // anyway.
        Refusal.raise(UnsupportedFields.in(SupportedFields.SERVICE, spec));
        Service service = Service.newBuilder()
                .setId(store.ids().next())
                .setSpec(Autoscale.bounded(spec))
                // present and zero, so that its tasks are one group for the scheduler (rules 1.1.6, 4.1.5)
                .setSpecVersion(Version.getDefaultInstance())
                .build();
        StackHistory history = history();
        Service created =
                admission.create(store, service.getId(), view -> ReviewedObjects.of(view, service.getSpec()), tx -> {
                    Refusal.raise(
                            ServiceNetworks.conflict(tx, service.getId(), spec, ServiceSpec.getDefaultInstance()));
                    Refusal.raise(ServiceNetworks.tooManyRoutes(tx, spec, ServiceSpec.getDefaultInstance()));
                    ServiceNetworks.prepare(tx, spec, ServiceSpec.getDefaultInstance(), store.ids());
                    Refusal.raise(ServicePayloads.missing(tx, spec));
                    Refusal.raise(DependencyRules.circle(tx, spec));
                    Refusal.raise(StagingRules.volumes(tx, spec));
                    history.add(tx, null, service.getSpec());
                    Service stored = create(tx, JobIteration.first(service, store.now()));
                    Refusal.raise(TeamRules.priority(tx, Service.getDefaultInstance(), stored));
                    TeamQuotas.check(tx, Service.getDefaultInstance(), StagedUpdate.getDefaultInstance(), stored);
                    SpecHistory.begin(tx, stored, history.author());
                    withEachWrite.accept(tx);
                    return stored;
                });
        warn(ServiceSpec.getDefaultInstance(), created.getSpec(), List.of());
        return CreateServiceResponse.newBuilder().setService(created).build();
    }

    private static Service create(Tx tx, Service service) {
        return StoreAccess.create(tx, Table.SERVICES, service,
                Refusal.exists(StoreException.Reason.NAME_CONFLICT.text() + ": service "
                        + service.getSpec().getAnnotations().getName() + " already exists"));
    }

    public UpdateServiceResponse update(UpdateServiceRequest given) {
        StoreAccess.need(!given.getServiceId().isEmpty() && given.hasServiceVersion() && given.hasSpec());
        boolean promotes = given.getRollback() == UpdateServiceRequest.Rollback.NONE
                && given.getSpec().getAnnotations().getLabelsOrDefault(PROMOTE.key(), "").equals(StagingLabels.NOW);
        UpdateServiceRequest request = promotes ? withoutPromotion(given) : given;
        Refusal.raise(ServiceRules.check(request.getSpec(), storedSpecs(request.getServiceId())));
        Service known = StoreAccess.existing(store.view(), Table.SERVICES, request.getServiceId());
        Refusal.raise(ConstraintRules.check(request.getSpec(), known.getSpec(), placement));
        Refusal.raise(StrategyRules.check(store.store().view(), request.getSpec(), known.getSpec(), placement));
        StackHistory history = history();
        View before = store.store().view();
        Service updated = admission.update(store, request,
                tx -> promotes ? promote(tx, request, history) : update(tx, request, history));
        warn(known.getSpec(), updated.getSpec(),
                StopCalls.warning(before, known, updated.getSpec()).stream().toList());
        return UpdateServiceResponse.newBuilder().setService(updated).build();
    }

    private List<ServiceSpec> storedSpecs(String id) {
        return store.view().get(Table.SERVICES, id) instanceof Service stored
                ? List.of(stored.getSpec(), stored.getPreviousSpec())
                : List.of();
    }

    /** Warns of writers of local data (rule 4.9.6), too few ready replicas (rule 3.19.3), missing strategies and closed ports. */
    private void warn(ServiceSpec before, ServiceSpec after, List<String> ofReplicas) {
        VolumeWriters writers = DataScheduling.writers(store.store().view(), after);
        writers.sharingNote(DataScheduling.writers(store.store().view(), before))
                .ifPresent(text -> admission.note(after, "local-volumes", "second-writer", text));
        writers.orderNote().filter(_ -> !Admission.addsNothing(before, after))
                .ifPresent(text -> admission.note(after, "local-volumes", "one-writer", text));
        ofReplicas.forEach(text -> admission.note(after, "availability", "ready-replicas", text));
        StrategyRules.missing(after.getAnnotations(), before.getAnnotations(), placement)
                .forEach(text -> admission.note(after, "placement", "unknown-strategy", text));
        ServiceNetworks.closedPorts(store.store().view(), before, after)
                .ifPresent(text -> admission.note(after, "firewall", "port-closed", text));
    }

    private static UpdateServiceRequest withoutPromotion(UpdateServiceRequest request) {
        UpdateServiceRequest.Builder rest = request.toBuilder();
        rest.getSpecBuilder().getAnnotationsBuilder().removeLabels(PROMOTE.key());
        return rest.build();
    }

    /** The promotion by a label, for clients that only know SwarmKit's calls (rule 3.16.5). */
    private Service promote(Tx tx, UpdateServiceRequest request, StackHistory history) {
        Service stored = StoreAccess.existing(tx, Table.SERVICES, request.getServiceId());
        StoreAccess.sameVersion(Table.SERVICES, stored, request.getServiceVersion());
        if (Staging.differ(stored.getSpec(), request.getSpec())) {
            throw Refusal
                    .invalid("label " + PROMOTE.key() + ": this update also changes the tasks; make the change first,"
                            + " and promote it when its tasks run")
                    .exception();
        }
        return PromotionCalls.promote(tx,
                stored.getSpec().equals(request.getSpec()) ? stored : update(tx, request, history));
    }

    /** Checks the differences between the specs before the version, as SwarmKit does (rule 1.4.18). */
    private Service update(Tx tx, UpdateServiceRequest request, StackHistory history) {
        Service stored = StoreAccess.existing(tx, Table.SERVICES, request.getServiceId());
        Refusal.raise(ServiceNetworks.conflict(tx, stored.getId(), request.getSpec(), stored.getSpec()));
        Refusal.raise(ServiceChange.objection(tx, stored.getSpec(), request.getSpec()));
        Refusal.raise(ServiceChange.otherVolumeOptions(stored, request.getSpec()));
        Refusal.raise(SecondWriters.check(tx, stored.getSpec(), request.getSpec()));
        history.add(tx, stored.getSpec(),
                request.getRollback() == UpdateServiceRequest.Rollback.PREVIOUS ? stored.getPreviousSpec()
                        : request.getSpec());
        StagedUpdate formerStaging = STAGED_UPDATE.get(tx, stored.getId());
        Service updated = switch (request.getRollback()) {
            case NONE -> replace(tx, stored, request);
            case PREVIOUS -> rollBack(tx, stored, request);
            case UNRECOGNIZED -> throw Refusal.INVALID_ARGUMENT.exception();
        };
        Refusal.raise(DependencyRules.circle(tx, updated.getSpec()));
        Refusal.raise(TeamRules.priority(tx, stored, updated));
        TeamQuotas.check(tx, stored, formerStaging, updated);
        SpecHistory.add(tx, stored, updated.getSpec(), history.author());
        if (!Revision.sameTasks(stored.getSpec(), updated.getSpec())) {
            StopAllowances.TERMS.remove(tx, stored.getId());
        }
        withEachWrite.accept(tx);
        return updated;
    }

    /** Only the thread of the call knows its caller and its deployment. */
    private StackHistory history() {
        return new StackHistory(author(), DeploymentId.current());
    }

    /** The caller of the current call, as histories name it. */
    public String author() {
        Caller caller = Caller.KEY.get();
        if (caller == null) {
            return "";
        }
        if (caller.isClient()) {
            return caller.nodeId();
        }
        Node node = store.view().get(Table.NODES, caller.nodeId());
        String hostname = node == null ? "" : node.getDescription().getHostname();
        return hostname.isEmpty() ? "administrator" : "administrator@" + hostname;
    }

    public static ListRevisionsResponse revisions(View view, ListRevisionsRequest request) {
        Service service = StoreAccess.existing(view, Table.SERVICES, request.getServiceId());
        return ListRevisionsResponse.newBuilder().addAllRevisions(SpecHistory.of(view, service)).build();
    }

    private Service replace(Tx tx, Service stored, UpdateServiceRequest request) {
        StoreAccess.sameVersion(Table.SERVICES, stored, request.getServiceVersion());
        Refusal.raise(ServiceRules.replicas(request.getSpec(), stored.getSpec().getReplicated().getReplicas()));
        Refusal.raise(UnsupportedFields.in(SupportedFields.SERVICE, request.getSpec(), stored.getSpec()));
        Refusal.raise(ServiceNetworks.tooManyRoutes(tx, request.getSpec(), stored.getSpec()));
        ServiceNetworks.prepare(tx, request.getSpec(), stored.getSpec(), store.ids());
        Refusal.raise(StagingRules.volumes(tx, request.getSpec()));
        Service changed =
                Revision.of(tx, stored, request.getSpec(), request.getServiceVersion(), DirtyCheck.of(placement));
        Staging.updated(tx, stored, changed);
        if (Staging.isUnpromoted(STAGED_UPDATE.get(tx, stored.getId()))) {
            Refusal.raise(StagingRules.change(stored.getSpec(), changed.getSpec()));
        }
        return tx.update(Table.SERVICES, JobIteration.next(changed, store.now()));
    }

    private Service rollBack(Tx tx, Service stored, UpdateServiceRequest request) {
        Refusal.raise(ServiceChange.objectionToRollback(stored));
        StoreAccess.sameVersion(Table.SERVICES, stored, request.getServiceVersion());
        // Secrets and configs of the previous spec may have been removed, because only the current spec protects them.
        Refusal.raise(ServicePayloads.missing(tx, stored.getPreviousSpec()));
        Refusal.raise(ServiceNetworks.conflict(tx, stored.getId(), stored.getPreviousSpec(), stored.getSpec()));
        ServiceNetworks.prepare(tx, stored.getPreviousSpec(), stored.getSpec(), store.ids());
        Service changed = ServiceChange.rolledBack(stored, store.now());
        if (Revision.hasNeverRun(tx, stored, DirtyCheck.of(placement))) {
            changed = changed.toBuilder().clearPreviousSpec().clearPreviousSpecVersion().build();
        }
        Staging.rolledBack(tx, stored.getId());
        return tx.update(Table.SERVICES, JobIteration.next(changed, store.now()));
    }

    /** Deletes the service at once; the orchestrator removes its tasks (rule 1.4.19). */
    public RemoveServiceResponse remove(RemoveServiceRequest request) {
        StackHistory history = history();
        store.write(tx -> {
            Service stored = StoreAccess.existing(tx, Table.SERVICES, request.getServiceId());
            history.add(tx, stored.getSpec(), null);
            tx.delete(Table.SERVICES, stored.getId());
            SpecHistory.remove(tx, stored.getId());
            STAGED_UPDATE.remove(tx, stored.getId());
            StopAllowances.TERMS.remove(tx, stored.getId());
            Exemptions.end(TeamTx.whole(tx), stored);
            withEachWrite.accept(tx);
            return stored;
        });
        return RemoveServiceResponse.getDefaultInstance();
    }
}
