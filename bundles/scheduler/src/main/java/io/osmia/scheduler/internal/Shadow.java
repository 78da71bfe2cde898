package io.osmia.scheduler.internal;

import com.google.protobuf.Timestamp;
import io.osmia.containment.Attempts;
import io.osmia.containment.Containment;
import io.osmia.scheduler.internal.plugin.ConstraintCompiler;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Reactor;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Follows the decisions of the scheduler, and places the same tasks with the strategy that is in shadow for their service (rule
 * 4.4.10). Writes nothing to the store. It has an accounting of its own, and only while there is a strategy in shadow.
 */
final class Shadow implements Reactor {

    /** The transactions of one decision follow each other sooner. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final ShadowRecord decisions;
    private final Supplier<ConstraintCompiler> plugins;
    private final Attempts attempts;
    private final Supplier<Instant> time;

    /** Ids of the services and clusters that have a strategy in shadow. */
    private final Set<String> askers = new HashSet<>();
    private long begin;
    private @Nullable ShadowPlacer placer;
    /** What the scheduler places now, until it is certain that nothing follows. */
    private @Nullable PlacedAtOnce look;

    /**
     * Tasks that the scheduler has placed at once. They may come in several commits, and so do other changes meanwhile, of which
     * the scheduler did not know.
     */
    private static final class PlacedAtOnce {
        final Timestamp time;
        final Map<GroupKey, PlacedGroup> groups = new LinkedHashMap<>();
        final List<Change<?>> meanwhile = new ArrayList<>();
        Instant until = Instant.MIN;

        PlacedAtOnce(Timestamp time) {
            this.time = time;
        }
    }

    /** Equal tasks among them, before and after. */
    private static final class PlacedGroup {
        final View before;
        final List<Task> waiting = new ArrayList<>();
        final List<Task> placed = new ArrayList<>();
        final Map<String, Integer> nodes = new LinkedHashMap<>();

        PlacedGroup(View before) {
            this.before = before;
        }

        void add(Task former, Task task) {
            waiting.add(former);
            placed.add(task);
            nodes.merge(task.getNodeId(), 1, Integer::sum);
        }
    }

    /**
     * @param decisions gets the results
     * @param plugins those installed now
     * @param attempts runs what calls plugins
     * @param time measures plugins
     */
    Shadow(
            ShadowRecord decisions,
            Supplier<ConstraintCompiler> plugins,
            Attempts attempts,
            Supplier<Instant> time) {
        this.decisions = decisions;
        this.plugins = plugins;
        this.attempts = attempts;
        this.time = time;
    }

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.CLUSTERS, Table.NODES, Table.SERVICES, Table.TASKS);
    }

    @Override
    public void start(View view, Instant now) {
        askers.clear();
        view.find(Table.CLUSTERS, By.ALL).forEach(this::ask);
        view.find(Table.SERVICES, By.ALL).forEach(this::ask);
        placer = null;
        prepare(view, now);
    }

    private void ask(Cluster cluster) {
        ask(cluster.getId(), cluster.getSpec().getAnnotations().getLabelsMap());
    }

    private void ask(Service service) {
        ask(service.getId(), service.getSpec().getAnnotations().getLabelsMap());
    }

    private void ask(String id, Map<String, String> labels) {
        if (labels.getOrDefault(StrategyChoice.SHADOW, "").isEmpty()) {
            askers.remove(id);
        } else {
            askers.add(id);
        }
    }

    /** Begins to follow the decisions when somebody asks for it, and ends when nobody does any more. */
    private void prepare(View view, Instant now) {
        if (askers.isEmpty()) {
            placer = null;
            look = null;
        } else if (placer == null) {
            PluginCalls calls =
                    new PluginCalls(new Containment(), plugins, attempts, "see the log of this manager");
            ShadowPlacer fresh = new ShadowPlacer(decisions, calls, time);
            view.find(Table.NODES, By.ALL).forEach(fresh::fold);
            view.find(Table.TASKS, By.ALL).forEach(task -> fresh.fold(task, now));
            placer = fresh;
            look = null;
            begin = view.version();
        }
    }

    @Override
    public void commit(Commit commit, Instant now) {
        for (Change<?> change : commit.changes()) {
            boolean gone = change.kind() == Change.Kind.REMOVE;
            switch (change.object()) {
                case Cluster cluster when gone -> askers.remove(cluster.getId());
                case Cluster cluster -> ask(cluster);
                case Service service when gone -> askers.remove(service.getId());
                case Service service -> ask(service);
                default -> {}
            }
        }
        prepare(commit.after(), now);
        // after a start, commits may come that it has seen already
        if (placer != null && commit.version() > begin) {
            fold(placer, commit, now);
        }
    }

    private void fold(ShadowPlacer known, Commit commit, Instant now) {
        for (Change<?> change : commit.changes()) {
            if (change.former() instanceof Task former
                    && change.object() instanceof Task task
                    && former.getNodeId().isEmpty()
                    && !task.getNodeId().isEmpty()) {
                if (look != null && !look.time.equals(task.getStatus().getTimestamp())) {
                    compare(known, look, now);
                    look = null;
                }
                look = look == null ? new PlacedAtOnce(task.getStatus().getTimestamp()) : look;
                look.until = now.plus(PAUSE);
                look.groups.computeIfAbsent(GroupKey.of(former), any -> new PlacedGroup(commit.before()))
                        .add(former, task);
            } else if (look == null) {
                known.fold(change, now);
            } else {
                look.meanwhile.add(change);
            }
        }
    }

    /** Lets the shadow place the same groups one after the other, and then accounts for them as the scheduler has placed them. */
    private static void compare(ShadowPlacer known, PlacedAtOnce look, Instant now) {
        for (PlacedGroup group : look.groups.values()) {
            known.compare(group.before, group.waiting, group.nodes, now);
            group.placed.forEach(task -> known.fold(task, now));
        }
        look.meanwhile.forEach(change -> known.fold(change, now));
    }

    @Override
    public void tick(Instant now) {
        if (placer != null && look != null && !now.isBefore(look.until)) {
            compare(placer, look, now);
            look = null;
        }
    }

    @Override
    public @Nullable Instant deadline() {
        return look == null ? null : look.until;
    }
}
