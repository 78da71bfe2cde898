package io.osmia.client.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import com.google.gson.Gson;
import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.StringValue;
import io.grpc.Status;
import io.osmia.client.OsmiaClient;
import io.osmia.client.ResourceCatalog;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Resource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * What a plugin remembers: values of one type, stored in JSON as resources of the cluster. Reads see all earlier writes. Thread-safe.
 *
 * @param <T> a record of texts, numbers, enums, lists, maps and further such records
 */
public final class Records<T> {

    private static final Gson JSON = new Gson();

    private final ResourceCatalog resources;
    private final Class<T> type;
    private final Map<String, String> labels;

    /**
     * The values of one kind of resources.
     *
     * @param kind such as {@code example.website}
     * @param secret whether viewers must not read them
     */
    public Records(OsmiaClient client, String kind, Class<T> type, boolean secret) {
        this.resources = client.linearizable().resources(kind);
        this.type = type;
        this.labels = secret ? Map.of(ResourceCatalog.PRIVATE, "true") : Map.of();
    }

    /** Makes the kind known to the cluster, which has to precede the first write. */
    public Records<T> register(String description) {
        resources.register(description);
        return this;
    }

    /** {@return all values; none if the kind is not registered} */
    public List<T> all() {
        return ExpectedStatus
                .emptyOn(() -> resources.list().stream().map(this::read).toList(), Status.Code.INVALID_ARGUMENT)
                .orElse(List.of());
    }

    /** {@return the value with this key} */
    public Optional<T> find(String key) {
        return resources.named(name(key)).map(this::read);
    }

    /** Creates or replaces a value. */
    public void put(String key, T value) {
        resources.named(name(key)).ifPresentOrElse(stored -> write(stored, _ -> value), () -> resources
                .create(Annotations.newBuilder().setName(name(key)).putAllLabels(labels).build(), payload(value)));
    }

    /**
     * Changes a value if it exists. An equal result is not written.
     *
     * @param change may be called several times, because another writer can come in between
     */
    public void update(String key, UnaryOperator<T> change) {
        resources.named(name(key)).filter(stored -> !change.apply(read(stored)).equals(read(stored)))
                .ifPresent(stored -> write(stored, former -> change.apply(read(former))));
    }

    /** Removes a value if it exists. */
    public void remove(String key) {
        resources.named(name(key)).ifPresent(stored -> resources.remove(stored.getId()));
    }

    private void write(Resource stored, Function<Resource, T> value) {
        resources.update(stored.getId(), former -> former.toBuilder().setPayload(payload(value.apply(former))).build());
    }

    private Any payload(T value) {
        return Any.pack(StringValue.of(JSON.toJson(value)));
    }

    private String name(String key) {
        return resources.kind() + "." + UUID.nameUUIDFromBytes(key.getBytes(UTF_8));
    }

    private T read(Resource resource) {
        if (resource.getPayload().getTypeUrl().isEmpty()) { // a viewer gets a private resource without its payload
            throw Status.PERMISSION_DENIED.withDescription("only operators read " + resources.kind())
                    .asRuntimeException();
        }
        try {
            return JSON.fromJson(resource.getPayload().unpack(StringValue.class).getValue(), type);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("resource " + resource.getId() + " is damaged; remove it", e);
        }
    }
}
