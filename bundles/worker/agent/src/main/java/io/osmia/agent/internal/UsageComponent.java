package io.osmia.agent.internal;

import io.osmia.agent.SessionCall;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.session.Agent;
import io.osmia.agent.internal.usage.ProxyMeter;
import io.osmia.agent.internal.usage.UsageMeter;
import io.osmia.agent.internal.usage.UsageStream;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskHandle;
import io.osmia.api.executor.TaskStatistics;
import io.osmia.roles.NodeUsage;
import io.osmia.wire.osmia.TaskUsage;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Measures the tasks of this node for the leader and for the node's metrics. */
@Component(immediate = true, service = {NodeUsage.class, UsageComponent.class})
public final class UsageComponent implements NodeUsage {

    private final Agent agent;
    private final ExecutorRegistry executors;
    private final UsageMeter meter;
    private final SessionCall reports;

    @Activate
    public UsageComponent(@Reference AgentComponent agent, @Reference ExecutorRegistry executors) {
        this.agent = agent.agent();
        this.executors = executors;
        meter = new UsageMeter(this::usage, this.agent.worker()::knows);
        reports = new SessionCall(
                manager -> UsageStream.begin(manager, meter, new ProxyMeter(this.agent.worker()::port)));
        this.agent.addLinkListener(reports);
    }

    private TaskStatistics.Usage usage(String taskId) throws ExecutorException, InterruptedException {
        TaskHandle handle = agent.worker().handle(taskId)
                .orElseThrow(() -> ExecutorException.permanent("the task does not run on its node"));
        ExecutorRegistry.Offer offer = executors.forHandle(handle).orElseThrow(
                () -> ExecutorException
                        .temporary("executor " + handle.executorKind() + " is not installed at the moment"));
        if (offer.executor() instanceof TaskStatistics statistics) {
            return statistics.usage(handle);
        }
        throw ExecutorException.permanent("executor " + handle.executorKind() + " does not report statistics");
    }

    @Override
    public Map<Task, TaskUsage> counters() throws InterruptedException {
        Map<String, Task> running = running();
        return meter.counters(List.copyOf(running.keySet())).stream()
                .collect(Collectors.toMap(usage -> running.get(usage.getTaskId()), usage -> usage));
    }

    /** The readings of the running tasks whose executor has answered, by their ids. */
    public Map<String, UsageMeter.Sample> samples() throws InterruptedException {
        return meter.read(List.copyOf(running().keySet())).stream()
                .filter(sample -> sample.usage().getProblem().isEmpty())
                .collect(Collectors.toMap(sample -> sample.usage().getTaskId(), sample -> sample));
    }

    private Map<String, Task> running() {
        Map<String, TaskStatus> statuses = agent.worker().statuses();
        return agent.worker().tasks().stream()
                .filter(task -> statuses.getOrDefault(task.getId(), task.getStatus()).getState() == TaskState.RUNNING)
                .collect(Collectors.toMap(Task::getId, task -> task));
    }

    @Deactivate
    void stop() {
        agent.removeLinkListener(reports);
        reports.close();
    }
}
