package io.osmia.client;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.settings.convergence.ConvergenceRules;
import io.osmia.wire.osmia.LogLine;
import io.osmia.wire.osmia.ReadLogsRequest;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A service, with the calls about its tasks. Thread-safe. */
public final class ServiceHandle {

    /** A program that fails at once is RUNNING for a moment, too. */
    private static final Duration STABLE_FOR = Duration.ofSeconds(1);

    private final OsmiaClient client;
    private final Service service;

    ServiceHandle(OsmiaClient client, Service service) {
        this.client = client;
        this.service = service;
    }

    /** {@return the service as it was when this handle was made} */
    public Service service() {
        return service;
    }

    /**
     * Waits until the desired tasks have run with the newest spec for one second, or until a job has completed.
     *
     * @return this handle
     * @throws NotConvergedException if the time is over, the update has paused or was rolled back, or the tasks have ended
     */
    public ServiceHandle awaitConverged(Duration timeout) {
        return awaitConverged(timeout, ConvergenceRules.isJob(service) ? Duration.ZERO : STABLE_FOR);
    }

    /**
     * Like {@link #awaitConverged(Duration)}, with another period for which the same tasks have to run.
     */
    public ServiceHandle awaitConverged(Duration timeout, Duration stableFor) {
        Instant start = client.now();
        Retries retries = new Retries(client.retryTime().isZero() ? client : client.retryingFor(timeout));
        while (true) {
            try {
                // After this read, the state of the manager includes the caller's last update.
                Service latest = client.linearizable().retryingFor(Duration.ZERO).services().get(service.getId());
                ConvergenceWait.Result result = client.waitFor(latest)
                        .stableFor(stableFor)
                        .timeout(timeout.minus(Duration.between(start, client.now())))
                        .await();
                if (result.outcome() != ConvergenceWait.Outcome.CONVERGED) {
                    throw new NotConvergedException(result);
                }
                return this;
            } catch (StatusRuntimeException e) {
                if (Duration.between(start, client.now()).compareTo(timeout) >= 0) {
                    throw e;
                }
                retries.pauseAfter(e);
            }
        }
    }

    /** {@return the tasks of the service, including the ended ones that the cluster still keeps} */
    public List<Task> tasks() {
        ListTasksRequest request = ListTasksRequest.newBuilder()
                .setFilters(ListTasksRequest.Filters.newBuilder().addServiceIds(service.getId()))
                .build();
        return client.retry(() -> client.control().listTasks(request).getTasksList());
    }

    /**
     * The lines that the tasks have written so far. Close the stream unless it is read to its end. If some output is missing,
     * for example because a node is down, the stream throws DATA_LOSS after the lines that could be read.
     */
    public Stream<LogLine> logs() {
        return BackgroundStream.of(lines -> {
            Set<LogGap> gaps = new LinkedHashSet<>();
            read(false, lines, gaps::add);
            if (!gaps.isEmpty()) {
                throw Status.DATA_LOSS.withDescription("some output of service "
                        + service.getSpec().getAnnotations().getName() + " is missing: "
                        + gaps.stream().map(ServiceHandle::text).collect(Collectors.joining("; ")))
                        .asRuntimeException();
            }
        });
    }

    /**
     * The lines that the tasks have written so far, and then each new line. The stream goes on over restarts of tasks and changes
     * of the leader. It ends when no task is left, or when any thread closes it.
     *
     * @param gaps learns that some output is missing; called on a background thread
     */
    public Stream<LogLine> followLogs(Consumer<LogGap> gaps) {
        return BackgroundStream.of(lines -> read(true, lines, gaps));
    }

    private static String text(LogGap gap) {
        return switch (gap) {
            case LogGap.Reported(String reason) -> reason;
            case LogGap.NodeDown(String node) -> "node " + node + " is not available";
            case LogGap.NoTimestamps _ -> "the executor records no timestamps";
            case LogGap.Reconnected _ -> "lines were printed while the leader changed or the connection was replaced";
            case LogGap.OnOtherNodes other -> other.tasks().size() + " tasks ran on other nodes";
        };
    }

    private void read(boolean follow, Consumer<LogLine> lines, Consumer<LogGap> gaps) {
        ReadLogsRequest request = ReadLogsRequest.newBuilder().addServiceIds(service.getId()).setFollow(follow).build();
        client.readLogs(request, Instant.EPOCH, new LogListener() {
            @Override
            public boolean line(LogLine line) {
                lines.accept(line);
                return true;
            }

            @Override
            public void gap(LogGap gap) {
                gaps.accept(gap);
            }
        });
    }
}
