package io.osmia.client;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import io.osmia.settings.convergence.ConvergenceRules;
import io.osmia.transport.liveness.DeadConnection;
import io.osmia.wire.osmia.ConvergenceGrpc;
import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.osmia.WatchConvergenceRequest;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The convergence of one service as it changes. It reads the manager's stream; a SwarmKit manager has none, so there it
 * polls the tasks and applies the same rules. For one thread.
 */
public final class ConvergenceWatch implements AutoCloseable {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final OsmiaClient client;
    private final String serviceId;

    /** Null when the watch polls. */
    private @Nullable BlockingClientCall<?, ServiceConvergence> stream;

    private ServiceConvergence state = ServiceConvergence.getDefaultInstance();

    ConvergenceWatch(OsmiaClient client, String serviceId) {
        this.client = client;
        this.serviceId = serviceId;
        try {
            open();
        } catch (StatusRuntimeException e) {
            close();
            if (e.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
                throw e;
            }
            stream = null;
            poll();
        }
    }

    /** The last state that was received. */
    public ServiceConvergence state() {
        return state;
    }

    /**
     * Waits for a change, and returns the state, which may be unchanged.
     *
     * @throws StatusRuntimeException NOT_FOUND when the service has been removed, UNAVAILABLE when the manager has gone
     */
    public ServiceConvergence next(Duration timeout) {
        if (stream == null) {
            client.sleep(timeout.compareTo(POLL_INTERVAL) < 0 ? timeout : POLL_INTERVAL);
            poll();
        } else {
            read(stream, timeout);
        }
        return state;
    }

    /** Makes the manager evaluate the service now. A silent stream alone does not show that the manager still answers. */
    ServiceConvergence refresh() {
        if (stream != null) {
            close();
            open();
        }
        return state;
    }

    private void open() {
        stream = ConvergenceGrpc.newBlockingV2Stub(client.channel())
                .watchConvergence(WatchConvergenceRequest.newBuilder().setServiceId(serviceId).build());
        if (!read(stream, OsmiaClient.CALL_TIMEOUT)) {
            throw Status.DEADLINE_EXCEEDED.withDescription("the manager does not answer").asRuntimeException();
        }
    }

    /** Returns false if no message arrived in time. */
    private boolean read(BlockingClientCall<?, ServiceConvergence> from, Duration timeout) {
        try {
            ServiceConvergence message = from.read(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
            if (message == null) {
                throw Status.UNAVAILABLE.withDescription("the manager has ended the stream; try again")
                        .asRuntimeException();
            }
            state = message;
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (StatusException e) {
            if (DeadConnection.caused(e.getStatus())) {
                open();
                return true;
            }
            throw e.getStatus().asRuntimeException(e.getTrailers());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Status.CANCELLED.withDescription("the wait was interrupted").withCause(e).asRuntimeException();
        }
    }

    /** Only a manager can evaluate constraints, so here a constrained global service needs the nodes that have its tasks. */
    private void poll() {
        Service service =
                client.control().getService(GetServiceRequest.newBuilder().setServiceId(serviceId).build())
                        .getService();
        List<Task> tasks = tasks(false);
        Set<String> upToDate = ConvergenceRules.isJob(service)
                ? Set.of()
                : tasks(true).stream().map(Task::getId).collect(Collectors.toSet());
        state = ConvergenceRules.evaluate(
                service,
                tasks,
                task -> upToDate.contains(task.getId()),
                ConvergenceRules.needsNodes(service) ? client.nodes().list() : List.of(),
                node -> false);
    }

    private List<Task> tasks(boolean upToDate) {
        return client.control().listTasks(ListTasksRequest.newBuilder()
                .setFilters(ListTasksRequest.Filters.newBuilder().addServiceIds(serviceId).setUpToDate(upToDate))
                .build()).getTasksList();
    }

    @Override
    public void close() {
        if (stream != null) {
            stream.cancel("the watch was closed", null);
        }
    }
}
