package io.osmia.docker.api.json;

import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.Privileges;
import io.osmia.wire.swarmkit.ResourceRequirements;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A Docker client updates an object by sending its whole spec, which lacks the fields that its JSON has no place for. So the
 * request is compared with the stored spec as the client saw it, and only the differences are applied to the stored spec.
 */
public final class SpecMerge {

    /** These only group independent settings: a request without one of them does not remove the settings it cannot name. */
    private static final Set<Descriptor> GROUPS =
            Set.of(ResourceRequirements.getDescriptor(), Privileges.getDescriptor());

    private SpecMerge() {}

    /** The stored spec with the changes of a request that has this minor version of the API. */
    public static <M extends Message> M of(M stored, JsonObject request, int version) {
        return of(stored, DockerJson.read(DockerJson.echo(stored, version), stored), DockerJson.read(request, stored));
    }

    /**
     * @param seen the stored spec after a conversion to JSON and back
     * @param given the spec of the request
     */
    @SuppressWarnings("unchecked") // the builder of a message builds messages of its class
    public static <M extends Message> M of(M stored, M seen, M given) {
        Message.Builder merged = stored.toBuilder();
        for (FieldDescriptor field : stored.getDescriptorForType().getFields()) {
            if (!differs(field, seen, given)) {
                continue;
            }
            if (field.isRepeated() && !field.isMapField()) {
                merged.setField(field, elements((List<?>) stored.getField(field), (List<?>) seen.getField(field),
                        (List<?>) given.getField(field)));
            } else if (isSpecMessage(field) && (given.hasField(field) || GROUPS.contains(field.getMessageType()))) {
                Message inner = of((Message) stored.getField(field), (Message) seen.getField(field),
                        (Message) given.getField(field));
                put(merged, field, inner, given.hasField(field) || inner.getSerializedSize() > 0);
            } else {
                put(merged, field, given.getField(field), !field.hasPresence() || given.hasField(field));
            }
        }
        return (M) merged.build();
    }

    private static boolean differs(FieldDescriptor field, Message seen, Message given) {
        return !seen.getField(field).equals(given.getField(field))
                || (field.hasPresence() && seen.hasField(field) != given.hasField(field));
    }

    /** Durations and wrappers are single values. */
    private static boolean isSpecMessage(FieldDescriptor field) {
        return !field.isRepeated() && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                && field.getMessageType().getFile().getPackage().equals(field.getFile().getPackage());
    }

    private static void put(Message.Builder merged, FieldDescriptor field, Object value, boolean present) {
        if (present) {
            merged.setField(field, value);
        } else {
            merged.clearField(field);
        }
    }

    private static List<Object> elements(List<?> stored, List<?> seen, List<?> given) {
        Map<Object, Integer> positions = new HashMap<>();
        for (int i = 0; i < Math.min(stored.size(), seen.size()); i++) {
            positions.putIfAbsent(identity(seen.get(i)), i);
        }
        List<Object> merged = new ArrayList<>();
        for (Object element : given) {
            Integer position = positions.get(identity(element));
            merged.add(position != null && element instanceof Message message
                    ? of((Message) stored.get(position), (Message) seen.get(position), message)
                    : element);
        }
        return merged;
    }

    /** An attachment keeps its fixed addresses when its aliases change; any other element is replaced as a whole. */
    private static Object identity(Object element) {
        return element instanceof NetworkAttachmentConfig attachment
                ? attachment.getTarget()
                : element;
    }
}
