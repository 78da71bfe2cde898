package io.osmia.control.internal.rules;

import com.google.protobuf.Duration;
import io.osmia.control.Refusal;
import io.osmia.model.ImageReference;
import io.osmia.templates.ContainerTemplates;
import io.osmia.templates.TaskData;
import io.osmia.templates.TemplateException;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.HealthConfig;
import io.osmia.wire.swarmkit.Mount;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Checks of a container spec that need no other objects (rule 1.4.7). */
final class ContainerRules {

    private static final Duration SHORTEST =
            Duration.newBuilder().setNanos(1_000_000).build();

    /** Has the length of real ids, because a template may slice an id. */
    private static final String SOME_ID = "0123456789abcdefghijklmno";

    private ContainerRules() {}

    /** Expands the templates with example data, and checks the result. */
    static Optional<Refusal> check(Annotations service, ContainerSpec template) {
        TaskData example = new TaskData(
                new TaskData.Service(SOME_ID, service.getName(), service.getLabelsMap()),
                new TaskData.Node(SOME_ID, "node", "x86_64", "linux"),
                new TaskData.Task(SOME_ID, service.getName() + ".1." + SOME_ID, "1"));
        try {
            return check(ContainerTemplates.check(template, example));
        } catch (TemplateException e) {
            return Optional.of(Refusal.invalid(e.getMessage()));
        }
    }

    private static Optional<Refusal> check(ContainerSpec container) {
        String image = container.getImage();
        return Refusal.first(
                () -> Refusal.when(image.isEmpty(), "ContainerSpec: image reference must be provided"),
                () -> Refusal.when(
                        ImageReference.parse(image).isEmpty(),
                        "ContainerSpec: \"" + image + "\" is not a valid repository/tag"),
                () -> mounts(container),
                () -> health(container.getHealthcheck()));
    }

    private static Optional<Refusal> mounts(ContainerSpec container) {
        Set<String> targets = new HashSet<>();
        return container.getMountsList().stream()
                .map(Mount::getTarget)
                .filter(target -> !targets.add(target))
                .findFirst()
                .map(target -> Refusal.invalid("ContainerSpec: duplicate mount point: " + target));
    }

    private static Optional<Refusal> health(HealthConfig health) {
        return Refusal.first(
                () -> notTooShort(health.getInterval(), "Interval"),
                () -> notTooShort(health.getTimeout(), "Timeout"),
                () -> notTooShort(health.getStartPeriod(), "StartPeriod"),
                () -> notTooShort(health.getStartInterval(), "StartInterval"),
                () -> Refusal.when(
                        health.getRetries() < 0,
                        "ContainerSpec: Retries in HealthConfig cannot be negative"));
    }

    private static Optional<Refusal> notTooShort(Duration duration, String field) {
        return Refusal.first(
                () -> DurationRules.readable(duration),
                () -> Refusal.when(
                        !DurationRules.isZero(duration) && DurationRules.less(duration, SHORTEST),
                        "ContainerSpec: " + field + " in HealthConfig cannot be less than 1ms"));
    }
}
