package io.osmia.addon.routes;

import com.google.gson.Gson;
import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.StringValue;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.OsmiaClient;
import io.osmia.client.ResourceCatalog;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Resource;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Records of one type as resources of the cluster, in JSON. */
final class Records<T> {

    private static final Gson JSON = new Gson();

    private final ResourceCatalog resources;
    private final Class<T> type;
    private final Map<String, String> labels;

    /** @param secret whether viewers must not read them */
    Records(OsmiaClient client, String kind, Class<T> type, boolean secret) {
        this.resources = client.linearizable().resources("routes." + kind);
        this.type = type;
        this.labels = secret ? Map.of(ResourceCatalog.PRIVATE, "true") : Map.of();
    }

    Records<T> register(String description) {
        resources.register(description);
        return this;
    }

    /** None if the kind is not registered. */
    List<T> all() {
        try {
            return resources.list().stream().map(this::read).toList();
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.INVALID_ARGUMENT) {
                return List.of();
            }
            throw e;
        }
    }

    void put(String key, T value) {
        Any payload = Any.pack(StringValue.of(JSON.toJson(value)));
        resources.named(name(key)).ifPresentOrElse(
                stored -> resources.update(stored.getId(), former -> former.toBuilder().setPayload(payload).build()),
                () -> resources.create(Annotations.newBuilder().setName(name(key)).putAllLabels(labels).build(),
                        payload));
    }

    void remove(String key) {
        resources.named(name(key)).ifPresent(stored -> resources.remove(stored.getId()));
    }

    private String name(String key) {
        return resources.kind() + "." + UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8));
    }

    private T read(Resource resource) {
        try {
            return JSON.fromJson(resource.getPayload().unpack(StringValue.class).getValue(), type);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("resource " + resource.getId() + " is damaged; remove it", e);
        }
    }
}
