package io.osmia.docker.api;

import com.google.common.collect.Lists;
import io.osmia.client.OsmiaClient;
import io.osmia.client.TaskWithCondition;
import io.osmia.docker.api.json.DockerJson;
import io.osmia.docker.api.routing.Filters;
import io.osmia.docker.api.routing.Request;
import io.osmia.docker.api.routing.Response;
import io.osmia.docker.api.routing.Routes;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

final class TaskRoutes {

    /** The first characters of ids (rule 1.1.1), in the order of lists. */
    private static final List<String> DIGITS = List.of("0123456789abcdefghijklmnopqrstuvwxyz".split(""));
    /** The number of tasks that one call should return at most. */
    private static final int PART = 2_000;

    private TaskRoutes() {}

    static void addTo(Routes routes) {
        routes.add("GET /tasks", TaskRoutes::list)
                .add("GET /tasks/{}",
                        request -> request.response().object(DockerView.of(request.object(OsmiaClient::tasks))));
    }

    private static void list(Request request) throws IOException {
        Filters filters =
                request.filters("id", "name", "label", "service", "node", "desired-state", "runtime", "_up-to-date");
        ListTasksRequest.Filters.Builder wanted = ListTasksRequest.Filters.newBuilder()
                .addAllIdPrefixes(filters.get("id"))
                .addAllNamePrefixes(filters.get("name"))
                .putAllLabels(filters.labels("label"))
                .addAllDesiredStatesValue(filters.numbers("desired-state", TaskState.getDescriptor()))
                .addAllRuntimes(filters.get("runtime"))
                .setUpToDate(!filters.get("_up-to-date").isEmpty());
        for (String service : filters.get("service")) {
            wanted.addServiceIds(request.find(OsmiaClient::services, service).getId());
        }
        for (String node : filters.get("node")) {
            wanted.addNodeIds(request.find(OsmiaClient::nodes, node).getId());
        }
        // With these filters the manager reads an index, which asking by ids would replace by a scan of all tasks.
        boolean indexed = Stream.of("id", "name", "service", "node").anyMatch(key -> !filters.get(key).isEmpty());
        request.response().stream(list -> {
            Listing listing = new Listing(request.client(), wanted.build(), list);
            if (indexed) {
                listing.add(List.of());
            } else {
                listing.addInParts("");
            }
        });
    }

    private record Listing(OsmiaClient client, ListTasksRequest.Filters filters, Response.Sink list) {

        /**
         * Lists the tasks whose ids have this prefix in parts of about {@link #PART}, so that the memory of a request does not
         * grow with the cluster. Ids are random, so the size of the first part predicts that of the others.
         */
        void addInParts(String prefix) throws IOException {
            List<String> prefixes = DIGITS.stream().map(digit -> prefix + digit).toList();
            int each = add(prefixes.subList(0, 1));
            for (List<String> part : Lists.partition(
                    prefixes.subList(1, prefixes.size()), Math.max(1, PART / Math.max(1, each)))) {
                if (each > 2 * PART) {
                    addInParts(part.getFirst());
                } else {
                    add(part);
                }
            }
        }

        /** Returns the number of tasks. */
        int add(List<String> idPrefixes) throws IOException {
            List<TaskWithCondition> tasks =
                    client.tasksWithConditions(filters.toBuilder().addAllIdPrefixes(idPrefixes).build());
            TaskTraffic traffic = TaskTraffic.of(tasks);
            for (TaskWithCondition listed : tasks) {
                if (!listed.task().getSpec().hasAttachment() || filters.getRuntimesCount() > 0) {
                    list.add(out -> DockerJson.write(out, DockerView.of(traffic.shown(listed))));
                }
            }
            return tasks.size();
        }
    }
}
