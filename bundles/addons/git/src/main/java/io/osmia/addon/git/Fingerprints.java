package io.osmia.addon.git;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.osmia.client.OsmiaClient;
import io.osmia.wire.swarmkit.ListServicesRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checksums of specs, which show later changes without a copy of the repository.
 *
 * @param services for each service the checksums of its parts, such as {@code env}
 */
record Fingerprints(Map<String, Map<String, Integer>> services) {

    /** The fields whose own fields count as parts. */
    private static final Set<String> GROUPS = Set.of("annotations", "task", "container", "replicated");

    /** A deployment keeps these as they are. */
    private static final Set<String> IGNORED = Set.of("force_update", "pull_options", "platforms");

    /** The services of a stack, by name. */
    static Map<String, Service> stored(OsmiaClient client, String stack) {
        ListServicesRequest.Builder request = ListServicesRequest.newBuilder();
        request.getFiltersBuilder().putLabels("com.docker.stack.namespace", stack);
        Map<String, Service> services = new TreeMap<>();
        for (Service service : client.linearizable().control().listServices(request.build()).getServicesList()) {
            services.put(service.getSpec().getAnnotations().getName(), service);
        }
        return services;
    }

    static Fingerprints of(Map<String, Service> services) {
        Map<String, Map<String, Integer>> all = new TreeMap<>();
        services.forEach((name, service) -> all.put(name, parts(service.getSpec())));
        return new Fingerprints(all);
    }

    /** A text for each service that differs now. */
    List<String> differences(Map<String, Service> stored) {
        List<String> found = new ArrayList<>();
        services.forEach((name, deployed) -> {
            Service service = stored.get(name);
            Set<String> changed = service == null ? Set.of("removed") : changed(deployed, parts(service.getSpec()));
            if (!changed.isEmpty()) {
                found.add(name + ": " + String.join(", ", changed));
            }
        });
        stored.keySet().stream().filter(name -> !services.isEmpty() && !services.containsKey(name))
                .forEach(name -> found.add(name + ": not in git"));
        return found;
    }

    private static Set<String> changed(Map<String, Integer> before, Map<String, Integer> now) {
        Set<String> parts = new TreeSet<>(before.keySet());
        parts.addAll(now.keySet());
        parts.removeIf(part -> Objects.equals(before.get(part), now.get(part)));
        return parts;
    }

    /** A newer digest of the same tag and the work of the autoscaler are no differences. */
    private static Map<String, Integer> parts(ServiceSpec spec) {
        ServiceSpec.Builder plain = spec.toBuilder();
        plain.getTaskBuilder().getContainerBuilder()
                .setImage(spec.getTask().getContainer().getImage().replaceFirst("@.*", ""));
        if (spec.getAnnotations().containsLabels("osmia.autoscale")) {
            plain.clearReplicated();
        }
        Map<String, Integer> parts = new TreeMap<>();
        addParts(plain.build(), parts);
        return parts;
    }

    private static void addParts(Message group, Map<String, Integer> parts) {
        group.getAllFields().forEach((field, value) -> {
            if (GROUPS.contains(field.getName())) {
                addParts((Message) value, parts);
            } else if (!text(field, value).isEmpty()) {
                parts.merge(field.getName(), text(field, value).hashCode(), Integer::sum);
            }
        });
    }

    /** Empty for an empty message, since clients differ in whether they send one. */
    private static String text(FieldDescriptor field, Object value) {
        String content = switch (value) {
            case Message message -> message.getAllFields().entrySet().stream()
                    .map(inner -> text(inner.getKey(), inner.getValue())).collect(Collectors.joining());
            case List<?> list -> {
                Stream<String> items = list.stream().map(item -> text(field, item));
                yield (field.getName().matches("command|args") ? items : items.sorted()).collect(Collectors.joining());
            }
            case ByteString bytes -> bytes.toStringUtf8();
            default -> value.toString();
        };
        return content.isEmpty() || IGNORED.contains(field.getName()) ? "" : field.getName() + "(" + content + ")";
    }
}
