package io.osmia.simulation;

import static io.osmia.simulation.Rules.require;
import io.osmia.model.TaskFacts;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.wire.osmia.Concern;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Compares the list of problems with the workloads on the machines, in both directions: a service that is short for longer than
 * the patience has a problem, and a healthy service or cluster has none.
 */
final class RandomProblemRun extends SeededRun {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration LOOK = Duration.ofSeconds(10);

    /** For an election, the heartbeats after it, and the start of a task. */
    private static final Duration SLACK = Duration.ofSeconds(90);

    private static final List<String> SERVICES = List.of("web", "db", "agent");
    private static final String JOB = "report";
    private static final Duration JOB_PERIOD = Duration.ofMinutes(3);

    private final SimulatedProblems list = new SimulatedProblems(cluster, PATIENCE);

    /** By service, when it last had all its workloads; for the job, when it last had no old one. */
    private final Map<String, Instant> whole = new HashMap<>();

    /** By service, when it last had a problem. */
    private final Map<String, Instant> listed = new HashMap<>();

    /** The services that a fault may have hit. */
    private final Set<String> hit = new HashSet<>();
    private List<String> jobWorkloads = List.of();
    private int replicas = 2;
    private int version;

    RandomProblemRun(long seed) {
        super(seed);
    }

    @Override
    void play() {
        users.keepHistory(5);
        FaultInjector.NODES.forEach(users::join);
        users.create("web", "replicas=" + replicas);
        users.create("db", "port=5432", "restart=" + oneOf("any", "none", "on-failure"),
                "on-node-lost=" + oneOf("", "keep"));
        users.create("agent", "global", "port=9100", "restart=" + oneOf("any", "none", "on-failure"));
        users.create(JOB, "completions=1", "every=3m", "image=finishing", "restart=none",
                "overlap=" + oneOf("skip", "queue"));
        users.create("once", "image=finishing", "restart=on-failure");
        pass(Duration.ofMinutes(1));
        Instant begin = cluster.now();
        for (int left = 2 + chance.below(5); left > 0; left--) {
            step();
            pass(chance.millis(10_000, 240_000));
        }
        repair();
        // A recurring problem outlasts its last occurrence by twice the time between two of them.
        Instant limit = cluster.now().plus(begin.until(cluster.now()).multipliedBy(2));
        while (cluster.now().isBefore(limit) && list.problems().stream().anyMatch(RandomProblemRun::recurs)) {
            pass(LOOK);
        }
        pass(PATIENCE.plus(SLACK));
        require(list.problems().isEmpty(), "a healthy cluster has no problem", list.problems());
    }

    private static boolean recurs(Concern problem) {
        return Set.of("tasks-failing", "node-flapping").contains(problem.getCode());
    }

    @Override
    void step() {
        Machine machine = cluster.machine(chance.of(FaultInjector.NODES));
        switch (chance.below(14)) {
            case 0 -> {
                replicas = 1 + chance.below(4);
                users.set("web", "replicas=" + replicas);
            }
            case 1 -> users.set("web", "image=steady-" + ++version);
            case 2 -> cluster.leaderFails();
            case 3 -> breakSpec(JOB, "image=steady");
            case 4 ->
                breakSpec(chance.of(SERVICES), oneOf("constraint=node.labels.a==b", "image=missing", "image=broken"));
            case 5 -> end("db", chance.below(2));
            case 6 -> end("agent", chance.below(2));
            case 7 -> crashSlowly();
            case 8 -> breakMachine(machine, "fails", Machine::killMachine);
            case 9 -> breakMachine(machine, "is drained",
                    _ -> users.change(machine.id(), spec -> spec.setAvailability(NodeSpec.Availability.DRAIN)));
            case 10 -> breakMachine(machine, "has a frozen engine", Machine::freezeEngine);
            case 11 -> breakMachine(machine, "loses its engine", Machine::stopEngine);
            default -> restore(machine);
        }
    }

    private void breakSpec(String service, String setting) {
        hit.add(service);
        users.set(service, setting);
    }

    private void breakMachine(Machine machine, String what, Consumer<Machine> fault) {
        cluster.history().add("%s %s", machine.id(), what);
        hit.addAll(SERVICES);
        hit.add(JOB);
        fault.accept(machine);
    }

    private void restore(Machine machine) {
        cluster.history().add("%s is restored", machine.id());
        machine.start();
        machine.startEngine();
        users.change(machine.id(), spec -> spec.setAvailability(NodeSpec.Availability.ACTIVE));
    }

    /** Ends the workload of the first slot, and returns its task. */
    private Optional<Task> end(String service, int exitCode) {
        cluster.history().add("a workload of %s ends with %d", service, exitCode);
        hit.add(service);
        Optional<Task> first = workloads(service).min(TaskFacts.BY_SLOT);
        first.ifPresent(task -> cluster.machine(task.getNodeId()).runningTasks(Rules.slot(task))
                .forEach(running -> running.end(exitCode)));
        return first;
    }

    private void crashSlowly() {
        pass(SLACK);
        List<Long> slots = new ArrayList<>();
        for (int crash = 1; crash <= 3; crash++) {
            end("web", 137).map(Task::getSlot).ifPresent(slots::add);
            pass(crash < 3 ? chance.millis(310_000, 600_000) : SLACK);
        }
        require(slots.size() < 3 || Set.copyOf(slots).size() > 1 || hasProblem("web"), "a slow crash loop is a problem",
                slots);
    }

    private void repair() {
        cluster.machines().forEach(this::restore);
        SERVICES.forEach(service -> users.set(service, "image=steady-last", "constraint=", "restart=any",
                "on-failure=continue"));
        users.set(JOB, "image=finishing", "overlap=replace");
        pass(SLACK);
    }

    private void pass(Duration time) {
        for (long looks = time.dividedBy(LOOK); looks > 0; looks--) {
            cluster.run(LOOK);
            SERVICES.forEach(service -> compare(service, workloads(service).count() >= wanted(service), Duration.ZERO));
            List<String> running = workloads(JOB).map(Task::getId).toList();
            compare(JOB, running.isEmpty() || !running.equals(jobWorkloads), JOB_PERIOD);
            jobWorkloads = running;
            require(!hasProblem("once"), "a finished one-shot has no problem", list.problems());
        }
    }

    private void compare(String service, boolean isWhole, Duration allowed) {
        Instant now = cluster.now();
        Instant since = isWhole ? now : whole.getOrDefault(service, now);
        whole.put(service, since);
        if (hasProblem(service) || hasTaskOnListedEngine(service)) {
            listed.put(service, now);
        }
        // A problem may end with its cause, while workloads still stop and start.
        Instant due = Collections.max(List.of(since.plus(allowed).plus(PATIENCE), listed.getOrDefault(service, since)));
        require(due.plus(SLACK).isAfter(now), "a lasting difference is a problem", service);
        require(hit.contains(service) || !hasProblem(service), "a healthy service has no problem", list.problems());
    }

    private long wanted(String service) {
        return switch (service) {
            case "web" -> replicas;
            case "agent" -> Math.max(1,
                    cluster.view().find(Table.NODES, By.ALL).stream()
                            .filter(node -> node.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE
                                    && cluster.machine(node.getId()).running())
                            .count());
            default -> 1;
        };
    }

    private Stream<Task> workloads(String service) {
        return cluster.machines().stream().flatMap(machine -> machine.workloads().stream())
                .filter(task -> task.getServiceId().equals(service));
    }

    private boolean hasTaskOnListedEngine(String service) {
        return list.problems().stream().filter(problem -> problem.getCode().equals("engine-down"))
                .flatMap(problem -> cluster.view().find(Table.TASKS, By.node(problem.getId())).stream())
                .anyMatch(task -> task.getServiceId().equals(service)
                        && task.getStatus().getState() == TaskState.RUNNING);
    }

    private boolean hasProblem(String id) {
        return list.problems().stream().anyMatch(problem -> problem.getId().equals(id));
    }
}
