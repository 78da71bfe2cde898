package io.osmia.control.calls;

import io.osmia.control.Refusal;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.StoreException;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.wire.swarmkit.CreateResourceRequest;
import io.osmia.wire.swarmkit.CreateResourceResponse;
import io.osmia.wire.swarmkit.GetResourceRequest;
import io.osmia.wire.swarmkit.GetResourceResponse;
import io.osmia.wire.swarmkit.ListResourcesRequest;
import io.osmia.wire.swarmkit.ListResourcesResponse;
import io.osmia.wire.swarmkit.RemoveResourceRequest;
import io.osmia.wire.swarmkit.RemoveResourceResponse;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.UpdateResourceRequest;
import io.osmia.wire.swarmkit.UpdateResourceResponse;

/** Calls about resources, the objects of extensions (rule 1.9.4). */
public final class ResourceCalls {

    private static final Refusal NO_ID = Refusal.invalid("resource ID must be present");

    private final StoreAccess store;

    public ResourceCalls(StoreAccess store) {
        this.store = store;
    }

    public GetResourceResponse get(GetResourceRequest request) {
        return GetResourceResponse.newBuilder()
                .setResource(StoreAccess.existing(store.view(), Table.RESOURCES, request.getResourceId(), NO_ID))
                .build();
    }

    public ListResourcesResponse list(ListResourcesRequest request) {
        ListResourcesRequest.Filters filters = request.getFilters();
        return ListResourcesResponse.newBuilder()
                .addAllResources(store
                        .view()
                        .find(
                                Table.RESOURCES,
                                NameOrIdQuery.of(
                                        filters.getNamesList(),
                                        filters.getNamePrefixesList(),
                                        filters.getIdPrefixesList()))
                        .stream()
                        .filter(resource -> isOfKind(resource, filters.getKind()))
                        .filter(resource -> Selection.hasAll(
                                resource.getAnnotations().getLabelsMap(), filters.getLabelsMap()))
                        .toList())
                .build();
    }

    private static boolean isOfKind(Resource resource, String kind) {
        return kind.isEmpty() || kind.equals(resource.getKind());
    }

    public CreateResourceResponse create(CreateResourceRequest request) {
        if (request.getAnnotations().getName().isEmpty()) {
            throw Refusal.invalid("Resource must have a name").exception();
        }
        if (request.getKind().isEmpty()) {
            throw Refusal.invalid("Resource must belong to an Extension").exception();
        }
        Resource.Builder resource = Resource.newBuilder()
                .setId(store.ids().next())
                .setAnnotations(request.getAnnotations())
                .setKind(request.getKind());
        if (request.hasPayload()) {
            resource.setPayload(request.getPayload());
        }
        Resource created = store.write(tx -> create(tx, resource.build()));
        return CreateResourceResponse.newBuilder().setResource(created).build();
    }

    private static Resource create(Tx tx, Resource resource) {
        // The store ignores the case of names, but a resource is found by its kind as it is written.
        boolean registered = tx.find(Table.EXTENSIONS, By.name(resource.getKind())).stream()
                .anyMatch(extension -> extension.getAnnotations().getName().equals(resource.getKind()));
        if (!registered) {
            throw Refusal.invalid("Kind " + resource.getKind() + " is not registered").exception();
        }
        return StoreAccess.create(tx, Table.RESOURCES, resource,
                Refusal.exists("A resource with name " + resource.getAnnotations().getName() + " already exists"));
    }

    public UpdateResourceResponse update(UpdateResourceRequest request) {
        if (request.getResourceId().isEmpty() || !request.hasResourceVersion()) {
            throw Refusal.invalid("must include ID and version").exception();
        }
        Resource updated = store.write(tx -> {
            Resource stored = unsealed(StoreAccess.existing(tx, Table.RESOURCES, request.getResourceId()));
            return tx.update(Table.RESOURCES, changed(stored, request));
        });
        return UpdateResourceResponse.newBuilder().setResource(updated).build();
    }

    /** Absent parts keep their values. */
    private static Resource changed(Resource stored, UpdateResourceRequest request) {
        if (stored.getMeta().getVersion().getIndex() != request.getResourceVersion().getIndex()) {
            // Other updates report a stale version as UNKNOWN (rule 1.1.5).
            throw Refusal.invalid(StoreException.Reason.OUT_OF_SEQUENCE.text()).exception();
        }
        Resource.Builder changed = stored.toBuilder();
        if (request.hasAnnotations()) {
            if (!request.getAnnotations().getName().equals(stored.getAnnotations().getName())) {
                throw Refusal.invalid("cannot change resource name").exception();
            }
            changed.setAnnotations(request.getAnnotations());
        }
        if (request.hasPayload()) {
            changed.setPayload(request.getPayload());
        }
        return changed.build();
    }

    public RemoveResourceResponse remove(RemoveResourceRequest request) {
        store.write(tx -> {
            Resource resource = StoreAccess.existing(tx, Table.RESOURCES, request.getResourceId(), NO_ID);
            tx.delete(Table.RESOURCES, unsealed(resource).getId());
            return resource;
        });
        return RemoveResourceResponse.getDefaultInstance();
    }

    private static Resource unsealed(Resource resource) {
        if (RecordKind.isSealed(resource)) {
            throw Refusal
                    .precondition("resource " + resource.getId() + " is internal; only the leader can change it")
                    .exception();
        }
        return resource;
    }
}
