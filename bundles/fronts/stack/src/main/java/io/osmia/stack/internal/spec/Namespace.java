package io.osmia.stack.internal.spec;

import io.osmia.stack.internal.yaml.Value;
import io.osmia.wire.swarmkit.Annotations;
import java.util.Map;

/** The name of a stack, which prefixes and labels its objects as with {@code docker stack deploy}. */
public record Namespace(String name) {

    public static final String LABEL = "com.docker.stack.namespace";

    /** The label of a service with its image as the file has it, without the digest. */
    public static final String IMAGE_LABEL = "com.docker.stack.image";

    /** The label of a later version of a secret or config, with the name of the first one. */
    public static final String VERSION_LABEL = "osmia.stack.version-of";

    String scoped(String key) {
        return name + "_" + key;
    }

    /** The name in the cluster of a network, volume, secret or config. */
    String nameOf(Value definition) {
        String given = definition.get("name").text("");
        return !given.isEmpty() ? given
                : definition.get("external").isTrue() ? definition.key() : scoped(definition.key());
    }

    Map<String, String> labels(Value owner) {
        Map<String, String> labels = owner.get("labels").textMap();
        labels.put(LABEL, name);
        return labels;
    }

    Annotations annotations(Value definition) {
        return Annotations.newBuilder().setName(nameOf(definition)).putAllLabels(labels(definition)).build();
    }

    /** The filter of list calls. */
    public Map<String, String> filter() {
        return Map.of(LABEL, name);
    }

    public boolean owns(Annotations annotations) {
        return name.equals(annotations.getLabelsOrDefault(LABEL, ""));
    }
}
