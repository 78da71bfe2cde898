package io.osmia.scheduler.internal.filter;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.NodeFilter;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.model.ExecutorNeed;
import io.osmia.pluginhost.CallTracker;
import io.osmia.pluginhost.InstalledPlugin;
import io.osmia.pluginhost.PluginFault;
import io.osmia.scheduler.Objection;
import io.osmia.scheduler.internal.cluster.Label;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.cluster.Shortlist;
import io.osmia.scheduler.internal.filter.Filter.Scope;
import io.osmia.scheduler.internal.plugin.ConstraintCompiler;
import io.osmia.scheduler.internal.plugin.Constraints;
import io.osmia.store.Underlay;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The filters for a group of equal tasks, in the order of rule 4.3. Filters that the task does not need are left out.
 */
public final class Pipeline {

    /** The reservation of a task that reserves nothing: it also fits an overcommitted node. */
    private static final Resources ANY_ROOM =
            Resources.newBuilder().setNanoCpus(Long.MIN_VALUE).setMemoryBytes(Long.MIN_VALUE).build();

    private final List<Filter> filters;
    private final List<Filter> changing;

    private Pipeline(List<Filter> filters) {
        this.filters = filters;
        this.changing = new ArrayList<>(filters.size());
        for (Filter filter : filters) {
            if (filter.changing()) {
                changing.add(filter);
            }
        }
    }

    /**
     * The filters for a task.
     *
     * @param compiler holds the plugins, whose own filters come last
     * @param skipped the filters of plugins that are left out after faults
     * @param candidates a node as filters of plugins see it
     * @param tracker tracks the calls of plugins
     * @param temporaryVetoes gets the name of a filter each time that it refuses a node for now
     */
    public static Pipeline of(
            Task task,
            ExecutorNeed need,
            Underlay underlay,
            TaskGroup group,
            ConstraintCompiler compiler,
            Predicate<InstalledPlugin<?>> skipped,
            Function<NodeState, Candidate> candidates, CallTracker tracker, Consumer<String> temporaryVetoes) {
        List<Filter> filters = new ArrayList<>();
        filters.add(new ReadyFilter());
        filters.add(new DiskFilter());
        ResourceFilter.of(task).ifPresent(filters::add);
        PluginFilter.of(task).ifPresent(filters::add);
        ExecutorFilter.of(task, need).ifPresent(filters::add);
        NetworkFilter.of(task, need, underlay).ifPresent(filters::add);
        HostAccessFilter.of(task, need).ifPresent(filters::add);
        ProcessFilesFilter.of(task, need).ifPresent(filters::add);
        MountFilter.of(task, need).ifPresent(filters::add);
        EngineVersionFilter.of(task, need).ifPresent(filters::add);
        OsmiaNodeFilter.of(task).ifPresent(filters::add);
        BundleFilter.of(task).forEach(filters::add);
        ConstraintFilter.of(task, compiler, tracker).ifPresent(filters::add);
        PlatformFilter.of(task).ifPresent(filters::add);
        HostPortFilter.of(task).ifPresent(filters::add);
        MaxReplicasFilter.of(task).ifPresent(filters::add);
        for (InstalledPlugin<NodeFilter> filter : compiler.plugins().filters().values()) {
            if (!skipped.test(filter)) {
                filters.add(new VetoFilter(filter, group, candidates, tracker, temporaryVetoes));
            }
        }
        return new Pipeline(filters);
    }

    /**
     * The reasons of every filter that the node fails. The failure of a plugin's filter is such a reason.
     *
     * @param tasks the tasks that are accounted to the node
     */
    public List<Objection> objections(NodeState node, List<Task> tasks) {
        return filters.stream()
                .flatMap(
                        filter -> reasons(filter, node, tasks).stream().map(text -> new Objection(filter.name(), text)))
                .toList();
    }

    private static List<String> reasons(Filter filter, NodeState node, List<Task> tasks) {
        try {
            return filter.passes(node) ? List.of() : filter.reasons(node, tasks);
        } catch (PluginFault fault) {
            return List.of("filter " + fault.getMessage());
        }
    }

    /** This pipeline for one task on one node, where a full disk does not prevent a restart. */
    public Pipeline at(View view, Task task, NodeState node) {
        return node.diskUnusable() && DiskFilter.restartNodes(view, task).anyMatch(node.id()::equals)
                ? new Pipeline(filters.stream().filter(filter -> !(filter instanceof DiskFilter)).toList())
                : this;
    }

    /** The built-in filters whose answer the end of another service's task can change. */
    public Pipeline ofRoom() {
        List<Filter> room = new ArrayList<>(changing);
        room.removeIf(filter -> !(filter instanceof ResourceFilter || filter instanceof HostPortFilter));
        return new Pipeline(room);
    }

    public static Pipeline only(Filter filter) {
        return new Pipeline(List.of(filter));
    }

    /** This pipeline with one more filter at its end. */
    public Pipeline and(Filter last) {
        List<Filter> all = new ArrayList<>(filters);
        all.add(last);
        return new Pipeline(List.copyOf(all));
    }

    /**
     * The pipelines to try in order: the first demands all soft constraints, each further one allows one more miss, and
     * the last ignores them.
     */
    public List<Pipeline> relaxed(Constraints constraints, Function<NodeState, Candidate> candidates,
            CallTracker tracker) {
        if (constraints.softTests().isEmpty()) {
            return List.of(this);
        }
        List<Pipeline> relaxed = new ArrayList<>();
        for (int missed = 0; missed < constraints.softTests().size(); missed++) {
            relaxed.add(and(new PreferenceFilter(constraints, missed, candidates, tracker)));
        }
        relaxed.add(this);
        return relaxed;
    }

    /** This pipeline for the nodes that are not cut off from the networks of the others. */
    public Pipeline connected() {
        return and(new CutOffFilter());
    }

    /** Whether the node may get a task of the group. */
    public boolean passes(NodeState node) {
        return all(filters, node);
    }

    /** Whether the node would pass if it were ready. */
    public boolean passesOnceReady(NodeState node) {
        return filters.stream().allMatch(filter -> filter instanceof ReadyFilter || filter.passes(node));
    }

    /** Whether one of the nodes may get a task of the group. */
    public boolean passesAny(Collection<NodeState> nodes) {
        for (NodeState node : nodes) {
            if (passes(node)) {
                return true;
            }
        }
        return false;
    }

    /** Whether one of the nodes would pass if no other task used a cluster volume. False for a task without such volumes. */
    public boolean waitsForVolumeUsers(Collection<NodeState> nodes) {
        return filters.getLast() instanceof VolumeFilter volumes && nodes.stream()
                .anyMatch(
                        node -> volumes.passesWithoutUsers(node) && all(filters.subList(0, filters.size() - 1), node));
    }

    /** Whether a node that passed before still passes after more tasks were placed. */
    public boolean stillPasses(NodeState node) {
        return all(changing, node);
    }

    /** A loop, because this runs for each task and a stream is several times slower. */
    private static boolean all(List<Filter> filters, NodeState node) {
        for (Filter filter : filters) {
            if (!filter.passes(node)) {
                return false;
            }
        }
        return true;
    }

    /** The search that narrows the nodes for this number of tasks. */
    public Shortlist shortlist(Task task, int most) {
        List<Label> preferences = Label.preferences(task.getSpec().getPlacement());
        Set<Label> labels = new LinkedHashSet<>(preferences);
        List<Filter> common = new ArrayList<>();
        List<Filter> single = new ArrayList<>();
        Resources room = ANY_ROOM;
        for (Filter filter : filters) {
            labels.addAll(filter.labels());
            (filter.scope() == Scope.KIND ? common : single).add(filter);
            if (filter instanceof ResourceFilter(Resources reservation)) {
                room = reservation;
            }
        }
        return new Shortlist(
                most,
                preferences,
                labels.isEmpty() ? Set.of() : labels, // the shared empty set is quick to compare
                sample -> all(common, sample),
                node -> all(single, node),
                room.getNanoCpus(),
                room.getMemoryBytes());
    }

    /** Whether the answers may be cached until a node or its load changes. */
    public boolean dependsOnNodesAlone() {
        return filters.stream().noneMatch(filter -> filter.scope() == Scope.ANYTHING);
    }

    public List<Filter> filters() {
        return filters;
    }

    /**
     * One line that says why no node passes: each node counts for the first filter that it fails, and the most frequent filters
     * come first (rule 4.3.1). Empty when there are no nodes or one of them passes.
     */
    public String summary(Collection<NodeState> nodes) {
        List<List<NodeState>> failing = filters.stream().<List<NodeState>>map(filter -> new ArrayList<>()).toList();
        for (NodeState node : nodes) {
            int first = firstFailing(node);
            if (first == filters.size()) {
                return "";
            }
            failing.get(first).add(node);
        }
        return IntStream.range(0, filters.size())
                .boxed()
                .filter(index -> !failing.get(index).isEmpty())
                .sorted(Comparator.comparing(index -> -failing.get(index).size()))
                .map(index -> filters.get(index).explain(failing.get(index)))
                .collect(Collectors.joining("; "));
    }

    private int firstFailing(NodeState node) {
        int index = 0;
        while (index < filters.size() && filters.get(index).passes(node)) {
            index++;
        }
        return index;
    }
}
