package io.osmia.agent.internal.task;

import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.hosting.TaskHost;
import io.osmia.agent.internal.journal.TaskJournal;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.TaskFile;
import io.osmia.roles.Clock;
import io.osmia.templates.ContainerTemplates;
import io.osmia.templates.TaskData;
import io.osmia.templates.TemplateException;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The dependencies that all runners of a node share.
 *
 * @param payloads the secrets and configs of the tasks
 * @param retry time between attempts (rule 6.14.4)
 * @param permits limit how many runners start or stop their task at a time
 * @param crash told of each {@link CrashPoint} that a task reaches
 * @param predecessor the id of a task that has to stop before the given one may start
 * @param mayStart whether this node may start workloads
 * @param wanted whether this node has the task with this id, and has not been told to stop it
 * @param ended called on a runner's thread just before it ends
 */
record RunnerContext(
        TaskData.Node node,
        TaskJournal journal,
        TaskHost host,
        PayloadCache payloads,
        Reports reports,
        Clock clock,
        Duration retry,
        RunnerPermit.Queues permits,
        CrashPoint.Watcher crash,
        Function<Task, Optional<String>> predecessor,
        BooleanSupplier mayStart,
        Predicate<String> wanted,
        Consumer<TaskRunner> ended) {

    ExecutorRegistry executors() {
        return host.executors();
    }

    String nodeId() {
        return node.id();
    }

    /** The task as executors see it, for a workload that does not start any more. */
    ExecutorTask map(Task task) throws ExecutorException {
        return map(task, container(task, false));
    }

    /**
     * The task as executors see it, for a caller that already has the expanded spec.
     *
     * @param container from {@link #container}
     */
    ExecutorTask map(Task task, ContainerSpec container) throws ExecutorException {
        ExecutorTask mapped =
                TaskMapping.task(task, VariableSecrets.labelled(TaskMapping.container(task), container), nodeId());
        List<TaskFile> files =
                payloads.files(TaskData.of(task, node), TaskMapping.container(task), container);
        ExecutorTask supplied = host.volumes().with(task, mapped.withFiles(files));
        return host.networks().with(task, host.sockets().with(task, supplied));
    }

    /**
     * The container spec of the task with its templates expanded (rule 9.6.3).
     *
     * @param starts whether the workload may still be started; only then it has the variables with secrets
     */
    ContainerSpec container(Task task, boolean starts) throws ExecutorException {
        ContainerSpec template =
                starts ? TaskMapping.container(task) : VariableSecrets.withoutVariables(TaskMapping.container(task));
        try {
            return ContainerTemplates.expand(template, TaskData.of(task, node),
                    VariableSecrets.values(template, task.getId(), payloads));
        } catch (TemplateException e) {
            throw new ExecutorException(e.getMessage(), false, e);
        }
    }
}
