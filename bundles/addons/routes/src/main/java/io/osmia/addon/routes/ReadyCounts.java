package io.osmia.addon.routes;

import io.osmia.client.OsmiaClient;
import io.osmia.client.TaskWithCondition;
import io.osmia.wire.swarmkit.ListServiceStatusesRequest;
import io.osmia.wire.swarmkit.ListTasksRequest.Filters;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The column Ready of {@code route ls}. */
final class ReadyCounts {
    private final OsmiaClient client;
    // by service id
    private final Map<String, Integer> ready = new HashMap<>();
    private final Map<String, Long> desired = new HashMap<>();

    ReadyCounts(OsmiaClient client, List<ServiceRoute> routes) {
        this.client = client;
        List<String> ids = routes.stream().map(route -> route.service().getId()).distinct().toList();
        if (ids.isEmpty()) {
            return; // an empty filter would select all tasks
        }
        client.control().listServiceStatuses(ListServiceStatusesRequest.newBuilder().addAllServices(ids).build())
                .getStatusesList().forEach(status -> desired.put(status.getServiceId(), status.getDesiredTasks()));
        for (TaskWithCondition listed : client
                .tasksWithConditions(Filters.newBuilder().addAllServiceIds(ids).build())) {
            if (listed.condition().isUp() && listed.condition().getsTraffic()) {
                ready.merge(listed.task().getServiceId(), 1, Integer::sum);
            }
        }
    }

    /** The ready tasks behind the route, and the replicas of its service. */
    String text(ServiceRoute route) {
        String id = route.service().getId();
        int count = RouteTable.leadsToTasks(route) ? RouteTable.previewTasks(client, route).size()
                : ready.getOrDefault(id, 0);
        return count + "/" + desired.getOrDefault(id, 0L);
    }
}
