package io.osmia.client;

import com.google.common.util.concurrent.Futures;
import com.google.protobuf.Any;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.osmia.model.PrivateResources;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.CreateExtensionRequest;
import io.osmia.wire.swarmkit.CreateResourceRequest;
import io.osmia.wire.swarmkit.GetResourceRequest;
import io.osmia.wire.swarmkit.ListResourcesRequest;
import io.osmia.wire.swarmkit.RemoveResourceRequest;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.UpdateResourceRequest;
import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * A program's own objects of one kind. The cluster stores and replicates them, and does not read their payloads. The protocol
 * calls the kind an extension, and the objects resources. All kinds share one space of names, so give the names a prefix.
 */
public final class ResourceCatalog extends Catalog<Resource> {

    /** A label for objects that hold keys: whatever its value, only operators and plugins read their payloads. */
    public static final String PRIVATE = PrivateResources.LABEL;

    private final OsmiaClient client;
    private final Writes<Resource, Resource> writes;

    ResourceCatalog(OsmiaClient client, String kind) {
        super(client, connected -> calls(connected, kind));
        if (kind.isEmpty() || io.osmia.wire.swarmkit.Object.getDescriptor()
                .findFieldByName(kind.toLowerCase(Locale.ROOT)) != null) {
            throw new IllegalArgumentException(
                    "'" + kind + "' cannot be a kind of resources; choose a name such as example.website");
        }
        this.client = client;
        this.writes = new Writes<>(client, connected -> calls(connected, kind), ResourceCatalog::content);
    }

    private static Calls<Resource> calls(OsmiaClient client, String kind) {
        return new Calls<>(
                kind,
                id -> Futures.lazyTransform(
                        client.futureControl().getResource(GetResourceRequest.newBuilder().setResourceId(id).build()),
                        found -> requireKind(found.getResource(), kind)),
                (names, prefixes) -> client.control().listResources(ListResourcesRequest.newBuilder()
                        .setFilters(ListResourcesRequest.Filters.newBuilder()
                                .setKind(kind).addAllNames(names).addAllIdPrefixes(prefixes))
                        .build()).getResourcesList(),
                all -> all.list().stream().map(resource -> resource.getAnnotations().getName()));
    }

    private static Resource requireKind(Resource found, String kind) {
        if (!found.getKind().equals(kind)) {
            throw Status.NOT_FOUND.asRuntimeException();
        }
        return found;
    }

    /** The part of a resource that a caller writes. */
    private static Resource content(Resource resource) {
        return Resource.newBuilder().setAnnotations(resource.getAnnotations()).setPayload(resource.getPayload())
                .build();
    }

    /**
     * Makes the kind known to the cluster, unless it is known already. Objects can be created only afterwards.
     *
     * @param description a text for people
     * @return this catalog
     */
    public ResourceCatalog register(String description) {
        CreateExtensionRequest request = CreateExtensionRequest.newBuilder()
                .setAnnotations(Annotations.newBuilder().setName(kind()))
                .setDescription(description)
                .build();
        ExpectedStatus.emptyOn(() -> client.retry(() -> client.control().createExtension(request)),
                Status.Code.ALREADY_EXISTS);
        return this;
    }

    /**
     * Creates an object without labels.
     *
     * @param payload any message, such as a {@code Struct} or a {@code StringValue}; {@link Any#unpack} returns it
     */
    public Resource create(String name, Message payload) {
        return create(Annotations.newBuilder().setName(name).build(), Any.pack(payload));
    }

    /** Creates an object with a name and labels, as {@link WritableCatalog#create} does. */
    public Resource create(Annotations annotations, Any payload) {
        CreateResourceRequest request = CreateResourceRequest.newBuilder()
                .setKind(kind()).setAnnotations(annotations).setPayload(payload).build();
        return writes.create(
                annotations.getName(),
                Resource.newBuilder().setAnnotations(annotations).setPayload(payload).build(),
                () -> client.control().createResource(request).getResource());
    }

    /**
     * Changes the labels or the payload, as {@link WritableCatalog#update} does.
     *
     * @param change gets and returns a resource that has only annotations and payload
     */
    public Resource update(String reference, UnaryOperator<Resource> change) {
        return writes.update(reference, before -> content(change.apply(before)),
                (resource, content) -> client.control().updateResource(UpdateResourceRequest.newBuilder()
                        .setResourceId(resource.getId())
                        .setResourceVersion(resource.getMeta().getVersion())
                        .setAnnotations(content.getAnnotations())
                        .setPayload(content.getPayload())
                        .build()).getResource());
    }

    /** Removes the object; see {@link #get} for the reference. */
    public void remove(String reference) {
        writes.remove(reference,
                id -> client.control().removeResource(RemoveResourceRequest.newBuilder().setResourceId(id).build()));
    }
}
