package io.osmia.shell.internal.command;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.osmia.client.NodeName;
import io.osmia.shell.internal.text.ImageText;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The values of an object that {@code --filter} can match, by filter key. */
final class FilterValues {

    private static final String LABEL = "label";
    private static final String STATE = "state";

    private final NodeConnection session;
    private final Slots slots;
    /** Fetched for the first task; other objects do not need the names. */
    private @Nullable NodeNames nodes;

    FilterValues(NodeConnection session) {
        this.session = session;
        this.slots = new Slots(session);
    }

    Map<String, List<String>> of(Message object) {
        return switch (object) {
            case Service service -> of(service);
            case Node node -> of(node);
            case Task task -> of(task);
            case Network network -> named(network.getId(), network.getSpec().getAnnotations());
            case Cluster cluster -> named(cluster.getId(), cluster.getSpec().getAnnotations());
            case Secret secret -> named(secret.getId(), secret.getSpec().getAnnotations());
            case Config config -> named(config.getId(), config.getSpec().getAnnotations());
            default -> ofFields(object);
        };
    }

    private static Map<String, List<String>> named(String id, Annotations annotations) {
        Map<String, List<String>> values = new TreeMap<>();
        values.put("id", List.of(id));
        values.put("name", List.of(annotations.getName()));
        values.put(LABEL, labels(annotations.getLabelsMap()));
        return values;
    }

    /** Each label as {@code key} and as {@code key=value}. */
    private static List<String> labels(Map<String, String> labels) {
        return labels.entrySet().stream()
                .flatMap(label -> Stream.of(label.getKey(), label.getKey() + "=" + label.getValue()))
                .toList();
    }

    private static Map<String, List<String>> of(Service service) {
        Map<String, List<String>> values = named(service.getId(), service.getSpec().getAnnotations());
        values.put("image", ImageText.forms(service.getSpec().getTask().getContainer().getImage()));
        values.put("mode", List.of(mode(service.getSpec())));
        return values;
    }

    private static String mode(ServiceSpec spec) {
        return switch (spec.getModeCase()) {
            case GLOBAL -> "global";
            case REPLICATED_JOB -> "replicated-job";
            case GLOBAL_JOB -> "global-job";
            default -> "replicated";
        };
    }

    private static Map<String, List<String>> of(Node node) {
        Map<String, List<String>> values = named(node.getId(), node.getSpec().getAnnotations());
        values.put("name", List.of(NodeName.of(node)));
        values.put("role", List.of(node.getSpec().getDesiredRole() == NodeRole.MANAGER ? "manager" : "worker"));
        values.put("availability", List.of(node.getSpec().getAvailability().name()));
        values.put("membership", List.of(node.getSpec().getMembership().name()));
        values.put(STATE, List.of(node.getStatus().getState().name()));
        return values;
    }

    private Map<String, List<String>> of(Task task) {
        NodeNames names = nodes == null ? NodeNames.ask(session) : nodes;
        nodes = names;
        Annotations service = task.getServiceAnnotations();
        Map<String, List<String>> values = new TreeMap<>();
        values.put("id", List.of(task.getId()));
        values.put("name", List.of(slots.name(task, task.getNodeId())));
        values.put("service", List.of(service.getName(), task.getServiceId()));
        values.put(LABEL, labels(service.getLabelsMap()));
        values.put("image", ImageText.forms(task.getSpec().getContainer().getImage()));
        values.put("node", List.of(names.get(task.getNodeId()), task.getNodeId()));
        values.put(STATE, List.of(task.getStatus().getState().name()));
        values.put("desired-state", List.of(task.getDesiredState().name()));
        return values;
    }

    /** For other messages: the string and enum fields, by field name. */
    private static Map<String, List<String>> ofFields(Message object) {
        Map<String, List<String>> values = new TreeMap<>();
        for (FieldDescriptor field : object.getDescriptorForType().getFields()) {
            boolean isText = field.getJavaType() == FieldDescriptor.JavaType.STRING
                    || field.getJavaType() == FieldDescriptor.JavaType.ENUM;
            if (isText && !field.isRepeated()) {
                values.put(
                        field.getName().replace('_', '-').toLowerCase(Locale.ROOT),
                        List.of(object.getField(field).toString()));
            }
        }
        return values;
    }
}
