package io.osmia.agent.internal.task;

import io.osmia.agent.internal.hosting.ExecutorCall;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.hosting.InstalledExecutor;
import io.osmia.api.executor.ExecutorDescription;
import io.osmia.api.executor.ExecutorException;
import io.osmia.model.ExecutorNeed;
import io.osmia.model.PluginImpacts;
import io.osmia.model.TaskFacts;
import io.osmia.pluginhost.PluginCode;
import io.osmia.roles.PluginTrials;
import io.osmia.roles.loops.RunningTime;
import io.osmia.wire.osmia.PluginImpact;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the running tasks of this node that a changed executor would not start again. It asks as before a start, and starts nothing. */
final class ExecutorTrial implements PluginTrials.Trial {
    /** Time for a new executor to learn what its engine can do. */
    private static final Duration SETTLING = Duration.ofSeconds(3);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final RunnerContext context;

    /** The tasks that the former executor would start, in groups with equal specs. */
    private final List<List<Task>> startable = new ArrayList<>();

    private ExecutorTrial(RunnerContext context) {
        this.context = context;
    }

    static Optional<PluginTrials.Trial> begin(Worker worker, long former) {
        ExecutorTrial trial = new ExecutorTrial(worker.context());
        try {
            for (InstalledExecutor executor : worker.context().executors().of(Set.of(former))) {
                Map<TaskSpec, List<Task>> bySpec =
                        worker.held(executor.describe().map(ExecutorDescription::kind).orElse("")).stream()
                                .filter(held -> held.runs() && TaskFacts.isWanted(held.task())
                                        && !held.task().getServiceId().isEmpty())
                                .map(Worker.Held::task).collect(Collectors.groupingBy(Task::getSpec));
                Map<Task, String> refused = trial.refusals(executor, bySpec.values());
                bySpec.values().stream().filter(equal -> !refused.containsKey(equal.getFirst()))
                        .forEach(trial.startable::add);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return trial.startable.isEmpty() ? Optional.empty() : Optional.of(trial);
    }

    @Override
    public List<PluginImpact> impacts(long candidate) {
        Map<Task, String> refused = settledRefusals(candidate);
        List<PluginImpact> impacts = new ArrayList<>();
        for (List<Task> equal : startable) {
            if (refused.get(equal.getFirst()) instanceof String why) {
                equal.forEach(task -> impacts.add(PluginImpacts.of(task, PluginImpact.Effect.NO_RESTART,
                        "on node " + context.node().hostname() + ", " + why)));
            }
        }
        return impacts;
    }

    private Map<Task, String> settledRefusals(long candidate) {
        long deadline = RunningTime.nanos() + SETTLING.toNanos();
        try {
            while (true) {
                Optional<InstalledExecutor> executor = context.executors().awaitArrival(candidate, Duration.ZERO);
                if (executor.isEmpty()) {
                    return all(startable, "its executor is gone");
                }
                Map<Task, String> refused = refusals(executor.get(), startable);
                if (refused.isEmpty() || RunningTime.nanos() - deadline > 0) {
                    return refused;
                }
                Thread.sleep(PAUSE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return all(startable, "the trial was interrupted");
        }
    }

    /** The reasons, by the first task of each refused group. */
    private Map<Task, String> refusals(InstalledExecutor executor, Collection<List<Task>> groups)
            throws InterruptedException {
        // With a cached description of the former executor, the candidate would be blamed for an engine that has just stopped.
        ExecutorDescription description = executor.describeNow().orElse(null);
        if (description == null || !description.available()) {
            return all(groups, description == null ? "its executor failed to start: describe() failed or timed out"
                    : description.message());
        }
        ExecutorRegistry.Offer offer = new ExecutorRegistry.Offer(executor, description);
        try {
            return Objects.requireNonNull(executor.ask("handle", InstalledExecutor.PROMPT, () -> {
                Map<Task, String> refused = new HashMap<>();
                groups.forEach(
                        equal -> refusal(offer, equal.getFirst()).ifPresent(why -> refused.put(equal.getFirst(), why)));
                return refused;
            }));
        } catch (ExecutorException e) {
            return all(groups, ExecutorCall.text(e));
        }
    }

    private Optional<String> refusal(ExecutorRegistry.Offer offer, Task task) {
        ExecutorNeed need = ExecutorNeed.of(task.getSpec());
        if (need.choose(List.of(context.host().choice().claims(offer.description()))).isEmpty()) {
            return Optional.of("its executor no longer runs " + need.name());
        }
        SecretMask mask = new SecretMask(context.payloads());
        return PluginCode.call(() -> {
            HandleAndController.of(context, task, offer, null, true, false).controller().close();
            return Optional.empty();
        }, thrown -> {
            if (thrown instanceof ExecutorException e) {
                return e.temporary() ? Optional.empty() : Optional.of(mask.hide(task, ExecutorCall.text(e)));
            }
            return Optional.of("its executor throws " + mask.hide(task, thrown.toString()));
        });
    }

    private static Map<Task, String> all(Collection<List<Task>> groups, String why) {
        return groups.stream().collect(Collectors.toMap(List::getFirst, _ -> why));
    }
}
