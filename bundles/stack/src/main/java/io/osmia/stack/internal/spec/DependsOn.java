package io.osmia.stack.internal.spec;

import io.osmia.settings.ServiceSettings;
import io.osmia.stack.internal.spec.StackSpecs.Declared;
import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.internal.yaml.Value;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Converts {@code depends_on} to the label for the start order, and sorts services by that label. */
record DependsOn(Namespace namespace, Value services, Findings findings) {

    private static final String COMPLETED = "service_completed_successfully";
    private static final List<String> CONDITIONS = List.of("service_started", "service_healthy", COMPLETED);

    /** The spec with the dependencies of its entry in the document, beside those that its label names already. */
    ServiceSpec added(ServiceSpec spec, Value service) {
        SortedSet<String> names = new TreeSet<>();
        service.get("depends_on").map().values().stream()
                .filter(this::counts)
                .forEach(dependency -> names.add(namespace.scoped(dependency.key())));
        if (names.isEmpty()) {
            return spec;
        }
        names.addAll(ServiceSettings.DEPENDS_ON.of(spec));
        ServiceSpec.Builder labelled = spec.toBuilder();
        labelled.getAnnotationsBuilder().putLabels(ServiceSettings.DEPENDS_ON.key(), String.join(",", names));
        return labelled.build();
    }

    /** A missing service is no error, since {@code docker stack deploy} accepts it. */
    private boolean counts(Value dependency) {
        if (!services.has(dependency.key())) {
            if (!dependency.has("required") || dependency.get("required").isTrue()) {
                findings.warn(dependency,
                        "the dependency '" + dependency.key() + "' has no effect: the stack has no such service");
            }
            return false;
        }
        String condition = dependency.get("condition").text(CONDITIONS.getFirst());
        if (!CONDITIONS.contains(condition)) {
            throw dependency.get("condition").problem(
                    "'condition' must be one of " + String.join(", ", CONDITIONS) + ", not '" + condition + "'");
        }
        if (condition.equals(COMPLETED)
                && !services.get(dependency.key()).get("deploy").get("mode").text("").endsWith("job")) {
            throw dependency
                    .problem("service_completed_successfully can only wait for a job; give '" + dependency.key()
                            + "' the deploy mode replicated-job");
        }
        return true;
    }

    /**
     * Puts each service after its dependencies. A job is then written first, so that the update of a service waits for
     * its new run and does not see the last one. The manager refuses a circle.
     */
    static List<Declared<ServiceSpec>> sorted(List<Declared<ServiceSpec>> services) {
        Map<String, Declared<ServiceSpec>> open = new TreeMap<>();
        services.forEach(service -> open.put(service.name(), service));
        List<Declared<ServiceSpec>> sorted = new ArrayList<>();
        services.forEach(service -> move(service.name(), open, sorted));
        return sorted;
    }

    private static void move(String name, Map<String, Declared<ServiceSpec>> open, List<Declared<ServiceSpec>> sorted) {
        Declared<ServiceSpec> service = open.remove(name);
        if (service != null) {
            ServiceSettings.DEPENDS_ON.of(service.spec()).forEach(dependency -> move(dependency, open, sorted));
            sorted.add(service);
        }
    }
}
