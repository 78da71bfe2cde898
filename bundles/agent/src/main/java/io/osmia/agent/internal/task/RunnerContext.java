package io.osmia.agent.internal.task;

import io.osmia.agent.internal.hosting.Executors;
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
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What all runners of a node share.
 *
 * @param payloads what the files of tasks contain
 * @param retry time between attempts (rule 6.14.4)
 * @param turns of which a runner needs one to begin or to end its task
 * @param crash told of each {@link CrashPoint} that a task reaches
 * @param predecessor the id of a task that has to stop before the given one may start
 * @param ended called on a runner's thread as its last act
 */
record RunnerContext(
        TaskData.Node node,
        TaskJournal journal,
        Executors executors,
        Payloads payloads,
        Reports reports,
        Clock clock,
        Duration retry,
        Turn.Queues turns,
        CrashPoint.Watcher crash,
        Function<Task, Optional<String>> predecessor,
        Consumer<TaskRunner> ended) {

    String nodeId() {
        return node.id();
    }

    /** The task as executors see it. */
    ExecutorTask map(Task task) throws ExecutorException {
        return map(task, container(task));
    }

    /**
     * The same for a caller that has looked into the spec.
     *
     * @param container from {@link #container}
     */
    ExecutorTask map(Task task, ContainerSpec container) throws ExecutorException {
        ExecutorTask mapped = TaskMapping.task(task, container, nodeId());
        List<TaskFile> files =
                payloads.files(TaskData.of(task, node), TaskMapping.container(task), container);
        ExecutorTask supplied = executors.volumes().with(task, mapped.withFiles(files));
        return executors.networks().with(task, supplied);
    }

    /** The container spec of the task with its templates expanded (rule 9.6.3). */
    ContainerSpec container(Task task) throws ExecutorException {
        try {
            return ContainerTemplates.expand(TaskMapping.container(task), TaskData.of(task, node));
        } catch (TemplateException e) {
            throw new ExecutorException(e.getMessage(), false, e);
        }
    }
}
