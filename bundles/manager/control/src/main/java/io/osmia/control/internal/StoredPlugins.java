package io.osmia.control.internal;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import io.osmia.roles.DesiredPlugins;
import io.osmia.roles.Ids;
import io.osmia.store.By;
import io.osmia.store.Store;
import io.osmia.store.StoreException;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.wire.osmia.DesiredPlugin;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Extension;
import io.osmia.wire.swarmkit.Resource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the desired plugins as resources of an extension, which managers of every version can store and pass on (rule
 * 1.9.4).
 */
@Component
public final class StoredPlugins implements DesiredPlugins {

    private static final Logger LOG = LoggerFactory.getLogger(StoredPlugins.class);

    static final String KIND = "osmia.plugin";

    private final Store store;
    private final Ids ids;

    @Activate
    public StoredPlugins(@Reference Store store, @Reference Ids ids) {
        this.store = store;
        this.ids = ids;
    }

    @Override
    public List<DesiredPlugin> list() {
        return store.view().find(Table.RESOURCES, new By.Kind(KIND)).stream()
                .flatMap(StoredPlugins::read)
                .toList();
    }

    /** Clients may change resources, so the payload can be anything. */
    private static Stream<DesiredPlugin> read(Resource resource) {
        try {
            return Stream.of(resource.getPayload().unpack(DesiredPlugin.class));
        } catch (InvalidProtocolBufferException e) {
            LOG.debug("resource {} does not describe a plugin", resource.getId(), e);
            return Stream.empty();
        }
    }

    @Override
    public Optional<String> put(long term, DesiredPlugin plugin) {
        try {
            store.update(term, tx -> put(tx, plugin));
            return Optional.empty();
        } catch (StoreException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private Resource put(Tx tx, DesiredPlugin plugin) {
        if (tx.find(Table.EXTENSIONS, By.name(KIND)).isEmpty()) {
            tx.create(Table.EXTENSIONS, Extension.newBuilder()
                    .setId(ids.next())
                    .setAnnotations(Annotations.newBuilder().setName(KIND))
                    .setDescription("plugins that all nodes are to have")
                    .build());
        }
        Any payload = Any.pack(plugin);
        String name = KIND + "." + plugin.getSymbolicName();
        List<Resource> stored = tx.find(Table.RESOURCES, By.name(name));
        return stored.isEmpty()
                ? tx.create(Table.RESOURCES, Resource.newBuilder()
                        .setId(ids.next())
                        .setAnnotations(Annotations.newBuilder().setName(name))
                        .setKind(KIND)
                        .setPayload(payload)
                        .build())
                : tx.update(Table.RESOURCES, stored.getFirst().toBuilder().setPayload(payload).build());
    }
}
