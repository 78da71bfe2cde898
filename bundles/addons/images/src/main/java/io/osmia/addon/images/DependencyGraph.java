package io.osmia.addon.images;

import io.osmia.wire.swarmkit.Service;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Which services wait for which. Only dependencies within a stack count, since a deployment changes one stack. */
final class DependencyGraph {

    private final Map<String, Service> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    DependencyGraph(List<Service> services) {
        services.stream().filter(service -> !Services.isOneOff(service))
                .forEach(service -> byName.put(Services.name(service), service));
    }

    /**
     * The jobs that the service waits for, also through other jobs. Those behind another service count only with the same tag: a
     * proxy does not depend on the migration of its application.
     */
    List<Service> jobs(Service service) {
        Stream<Service> sameTag = reached(service, _ -> true).stream()
                .filter(other -> Services.isJob(other) && Services.tag(other).equals(Services.tag(service)));
        return Stream.concat(reached(service, Services::isJob).stream(), sameTag).distinct().toList();
    }

    /** The jobs of the service, and for a job the services with its tag that wait for it. */
    List<Service> linked(Service service) {
        List<Service> linked = new ArrayList<>(jobs(service));
        if (Services.isJob(service)) {
            byName.values().stream().filter(other -> Services.stack(other).equals(Services.stack(service))
                    && Services.tag(other).equals(Services.tag(service)) && jobs(other).contains(service))
                    .forEach(linked::add);
        }
        return linked;
    }

    /** Higher than the depth of each service that this one waits for. */
    int depth(Service service) {
        return reached(service, _ -> true).size();
    }

    private Set<Service> reached(Service start, Predicate<Service> passable) {
        Set<Service> reached = new LinkedHashSet<>();
        Deque<Service> open = new ArrayDeque<>(List.of(start));
        while (!open.isEmpty()) {
            for (String name : Services.label(open.remove(), "osmia.depends-on").split(",", -1)) {
                if (byName.get(name.strip()) instanceof Service next && passable.test(next)
                        && Services.stack(next).equals(Services.stack(start)) && reached.add(next)) {
                    open.add(next);
                }
            }
        }
        return reached;
    }
}
