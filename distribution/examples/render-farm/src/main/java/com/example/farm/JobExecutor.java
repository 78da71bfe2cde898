package com.example.farm;

import io.osmia.api.executor.Executor;
import io.osmia.api.executor.ExecutorDescription;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Recovery;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskHandle;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs tasks as threads of this program; the command of a task names its job. Unlike containers these workloads end with their
 * node, so after a restart they are gone, and the cluster replaces them.
 */
final class JobExecutor implements Executor {

    static final String IMAGE = "docker.io/example/java";

    private static final String KIND = "java";

    private final Map<String, Job> jobs;
    private final Map<String, JobController> tasks = new ConcurrentHashMap<>();

    JobExecutor(Map<String, Job> jobs) {
        this.jobs = Map.copyOf(jobs);
    }

    @Override
    public ExecutorDescription describe() {
        return new ExecutorDescription(KIND, "1.0.0", true, "", Set.of(IMAGE), Set.of(),
                Set.of("command", "stop_grace_period"), Set.of(1), Map.of(), "", List.of());
    }

    @Override
    public TaskHandle handle(ExecutorTask task, String specDigest) throws ExecutorException {
        job(task);
        return new TaskHandle(task.id(), specDigest, KIND, 1, new byte[0]);
    }

    private Job job(ExecutorTask task) throws ExecutorException {
        String name = String.join(" ", task.workload().command());
        if (!jobs.containsKey(name)) {
            throw ExecutorException.permanent("there is no job '" + name + "'; the command is one of " + jobs.keySet());
        }
        return jobs.get(name);
    }

    @Override
    public TaskController controller(ExecutorTask task, TaskHandle handle) throws ExecutorException {
        Job job = job(task);
        return tasks.computeIfAbsent(
                task.id(), id -> new JobController(handle, job, (int) task.slot(), () -> tasks.remove(id)));
    }

    @Override
    public Recovery recover(TaskHandle handle) {
        JobController task = tasks.get(handle.taskId());
        return task == null ? new Recovery.Gone() : task.recovery();
    }

    @Override
    public List<TaskHandle> list(String nodeId) {
        return tasks.values().stream().map(JobController::handle).toList();
    }

    @Override
    public void detach() {
        tasks.values().forEach(JobController::interrupt);
    }
}
