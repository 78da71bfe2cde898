package io.osmia.simulation;

import io.osmia.roles.RouteTraffic;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.wire.HttpRoute;
import io.osmia.wire.osmia.RequestCounts;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Sends requests to the routes of services, and counts them as the proxy does. A task whose image is called {@code erring} answers 500, and one called {@code hanging} never answers. One called {@code partial} answers 500 on routes with a path.
 * It sees only the machines.
 */
final class Visitors implements RouteTraffic {

    /**
     * The requests for each route in each reading.
     *
     * @param crawlers those that always cause an error
     * @param needed the name of a service without which all requests fail; may be empty
     */
    private record Demand(int visitors, int crawlers, String needed) {}

    private final SimulatedCluster cluster;
    /** By the name of a service. */
    private final SortedMap<String, Demand> demands = new TreeMap<>();
    /** Each by the address of a route. They end with their leader. */
    private final Deque<Map<String, RequestCounts>> readings = new ArrayDeque<>();
    private long term;

    Visitors(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Reads words such as {@code web 10 crawlers=2 needs=db}. */
    void set(String service, List<String> words) {
        Map<String, String> options = new TreeMap<>();
        words.stream().skip(1).map(word -> word.split("=", 2)).forEach(pair -> options.put(pair[0], pair[1]));
        if (demands.isEmpty()) {
            cluster.after(PERIOD, this::read);
        }
        demands.put(service, new Demand(Integer.parseInt(words.getFirst()),
                Integer.parseInt(options.getOrDefault("crawlers", "0")), options.getOrDefault("needs", "")));
    }

    private void read() {
        cluster.after(PERIOD, this::read);
        Map<String, RequestCounts> reading = new TreeMap<>();
        demands.forEach((name, demand) -> cluster.view().find(Table.SERVICES, By.name(name)).stream()
                .flatMap(service -> ServiceSettings.ROUTE.find(service.getSpec()).stream())
                .flatMap(List::stream).forEach(route -> reading.put(route.address(), send(name, route, demand))));
        if (term != cluster.term()) {
            term = cluster.term();
            readings.clear();
        }
        readings.add(reading);
        if (readings.size() > KEPT_READINGS) {
            readings.removeFirst();
        }
    }

    private RequestCounts send(String service, HttpRoute route, Demand demand) {
        List<Task> backends = answering(service);
        boolean isDown = backends.isEmpty() || (!demand.needed().isEmpty() && answering(demand.needed()).isEmpty());
        List<String> images = Stream.generate(() -> isDown ? "erring"
                : Release.name(cluster.chance().of(backends).getSpec().getContainer().getImage()))
                .limit(demand.visitors()).toList();
        return RequestCounts.newBuilder().setRequests((long) demand.visitors() + demand.crawlers())
                .setErrors(images.stream().filter(
                        image -> image.startsWith("erring") || (image.startsWith("partial") && !route.path().isEmpty()))
                        .count() + demand.crawlers())
                .setAbandoned(images.stream().filter(image -> image.startsWith("hanging")).count()).build();
    }

    private List<Task> answering(String service) {
        return cluster.machines().stream().flatMap(machine -> machine.runningTasks().stream())
                .filter(SimulatedTask::answers)
                .map(SimulatedTask::task).filter(task -> task.getServiceAnnotations().getName().equals(service))
                .toList();
    }

    @Override
    public List<RequestCounts> readings(String address) {
        return term != cluster.term() ? List.of()
                : readings.stream()
                        .map(reading -> reading.getOrDefault(address,
                                RequestCounts.getDefaultInstance()))
                        .toList();
    }

    @Override
    public Map<String, RequestCounts> totals() {
        throw new UnsupportedOperationException("the simulation has no metrics");
    }
}
