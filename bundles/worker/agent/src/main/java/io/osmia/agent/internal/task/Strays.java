package io.osmia.agent.internal.task;

import io.osmia.agent.internal.hosting.ExecutorCall;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.hosting.InstalledExecutor;
import io.osmia.agent.internal.journal.TaskJournal;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskHandle;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Searches the executors for workloads of this node that belong to no task. A list may name a workload that is removed
 * before the list arrives, so a search leaves out each task that was known at any time during it. Thread-safe.
 */
final class Strays {

    private static final Logger LOG = LoggerFactory.getLogger(Strays.class);

    /** Time limit for an executor to list its workloads. */
    private static final Duration LIST = Duration.ofSeconds(10);

    private final RunnerContext context;
    private final Set<String> tasks;
    private final Consumer<TaskHandle> found;
    /** The ids of the tasks that each running search leaves out. */
    private final Map<Thread, Set<String>> spared = new ConcurrentHashMap<>();

    /** @param tasks a live view of the ids of the node's tasks */
    Strays(RunnerContext context, Set<String> tasks, Consumer<TaskHandle> found) {
        this.context = context;
        this.tasks = tasks;
        this.found = found;
    }

    /** Call it after adding a task, and before starting it. */
    void added(String taskId) {
        spared.values().forEach(known -> known.add(taskId));
    }

    /** Starts a search on a thread of its own. */
    void search() {
        Thread.ofVirtual().name("agent-strays").start(() -> context.executors().offers().forEach(this::search));
    }

    private void search(ExecutorRegistry.Offer offer) {
        Set<String> known = ConcurrentHashMap.newKeySet();
        spared.put(Thread.currentThread(), known);
        known.addAll(tasks);
        try {
            for (TaskHandle handle : list(offer.installed(), LIST)) {
                if (!TaskJournal.holds(handle.taskId())) {
                    LOG.error(
                            "executor {} lists a container or process with the invalid task id '{}'; this node"
                                    + " ignores it",
                            offer.installed(), handle.taskId());
                } else if (!known.contains(handle.taskId())) {
                    found.accept(handle);
                }
            }
        } catch (ExecutorException e) {
            if (offer.description().available()) {
                LOG.warn("executor {} cannot list its workloads: {}", offer.installed(), ExecutorCall.text(e));
            } else {
                // Most machines have one engine, or none.
                LOG.debug("executor {} is not available: {}", offer.installed(), ExecutorCall.text(e));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            spared.remove(Thread.currentThread());
        }
    }

    List<TaskHandle> list(InstalledExecutor executor, Duration bound) throws ExecutorException, InterruptedException {
        List<TaskHandle> listed = executor.ask("list", bound, () -> executor.executor().list(context.nodeId()));
        if (listed == null) {
            throw new ExecutorException("it listed null", false);
        }
        return listed;
    }
}
