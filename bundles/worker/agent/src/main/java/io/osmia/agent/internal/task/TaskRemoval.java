package io.osmia.agent.internal.task;

import io.osmia.agent.internal.hosting.ExecutorCall;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.task.RunnerRequests.Request;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskHandle;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes the workload of a task and every trace of the task. */
final class TaskRemoval {

    private static final Logger LOG = LoggerFactory.getLogger(TaskRemoval.class);

    private final TaskRecord known;
    private final RunnerContext context;
    private final RunnerRequests requests;
    private final ExecutorLease lease;
    private final ExecutorBinder binder;

    /**
     * @param known the task's record
     */
    TaskRemoval(TaskRecord known, RunnerContext context, RunnerRequests requests, ExecutorLease lease,
            ExecutorBinder binder) {
        this.known = known;
        this.context = context;
        this.requests = requests;
        this.lease = lease;
        this.binder = binder;
    }

    /** Removes the task, or waits until the next attempt. */
    void remove(Request request) throws IOException, CancelledException, InterruptedException {
        known.unassigned();
        Optional<TaskHandle> handle = known.handle();
        if (handle.isEmpty() || removeWorkload(request, handle.get())) {
            context.host().networks().end(known.task());
            context.host().volumes().release(known.id());
            context.host().sockets().release(known.task());
            known.delete();
        }
    }

    /** Removes a workload that has not started, so that it is prepared again. Returns false if that needs another attempt. */
    boolean discardPrepared(Request request) throws CancelledException, InterruptedException {
        Optional<TaskHandle> handle = known.handle();
        return handle.isEmpty() || removeWorkload(request, handle.get());
    }

    private boolean removeWorkload(Request request, TaskHandle handle) throws CancelledException, InterruptedException {
        Optional<ExecutorRegistry.Offer> offer =
                context.executors().forHandle(handle).or(() -> context.executors().ofKind(handle.executorKind()));
        if (offer.isEmpty()) {
            binder.awaitExecutor(
                    request, "no executor is installed on this node to remove its workload, waiting for one");
            return false;
        }
        if (lease.installed().isEmpty() && !binder.begin(offer.get())) {
            return false;
        }
        boolean abandoned = false;
        try {
            if (lease.controller().isEmpty()) {
                requests.call(request.version(), true, "handle", lease, () -> controller(offer.get(), handle))
                        .ifPresent(lease::take);
            }
            Optional<TaskController> controller = lease.controller();
            if (controller.isPresent()) {
                requests.call(request.version(), true, "remove", lease, () -> {
                    if (request.remove()) {
                        context.host().leftovers().removing(request.task(), handle);
                    }
                    controller.get().remove();
                    return true;
                });
            }
            return true;
        } catch (ExecutorException e) {
            TaskStop.reportLeftover(known, context, "remove");
            known.trouble("its workload cannot be removed, trying again: " + ExecutorCall.text(e));
            requests.awaitChange(request.version(), context.retry());
            return false;
        } catch (AbandonedException e) {
            abandoned = true;
            throw e;
        } finally {
            if (!abandoned) {
                lease.release();
            }
        }
    }

    /**
     * The controller of the workload; empty when there is no workload. If the executor does not support the version of
     * the handle, its own list of workloads is searched for the task.
     */
    private Optional<TaskController> controller(ExecutorRegistry.Offer offer, TaskHandle handle)
            throws ExecutorException, InterruptedException {
        if (offer.description().handleVersions().contains(handle.version())) {
            return Optional.of(offer.executor().controller(task(), handle));
        }
        for (TaskHandle listed : offer.executor().list(context.nodeId())) {
            if (listed.taskId().equals(handle.taskId())) {
                return Optional.of(offer.executor().controller(task(), listed));
            }
        }
        LOG.warn("task {}: executor {} does not know its handle of version {} and lists no workload of it, nothing is"
                + " removed", handle.taskId(), offer.installed(), handle.version());
        return Optional.empty();
    }

    /** The task as it was started, as far as it is known. */
    private ExecutorTask task() throws ExecutorException {
        Task task = known.task();
        return task.hasSpec()
                ? context.map(task)
                : TaskMapping.bare(known.id(), context.nodeId());
    }
}
