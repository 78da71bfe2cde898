package io.osmia.monitoring.internal;

import io.osmia.model.ClusterName;
import io.osmia.model.FirstFailure;
import io.osmia.model.MassSilence;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.orchestrator.DirtyCheck;
import io.osmia.roles.Membership;
import io.osmia.roles.loops.Ticker;
import io.osmia.settings.convergence.ConvergenceRules;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.ClusterSummary;
import io.osmia.wire.osmia.Concern;
import io.osmia.wire.osmia.NodeSummary;
import io.osmia.wire.osmia.WatchTasksRequest.Order;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.ClusterSpec;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The derived state of a cluster. Commits are applied one by one; {@link #round} then tells the streams what they have touched.
 * The cost of both follows the change. Not thread-safe.
 */
public final class Overview {

    static final int MOST_PROBLEMS = 50;
    private static final Duration REVIEW = Duration.ofSeconds(3);

    /** Each task and each unsettled service makes reviews this much rarer, which bounds their share of the time. */
    private static final Duration REVIEW_PER_TASK = Duration.ofNanos(200_000);
    private static final Duration REVIEW_PER_SERVICE = Duration.ofMillis(30);

    /**
     * One state, with the differences from the last round.
     *
     * @param problems all of them; the summary has only the first ones
     * @param nodes ids of nodes whose summary or tasks may have changed
     * @param services the same for services
     * @param specsChanged whether a service or its staged update has changed, which can affect tasks on any node
     * @param hostnamesChanged whether a node has come, gone or changed its name, which tasks of any service may show
     */
    public record Round(View view, Summaries summaries, ClusterSummary cluster, List<Concern> problems,
            Set<String> nodes,
            Set<String> services,
            boolean specsChanged, boolean hostnamesChanged, List<EventLog.Item> events,
            Function<TaskList.Key, TaskList> lists) {}

    private final String managerId;
    private final DirtyCheck dirtyCheck;
    private final Map<TaskList.Key, TaskList> lists = new HashMap<>();
    private final Set<String> readyNodes = new HashSet<>();

    private final Set<String> activeNodes = new HashSet<>();
    private final Set<String> silentNodes = new HashSet<>();
    private final ProblemList problems = new ProblemList();
    private final Duration patience;

    /** The services whose problems depend on the time or on other services, and when they were last reviewed. */
    private final Set<String> unsettled = new HashSet<>();
    private Instant reviewed = Instant.EPOCH;

    /** By the id of a service that lacks tasks. */
    private final Map<String, Instant> shortSince = new HashMap<>();
    private final UpdateOutages outages = new UpdateOutages();
    private final Set<String> globalServices = new HashSet<>();

    /** By constraints. Each review forgets them, because an evaluator may have come or gone. */
    private final Map<List<String>, List<String>> suitableNodes = new HashMap<>();

    private View view;
    private TaskIndex index;
    private List<Membership.Member> members = List.of();

    // since the last round
    private Set<String> nodes = new HashSet<>();
    private Set<String> services = new HashSet<>();
    private List<EventLog.Item> events = new ArrayList<>();
    private boolean specsChanged;
    private boolean hostnamesChanged;

    public Overview(String managerId, DirtyCheck dirtyCheck, Duration patience, View view) {
        this.patience = patience;
        this.managerId = managerId;
        this.dirtyCheck = dirtyCheck;
        this.view = view;
        this.index = new TaskIndex(view);
        touchAll();
    }

    /** Continues from a state whose commits are unknown. */
    void restart(View next) {
        touchAll();
        view = next;
        index = new TaskIndex(next);
        lists.clear();
        suitableNodes.clear();
        problems.recordsChanged();
        touchAll();
    }

    private void touchAll() {
        view.find(Table.NODES, By.ALL).forEach(node -> nodes.add(node.getId()));
        view.find(Table.SERVICES, By.ALL).forEach(service -> services.add(service.getId()));
    }

    /** @param now the time of a removal, which the object does not record */
    public void apply(Commit commit, Instant now) {
        view = commit.after();
        for (Change<?> change : commit.changes()) {
            events.add(new EventLog.Item(commit.version(), change, now));
            switch (change.object()) {
                case Task task when change.kind() == Change.Kind.REMOVE -> {
                    int firstFailures = FirstFailure.idIn(task).isPresent() ? 1 : 0;
                    if (hasShortHistory(stoppingBeside(task) + firstFailures)
                            && view.get(Table.SERVICES, task.getServiceId()) != null) {
                        index.keepReaped(task);
                    }
                    replace(task, null);
                }
                case Task task -> replace((Task) change.former(), task);
                case Node node -> {
                    nodes.add(node.getId());
                    suitableNodes.clear();
                    services.addAll(globalServices);
                    if (!(change.former() instanceof Node before
                            && before.getStatus().getState() == node.getStatus().getState())) {
                        touchServicesOn(node.getId());
                    }
                    hostnamesChanged |=
                            !(change.former() instanceof Node former && Texts.name(former).equals(Texts.name(node)));
                }
                case Service service -> {
                    services.add(service.getId());
                    specsChanged = true;
                    if (change.kind() == Change.Kind.REMOVE) {
                        index.forgetReaped(service.getId());
                    }
                }
                case Resource resource when resource.getKind().equals(ProblemMessages.STORED.kind()) ->
                    problems.recordsChanged();
                case Resource resource -> touchServiceOf(resource);
                default -> {
                    // other objects only have events
                }
            }
        }
    }

    private void touchServiceOf(Resource resource) {
        RecordKind.JOB_RUNS.key(resource).ifPresent(services::add);
        RecordKind.STAGED_UPDATE.key(resource).ifPresent(id -> {
            services.add(id);
            specsChanged = true;
        });
    }

    /** Whether a slot keeps too few tasks for the failures of a crash loop and their successor, beside so many others. */
    private boolean hasShortHistory(long others) {
        return view.find(Table.CLUSTERS, By.ALL).stream().map(Cluster::getSpec).filter(ClusterSpec::hasOrchestration)
                .mapToLong(spec -> spec.getOrchestration().getTaskHistoryRetentionLimit())
                .anyMatch(limit -> limit >= 0 && limit - others <= CrashLoops.ENDS);
    }

    /** Tasks that a lost node cannot stop take places in the history of their slot. */
    private long stoppingBeside(Task task) {
        return task.getSlot() == 0 || index.service(task.getServiceId()).stopping.isEmpty() ? 0
                : view.find(Table.TASKS, By.slot(task.getServiceId(), task.getSlot())).stream()
                        .filter(other -> !TaskFacts.isWanted(other) && Rejections.isOnNode(other)).count();
    }

    /** The codes that a follower takes from the records: only the leader knows who answers it, and watches all the time. */
    private Set<String> codesOfLeader() {
        if (members.stream().noneMatch(one -> one.leader() && !one.nodeId().equals(managerId))) {
            return Set.of();
        }
        return hasShortHistory(0) ? Set.of("quorum-at-risk", "manager-unreachable", "tasks-missing", "tasks-failing")
                : Set.of("quorum-at-risk", "manager-unreachable", "tasks-missing");
    }

    private void replace(@Nullable Task former, @Nullable Task task) {
        count(former, -1);
        count(task, 1);
        lists.values().forEach(list -> list.replace(former, task));
    }

    private void count(@Nullable Task task, int sign) {
        if (task != null) {
            index.add(task, sign);
            nodes.add(task.getNodeId());
            services.add(task.getServiceId());
        }
    }

    void retainLists(Set<TaskList.Key> used) {
        lists.keySet().retainAll(used);
    }

    /** The result is valid until the next commit is applied. */
    public Round round(List<Membership.Member> known, boolean leaderStalled, Map<String, List<Concern>> reported,
            Instant now) {
        List<Membership.Member> current = known.stream().map(this::withNodeState).toList();
        if (!current.equals(members)) {
            Stream.concat(members.stream(), current.stream()).forEach(member -> nodes.add(member.nodeId()));
            members = current;
        }
        Summaries summaries = new Summaries(view, index, members, dirtyCheck, problems);
        nodes.forEach(id -> judgeNode(id, summaries));
        judgeServices(now);
        judgeCluster(leaderStalled);
        services.addAll(problems.merge(view, reported, codesOfLeader()));
        List<Concern> all = problems.all();
        if (hostnamesChanged) {
            lists.keySet().removeIf(key -> key.order() == Order.HOSTNAME);
        }
        Round round =
                new Round(view, summaries, cluster(all), all, nodes, services, specsChanged, hostnamesChanged,
                        events,
                        key -> lists.computeIfAbsent(key, _ -> new TaskList(key, view)));
        nodes = new HashSet<>();
        services = new HashSet<>();
        events = new ArrayList<>();
        specsChanged = false;
        hostnamesChanged = false;
        return round;
    }

    /** Only the leader knows whether the others answer it. A follower learns of a dead manager by the state of its node. */
    private Membership.Member withNodeState(Membership.Member member) {
        Node node = view.get(Table.NODES, member.nodeId());
        boolean down = node != null && node.getStatus().getState() == NodeStatus.State.DOWN;
        return down && !member.leader() && !member.nodeId().equals(managerId)
                ? new Membership.Member(member.raftId(), member.nodeId(), member.address(), member.raftAddress(), false,
                        false)
                : member;
    }

    private void judgeNode(String id, Summaries summaries) {
        Optional<NodeSummary> node = summaries.node(id);
        boolean member = members.stream().anyMatch(one -> one.nodeId().equals(id));
        problems.derive(id,
                Stream.concat(Optional.ofNullable(view.get(Table.NODES, id)).flatMap(ProblemRules::ofVersion)
                        .or(() -> node.flatMap(present -> ProblemRules.ofNode(present, member))).stream(),
                        Stream.ofNullable(view.get(Table.NODES, id))
                                .flatMap(stored -> Stream.of(ProblemRules.ofEngine(stored, view),
                                        ClonedNodes.problem(stored)))
                                .flatMap(Optional::stream))
                        .map(ProblemMessages::of)
                        .toList());
        NodeStatus.State state = node.map(NodeSummary::getState).orElse(NodeStatus.State.UNKNOWN);
        mark(silentNodes, id, view.get(Table.NODES, id) instanceof Node stored && MassSilence.includes(stored));
        mark(readyNodes, id, state == NodeStatus.State.READY);
        mark(activeNodes, id, state != NodeStatus.State.DOWN
                && node.filter(present -> present.getAvailability() == NodeSpec.Availability.ACTIVE).isPresent());
        if (index.setDown(id, state == NodeStatus.State.DOWN)) {
            touchServicesOn(id);
        }
    }

    /** The conditions of their tasks depend on the node's state. */
    private void touchServicesOn(String nodeId) {
        index.node(nodeId).services.keySet().forEach(service -> services.add(service.id()));
    }

    private void judgeServices(Instant now) {
        Set<String> due = new HashSet<>(services);
        boolean first = reviewed.equals(Instant.EPOCH);
        Duration pause = REVIEW.plus(REVIEW_PER_TASK.multipliedBy(view.count(Table.TASKS)))
                .plus(REVIEW_PER_SERVICE.multipliedBy(unsettled.size()));
        if (Ticker.hasPassed(pause, reviewed, now)) {
            suitableNodes.clear();
            reviewed = now;
            due.addAll(unsettled);
        }
        ServiceProblems.Facts facts =
                new ServiceProblems.Facts(view, index, dirtyCheck, this::suitableNodes, now, patience);
        for (String id : due) {
            Service service = view.get(Table.SERVICES, id);
            mark(globalServices, id, service != null && ConvergenceRules.needsNodes(service));
            if (service == null) {
                problems.derive(id, List.of());
                unsettled.remove(id);
                shortSince.remove(id);
                outages.forget(id);
            } else {
                ServiceProblems rules = new ServiceProblems(facts, service);
                // A new leader does not begin the wait again.
                Instant since = shortSince.getOrDefault(id, first ? index.service(id).lastChange(service) : now);
                shortSince.compute(id, (_, _) -> rules.isShort() ? since : null);
                if (first) {
                    outages.resume(id, rules, since);
                }
                problems.derive(id, rules.all(since, outages.observe(id, rules, now).orElse(null)));
                mark(unsettled, id, rules.isUnsettled());
            }
        }
    }

    private List<String> suitableNodes(Service service) {
        return suitableNodes.computeIfAbsent(service.getSpec().getTask().getPlacement().getConstraintsList(),
                _ -> activeNodes.stream().filter(
                        id -> view.get(Table.NODES, id) instanceof Node node && dirtyCheck.allows(service, node))
                        .toList());
    }

    private void judgeCluster(boolean leaderStalled) {
        List<Concern> found = new ArrayList<>();
        ProblemRules.ofManagers(members, leaderStalled, view).map(ProblemMessages::of).ifPresent(found::add);
        if (activeNodes.isEmpty() && view.count(Table.NODES) > 0) {
            found.add(ProblemMessages.of(ProblemRules.NO_ACTIVE_NODE));
        }
        if (!silentNodes.isEmpty()) {
            found.add(ProblemMessages.of(ProblemRules.ofSilentNodes(silentNodes.size())));
        }
        problems.derive("cluster", found);
    }

    private static void mark(Set<String> ids, String id, boolean member) {
        if (member) {
            ids.add(id);
        } else {
            ids.remove(id);
        }
    }

    private ClusterSummary cluster(List<Concern> all) {
        return ClusterSummary.newBuilder()
                .setClusterId(view.find(Table.CLUSTERS, By.ALL).stream().map(Cluster::getId).findFirst().orElse(""))
                .setName(view.find(Table.CLUSTERS, By.ALL).stream().map(ClusterName::of).findFirst().orElse(""))
                .setManagerId(managerId)
                .setLeaderId(members.stream().filter(Membership.Member::leader).map(Membership.Member::nodeId)
                        .findFirst().orElse(""))
                .setManagers(members.size())
                .setReachableManagers((int) members.stream().filter(Membership.Member::reachable).count())
                .setNodes(view.count(Table.NODES))
                .setReadyNodes(readyNodes.size())
                .setServices(view.count(Table.SERVICES))
                .setTasks(index.all())
                .addAllConcerns(all.subList(0, Math.min(all.size(), MOST_PROBLEMS)))
                .setConcernsTotal(ProblemMessages.unacknowledged(all))
                .build();
    }
}
