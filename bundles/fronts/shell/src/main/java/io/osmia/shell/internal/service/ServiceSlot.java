package io.osmia.shell.internal.service;

import io.osmia.model.Rejections;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.service.progress.WaitOptions;
import io.osmia.wire.osmia.SlotRequest;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Service;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One slot of a service, as a command names it: {@code db.2}. */
record ServiceSlot(NodeConnection session, Service service, long number) {

    private static final Pattern NAME = Pattern.compile("(.+)\\.([0-9]{1,18})");
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** The name of a service has no dot. */
    static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    static ServiceSlot find(NodeConnection session, String name) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) {
            throw Failure
                    .usage("'" + name
                            + "' does not name a replica; write SERVICE.NUMBER, such as db.2. To stop or start all replicas, use 'osmia service scale SERVICE=N'");
        }
        return new ServiceSlot(session, session.client().services().get(parts.group(1)),
                Long.parseLong(parts.group(2)));
    }

    SlotRequest request(boolean allowUnavailable) {
        return SlotRequest.newBuilder().setServiceId(service.getId()).setSlot(number)
                .setAllowUnavailable(allowUnavailable).build();
    }

    /** With {@code --wait}, waits until the evicted tasks have ended. Until then the service would count as converged. */
    void awaitEnd(SlotVolumes answer, WaitOptions wait) {
        long pollsLeft = wait.timeout().orElse(TIMEOUT).dividedBy(POLL);
        while (wait.isAsked() && hasAnyOf(answer.getEvictedTaskIdsList())) {
            if (pollsLeft-- <= 0) {
                throw Failure.timedOut("the task of " + name() + " has not ended yet; see 'osmia service ps --all "
                        + service.getSpec().getAnnotations().getName() + "'");
            }
            session.surroundings().pause().accept(POLL);
        }
    }

    private boolean hasAnyOf(List<String> taskIds) {
        ListTasksRequest request = ListTasksRequest.newBuilder()
                .setFilters(ListTasksRequest.Filters.newBuilder().addServiceIds(service.getId())).build();
        return session.client().retry(() -> session.control().listTasks(request)).getTasksList().stream()
                .anyMatch(task -> taskIds.contains(task.getId()) && Rejections.isOnNode(task));
    }

    String name() {
        return service.getSpec().getAnnotations().getName() + "." + number;
    }
}
