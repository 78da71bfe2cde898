package io.osmia.control.calls;

import io.osmia.control.Refusal;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.CreateExtensionRequest;
import io.osmia.wire.swarmkit.CreateExtensionResponse;
import io.osmia.wire.swarmkit.Extension;
import io.osmia.wire.swarmkit.GetExtensionRequest;
import io.osmia.wire.swarmkit.GetExtensionResponse;
import io.osmia.wire.swarmkit.RemoveExtensionRequest;
import io.osmia.wire.swarmkit.RemoveExtensionResponse;
import io.osmia.wire.swarmkit.Resource;
import java.util.List;
import java.util.stream.Collectors;

/** Calls about extensions, the kinds of resources (rule 1.9.3). */
public final class ExtensionCalls {

    private static final Refusal NO_ID = Refusal.invalid("extension ID must be provided");

    /** Maximum number of resources that a refusal lists. */
    private static final int NAMED = 10;

    private final StoreAccess store;

    public ExtensionCalls(StoreAccess store) {
        this.store = store;
    }

    public GetExtensionResponse get(GetExtensionRequest request) {
        return GetExtensionResponse.newBuilder()
                .setExtension(
                        StoreAccess.existing(store.view(), Table.EXTENSIONS, request.getExtensionId(), NO_ID))
                .build();
    }

    public CreateExtensionResponse create(CreateExtensionRequest request) {
        if (request.getAnnotations().getName().isEmpty()) {
            throw Refusal.invalid("extension name must be provided").exception();
        }
        Extension extension = Extension.newBuilder()
                .setId(store.ids().next())
                .setAnnotations(request.getAnnotations())
                .setDescription(request.getDescription())
                .build();
        // Names of built-in kinds are taken too.
        Refusal taken = Refusal.exists("extension " + name(extension) + " already exists");
        Extension created = store.write(tx -> StoreAccess.create(tx, Table.EXTENSIONS, extension, taken));
        return CreateExtensionResponse.newBuilder().setExtension(created).build();
    }

    public RemoveExtensionResponse remove(RemoveExtensionRequest request) {
        store.write(tx -> {
            Extension extension = StoreAccess.toRemove(tx, Table.EXTENSIONS, request.getExtensionId(), NO_ID);
            List<Resource> users = tx.find(Table.RESOURCES, new By.Kind(name(extension)));
            if (!users.isEmpty()) {
                throw Refusal.invalid("extension '" + name(extension) + "' is in use by the following resource(s): "
                        + users.stream()
                                .limit(NAMED)
                                .map(resource -> resource.getAnnotations().getName())
                                .collect(Collectors.joining(", ")))
                        .exception();
            }
            tx.delete(Table.EXTENSIONS, extension.getId());
            return extension;
        });
        return RemoveExtensionResponse.getDefaultInstance();
    }

    private static String name(Extension extension) {
        return extension.getAnnotations().getName();
    }
}
