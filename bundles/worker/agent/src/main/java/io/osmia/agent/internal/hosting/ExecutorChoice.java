package io.osmia.agent.internal.hosting;

import io.osmia.api.executor.ExecutorDescription;
import io.osmia.api.executor.TaskHandle;
import io.osmia.model.ExecutorClaims;
import io.osmia.model.ExecutorNeed;
import io.osmia.model.ImageReference;
import io.osmia.roles.loops.RunningTime;
import io.osmia.wire.swarmkit.Task;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Chooses the installed executor that runs a new task, and says why none does. Thread-safe. */
public final class ExecutorChoice {

    private final ExecutorRegistry executors;
    private final NodeNetworks networks;
    private final EngineChoice engines = new EngineChoice(RunningTime::nanos);
    // Kinds of executors that have been available since this node started. Tasks wait for an executor of these kinds
    // when it is away; they do not wait for one that was never available.
    private final Set<String> proven = ConcurrentHashMap.newKeySet();

    ExecutorChoice(ExecutorRegistry executors, NodeNetworks networks) {
        this.executors = executors;
        this.networks = networks;
    }

    /** Records that an executor of this kind has workloads here, although it may not have been available since the node's start. */
    public void expect(String kind) {
        proven.add(kind);
    }

    /** Restricts containers to executors of that kind; empty for any kind. */
    public void containersBy(String kind) {
        engines.select(kind);
    }

    /**
     * The executor for a new task: the executor that claims its image or generic kind; otherwise, for a container, this
     * node's container executor. When several qualify, the first by kind is taken, so that the choice is stable: while
     * that executor is being exchanged, or its engine is away, the task waits for it.
     */
    public Optional<ExecutorRegistry.Offer> forTask(Task task) {
        return choice(task).flatMap(chosen -> executors
                .first(description -> description.available() && description.kind().equals(chosen.kind())));
    }

    /** Why no executor accepts the new task now. */
    public String lack(Task task) {
        Optional<ExecutorDescription> choice = choice(task);
        return choice.filter(chosen -> !chosen.available())
                .map(chosen -> "executor " + chosen.kind() + " is unavailable, waiting for it: "
                        + chosen.message())
                .orElseGet(() -> lack(choice.map(ExecutorDescription::kind).orElse("")));
    }

    /** Why no executor finds the workload of the handle now. */
    public String lack(TaskHandle handle) {
        return lack(handle.executorKind());
    }

    private String lack(String kind) {
        return executors.trouble(kind).orElse("no executor for it is installed on this node, waiting for one");
    }

    /** The executor that is responsible for the task, whether or not it is available now. */
    private Optional<ExecutorDescription> choice(Task task) {
        List<ExecutorDescription> candidates = candidates();
        return ExecutorNeed.of(task.getSpec())
                .choose(candidates.stream().map(this::claims).toList())
                .flatMap(chosen -> candidates.stream()
                        .filter(candidate -> candidate.kind().equals(chosen.kind()))
                        .findFirst());
    }

    /** What each kind of executor claims to run, one entry per kind; input of {@link ExecutorNeed}. */
    public List<ExecutorClaims> claims() {
        Map<String, ExecutorClaims> claims = new TreeMap<>();
        candidates().forEach(candidate -> claims.putIfAbsent(candidate.kind(), claims(candidate)));
        return List.copyOf(claims.values());
    }

    public ExecutorClaims claims(ExecutorDescription executor) {
        Set<String> images = executor.images().stream()
                .map(image -> ImageReference.parse(image).map(ImageReference::repository).orElse(image))
                .collect(Collectors.toCollection(HashSet::new));
        if (!engines.allows(executor, proven)) {
            images.remove(ExecutorClaims.ANY_IMAGE);
        }
        return new ExecutorClaims(executor.kind(), executor.available(), images, executor.genericKinds(),
                networks.objection().isEmpty() && executor.honours().contains("networks"));
    }

    /**
     * Executors that are available, or were available and may return. Available executors come first, then newer before
     * older.
     */
    private List<ExecutorDescription> candidates() {
        List<ExecutorDescription> candidates = executors.allDescriptions();
        candidates.stream().filter(ExecutorDescription::available).forEach(able -> proven.add(able.kind()));
        return candidates.stream()
                .filter(candidate -> proven.contains(candidate.kind()))
                .sorted(Comparator.comparing(ExecutorDescription::available).reversed())
                .toList();
    }
}
