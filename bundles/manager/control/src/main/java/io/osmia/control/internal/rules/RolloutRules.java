package io.osmia.control.internal.rules;

import static io.osmia.settings.RolloutLabels.DEPENDS_ON;
import static io.osmia.settings.RolloutLabels.MIN_RUNNING;
import static io.osmia.settings.RolloutLabels.ON_NODE_LOST;
import io.osmia.orchestrator.JobIteration;
import io.osmia.settings.Autoscale;
import io.osmia.settings.MinRunning;
import io.osmia.settings.NodeLossPolicy;
import io.osmia.settings.RolloutLabels;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Checks the {@link RolloutLabels} of a service (rules 3.12.1, 3.13.1, 3.14.1). */
public final class RolloutRules {

    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][-_a-zA-Z0-9]{0,62}");

    private RolloutRules() {}

    static Optional<Refusal> check(ServiceSpec spec) {
        return Refusal.first(
                () -> label(spec, DEPENDS_ON, value -> dependencies(spec)),
                () -> label(spec, ON_NODE_LOST, value -> nodeLoss(spec, value)),
                () -> label(spec, MIN_RUNNING, value -> minimum(spec, value)));
    }

    static Optional<Refusal> label(ServiceSpec spec, String key, Function<String, Optional<String>> problem) {
        return Optional.ofNullable(spec.getAnnotations().getLabelsMap().get(key)).flatMap(value -> problem.apply(value)
                .map(text -> Refusal.invalid("label " + key + "=" + value + ": " + text)));
    }

    private static Optional<String> dependencies(ServiceSpec spec) {
        return RolloutLabels.dependencies(spec).stream()
                .filter(name -> !NAME.matcher(name).matches())
                .findFirst()
                .map(name -> "'" + name + "' is not the name of a service; give names, separated by commas");
    }

    private static Optional<String> nodeLoss(ServiceSpec spec, String value) {
        if (NodeLossPolicy.parse(value).isEmpty()) {
            return Optional.of("give replace, keep, or replace-after=TIME with a time such as 10m");
        }
        return JobIteration.isJob(spec) ? Optional.of("a job cannot have this label") : Optional.empty();
    }

    private static Optional<String> minimum(ServiceSpec spec, String value) {
        long replicas = Autoscale.bounded(spec).getReplicated().getReplicas();
        OptionalLong minimum = MinRunning.parse(value, replicas);
        if (minimum.isEmpty()) {
            return Optional.of("give a number of tasks, or a percentage from 0% to 100%");
        }
        if (!spec.hasReplicated()) {
            return Optional.of("only a replicated service can have this label");
        }
        if (MinRunning.hasClusterVolume(spec)) {
            return Optional.of("a task with a cluster volume stops before its replacement starts; remove the label");
        }
        return minimum.getAsLong() > replicas
                ? Optional.of("the minimum is above the " + replicas + " replicas; lower it, or give a percentage")
                : Optional.empty();
    }

    /** Refuses a spec that would close a circle of dependencies. */
    public static Optional<Refusal> circle(View view, ServiceSpec spec) {
        String own = spec.getAnnotations().getName();
        Set<String> seen = new HashSet<>();
        Deque<Path> open = new ArrayDeque<>(List.of(new Path(own, spec)));
        while (!open.isEmpty()) {
            Path path = open.removeFirst();
            for (String name : RolloutLabels.dependencies(path.end())) {
                String names = path.names() + " -> " + name;
                if (name.equalsIgnoreCase(own)) {
                    return Optional.of(Refusal.invalid(
                            "services would wait for each other: " + names + "; remove one of these dependencies"));
                }
                view.find(Table.SERVICES, By.name(name)).stream()
                        .filter(next -> seen.add(next.getId()))
                        .forEach(next -> open.add(new Path(names, next.getSpec())));
            }
        }
        return Optional.empty();
    }

    private record Path(String names, ServiceSpec end) {}
}
