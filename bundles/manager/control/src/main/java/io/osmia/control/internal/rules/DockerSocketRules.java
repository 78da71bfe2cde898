package io.osmia.control.internal.rules;

import io.osmia.settings.DockerSocket;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.Map;
import java.util.Optional;

/** Refuses a label {@link DockerSocket#LABEL} that would be ignored, since the task would get more rights than intended. */
final class DockerSocketRules {

    private DockerSocketRules() {}

    static Optional<Refusal> check(ServiceSpec spec) {
        Map<String, String> labels = spec.getAnnotations().getLabelsMap();
        return Refusal.first(
                () -> value(labels, DockerSocket.LABEL),
                () -> value(labels, DockerSocket.MARK),
                () -> Refusal.when(
                        labels.containsKey(DockerSocket.LABEL) && !DockerSocket.isMounted(spec.getTask()),
                        "label " + DockerSocket.LABEL + " needs a bind mount with the source " + DockerSocket.PATH
                                + "; add the mount or remove the label"),
                () -> Refusal.when(
                        spec.getTask().getContainer().containsLabels(DockerSocket.LABEL),
                        "label " + DockerSocket.LABEL + " belongs to the service, not to its containers;"
                                + " set it with --label, or under deploy.labels in a stack file"));
    }

    private static Optional<Refusal> value(Map<String, String> labels, String label) {
        return Optional.ofNullable(labels.get(label))
                .filter(value -> DockerSocket.named(value).isEmpty())
                .map(value -> Refusal.invalid("label " + label + " is viewer, engine or swarm, not '" + value + "'"));
    }
}
