package io.osmia.docker.api;

import com.google.gson.stream.JsonWriter;
import io.osmia.docker.api.routing.Response;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Meta;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.WatchMessage;
import java.io.IOException;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** A change of an object as Docker reports it. */
record Event(String type, String action, String id, Map<String, String> attributes, Instant time)
        implements Response.Content {

    /**
     * What an event tells of an object.
     *
     * @param states values whose changes are reported as {@code KEY.old} and {@code KEY.new}
     */
    private record Subject(String type, String id, String name, Meta meta, Map<String, String> states) {}

    /** @param now the time of a removal, which the object does not record */
    static Event of(WatchMessage.Event change, Instant now) {
        Subject subject = subject(change.getObject());
        Map<String, String> attributes = new TreeMap<>(Map.of("name", subject.name()));
        if (change.hasOldObject()) {
            subject(change.getOldObject()).states().forEach((key, old) -> {
                String current = subject.states().getOrDefault(key, "");
                if (!old.equals(current)) {
                    attributes.put(key + ".old", old);
                    attributes.put(key + ".new", current);
                }
            });
            attributes.entrySet().removeIf(entry -> entry.getValue().isEmpty() && !entry.getKey().equals("name"));
        }
        String action = change.getAction().name().substring("WATCH_ACTION_".length()).toLowerCase(Locale.ROOT);
        return new Event(subject.type(), action, subject.id(), attributes,
                action.equals("remove") ? now : Times.of(subject.meta().getUpdatedAt()));
    }

    private static Subject subject(io.osmia.wire.swarmkit.Object object) {
        return switch (object.getObjectCase()) {
            case SERVICE -> service(object.getService());
            case NODE -> node(object.getNode());
            case NETWORK -> new Subject("network", object.getNetwork().getId(),
                    object.getNetwork().getSpec().getAnnotations().getName(), object.getNetwork().getMeta(), Map.of());
            case SECRET -> new Subject("secret", object.getSecret().getId(),
                    object.getSecret().getSpec().getAnnotations().getName(), object.getSecret().getMeta(), Map.of());
            case CONFIG -> new Subject("config", object.getConfig().getId(),
                    object.getConfig().getSpec().getAnnotations().getName(), object.getConfig().getMeta(), Map.of());
            default -> throw new IllegalArgumentException("an event of the kind " + object.getObjectCase());
        };
    }

    private static Subject service(Service service) {
        ServiceSpec spec = service.getSpec();
        return new Subject("service", service.getId(), spec.getAnnotations().getName(), service.getMeta(), Map.of(
                "image", spec.getTask().getContainer().getImage(),
                "replicas", Long.toUnsignedString(spec.getReplicated().getReplicas()),
                "updatestate", service.hasUpdateStatus() ? word(service.getUpdateStatus().getState()) : ""));
    }

    private static Subject node(Node node) {
        boolean manager = node.hasManagerStatus();
        return new Subject("node", node.getId(), node.getDescription().getHostname(), node.getMeta(), Map.of(
                "availability", word(node.getSpec().getAvailability()),
                "desiredrole", word(node.getSpec().getDesiredRole()),
                "role", word(node.getRole()),
                "state", word(node.getStatus().getState()),
                "leader", manager ? Boolean.toString(node.getManagerStatus().getLeader()) : "",
                "reachability", manager ? word(node.getManagerStatus().getReachability()) : ""));
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public void writeTo(JsonWriter out) throws IOException {
        out.beginObject().name("Type").value(type).name("Action").value(action);
        out.name("Actor").beginObject().name("ID").value(id).name("Attributes").beginObject();
        for (Map.Entry<String, String> attribute : attributes.entrySet()) {
            out.name(attribute.getKey()).value(attribute.getValue());
        }
        out.endObject().endObject().name("scope").value("swarm").name("time").value(time.getEpochSecond());
        out.name("timeNano").value(Instant.EPOCH.until(time).toNanos()).endObject();
    }
}
