package io.osmia.simulation;

import static io.osmia.simulation.Rules.require;
import io.osmia.simulation.UpdateCase.Event;
import io.osmia.simulation.UpdateCase.Moment;
import io.osmia.simulation.UpdateCase.Shape;
import io.osmia.simulation.UpdateCase.Version;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.NodeSpec.Availability;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Plays an {@link UpdateCase} on three machines, and checks what they run in the end. Of the store it reads only the spec and the state
 * of the update, which users see.
 */
final class UpdateRun {

    private static final String SERVICE = "web";
    private static final String OLD_IMAGE = "steady-1";
    private static final List<String> MACHINES = List.of("a", "b", "c");

    /** How long a drain or a reboot lasts. A node is DOWN by then, unless its leader is new. */
    private static final Duration ABSENCE = Duration.ofSeconds(20);

    /** Longer than the monitor period, and than the reconnection of a node. */
    private static final Duration QUIET = Duration.ofSeconds(12);

    /** Until then, the leader may not know that a volume has files. */
    private static final Duration FIRST_VOLUME_REPORT = Duration.ofSeconds(6);

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration FINE_STEP = Duration.ofMillis(10);
    private static final Duration STEP = Duration.ofSeconds(1);

    private final UpdateCase played;
    private final SimulatedCluster cluster;
    private final Users users;
    private final UpdateOracle oracle;
    private final Set<String> absent = new HashSet<>();

    /** The images of the updates, in their order. */
    private final List<String> images = new ArrayList<>(List.of(OLD_IMAGE));
    private int slots;
    private int fewestSlots;
    private boolean hasNewTaskCrashed;

    UpdateRun(UpdateCase played) {
        this.played = played;
        this.cluster = new SimulatedCluster(played.seed());
        this.users = new Users(cluster);
        this.oracle = new UpdateOracle(cluster, played);
        this.slots = played.shape().slots;
        this.fewestSlots = slots;
    }

    /**
     * Returns false if an event could not happen, such as the crash of an old task after the last one has stopped.
     *
     * @throws BrokenRule if the case fails
     */
    boolean play() {
        createService();
        cluster.setWorkloadListener(oracle);
        update(played.version().program);
        await(this::hasMomentCome, FINE_STEP, "an update begins");
        if (played.moment() == Moment.DECIDED) {
            cluster.run(STEP);
        }
        if (!cause(played.first())) {
            return false;
        }
        cluster.run(played.gap().time);
        if (!cause(played.second())) {
            return false;
        }
        cluster.run(STEP); // until the leader knows of a crash
        await(absent::isEmpty, STEP, "all machines return");
        if (isGood(images.getLast())) {
            requireGoodEnd();
        } else {
            requireBrokenEnd();
        }
        return true;
    }

    String history() {
        return cluster.toString();
    }

    private void createService() {
        MACHINES.forEach(users::join);
        cluster.run(STEP);
        List<String> settings = new ArrayList<>(played.shape().settings);
        settings.addAll(List.of("image=" + OLD_IMAGE, "order=" + played.order(), "monitor=8s", "restart-delay=3s",
                "on-failure=" + played.version().failureAction));
        users.create(SERVICE, settings.toArray(String[]::new));
        await(() -> runsOnly(OLD_IMAGE), STEP, "a service starts");
        cluster.run(played.shape().hasVolume() ? FIRST_VOLUME_REPORT : STEP);
    }

    private boolean hasMomentCome() {
        TaskState reached = switch (played.moment()) {
            case PREPARING -> TaskState.PREPARING;
            case STARTING -> TaskState.STARTING;
            case DECIDED -> TaskState.RUNNING;
        };
        return oracle.tasks().stream()
                .anyMatch(task -> !isOld(task) && task.status().getStateValue() >= reached.getNumber());
    }

    // events

    private boolean cause(Event event) {
        cluster.history().add("event: %s", event);
        switch (event) {
            case OLD_TASK_CRASHES -> {
                return crash(healthy().stream().filter(UpdateRun::isOld).findFirst());
            }
            case NEW_TASK_CRASHES -> {
                hasNewTaskCrashed = true;
                return crash(healthy().stream().filter(task -> !isOld(task)).findFirst());
            }
            case RESTART_OF_SLOT -> {
                return restart(slotInProgress());
            }
            case DRAIN -> drain(machineToTake());
            case REBOOT -> reboot(cluster.machine(machineToTake()));
            case NEW_LEADER -> cluster.leaderFails();
            case SCALE_UP -> scale(slots + 1);
            case SCALE_DOWN -> {
                oracle.scaledDown();
                scale(slots - 1);
            }
            case GOOD_UPDATE -> update(Version.GOOD.program);
            case BROKEN_UPDATE -> update(Version.BROKEN.program);
        }
        return true;
    }

    private boolean crash(Optional<SimulatedTask> victim) {
        victim.ifPresent(workload -> {
            oracle.crashes(workload);
            workload.end(1);
        });
        return victim.isPresent();
    }

    /** That of the newest task with a new version. */
    private String slotInProgress() {
        return oracle.tasks().stream().filter(task -> !isOld(task)).map(SimulatedTask::task)
                .max(Comparator.comparing(task -> task.getId())).map(Rules::slot).orElse(SERVICE + ".1");
    }

    private boolean restart(String slot) {
        oracle.slotRestarted(slot);
        return users.attempt(() -> new DataCommands(cluster, users).run("restart " + slot)).isEmpty();
    }

    /** That of the oldest healthy workload, which the update has to replace next. Each event takes another machine. */
    private String machineToTake() {
        List<String> machines = new ArrayList<>(healthy().stream().map(task -> task.task().getNodeId()).toList());
        machines.addAll(MACHINES);
        machines.removeAll(absent);
        return machines.getFirst();
    }

    private void drain(String machine) {
        cluster.history().add("%s is drained", machine);
        oracle.drained(machine);
        users.change(machine, spec -> spec.setAvailability(Availability.DRAIN));
        returnLater(machine, () -> {
            users.change(machine, spec -> spec.setAvailability(Availability.ACTIVE));
            oracle.activated(machine);
        });
    }

    /** Without a drain before it. */
    private void reboot(Machine machine) {
        cluster.history().add("%s is off", machine.id());
        machine.runningTasks().forEach(oracle::crashes);
        machine.killMachine();
        returnLater(machine.id(), machine::start);
    }

    private void returnLater(String machine, Runnable returns) {
        absent.add(machine);
        cluster.after(ABSENCE, () -> {
            cluster.history().add("%s is back", machine);
            absent.remove(machine);
            returns.run();
        });
    }

    private void scale(int replicas) {
        slots = replicas;
        fewestSlots = Math.min(fewestSlots, replicas);
        users.set(SERVICE, "replicas=" + replicas);
    }

    private void update(String program) {
        images.add(program + "-" + (images.size() + 1));
        users.set(SERVICE, "image=" + images.getLast());
    }

    // the end

    /** Only the crash of a new task may fail the update. The user then submits it again. */
    private void requireGoodEnd() {
        await(() -> hasFailed() || hasCompleted(), STEP, "a good update ends with the wanted tasks");
        if (hasFailed()) {
            require(hasNewTaskCrashed, "a good update does not fail", state());
            users.set(SERVICE, "image=" + images.getLast());
            await(this::hasCompleted, STEP, "a good update that is submitted again ends with the wanted tasks");
        }
        cluster.run(QUIET);
        require(hasCompleted(), "the wanted tasks stay after an update", summary());
    }

    /** An update that finds no outdated task has no state. */
    private boolean hasCompleted() {
        return (state() == UpdateState.COMPLETED || state() == UpdateState.UNKNOWN) && runsOnly(images.getLast());
    }

    private void requireBrokenEnd() {
        await(() -> hasFailed() || state() == UpdateState.COMPLETED, STEP, "a broken update fails");
        require(hasFailed(), "a broken update never completes", summary());
        await(this::hasKeptGoodVersion, STEP, "a broken version does not replace the good one");
        cluster.run(QUIET);
        require(hasFailed(), "a broken update never completes", summary());
        require(hasKeptGoodVersion(), "a broken version does not replace the good one", summary());
    }

    /** After a rollback all slots run. A paused update keeps the slot that it has stopped first, and those that it has added. */
    private boolean hasKeptGoodVersion() {
        long running = healthy().stream().map(task -> Rules.slot(task.task())).distinct().count();
        if (played.version() == Version.BROKEN_WITH_ROLLBACK) {
            return running == slots && healthy().size() == slots;
        }
        boolean hasStarted = images.stream().anyMatch(image -> Program.of(image) == Program.BROKEN);
        boolean onlyCanaryHasStarted =
                played.shape() == Shape.CANARY && images.stream().skip(1).noneMatch(UpdateRun::isGood);
        boolean mayLoseSlot = played.stopsFirst() && hasStarted && !onlyCanaryHasStarted;
        return running >= fewestSlots - (mayLoseSlot ? 1 : 0);
    }

    /** Scaling clears the state of a completed rollback, so the spec has to show that one. */
    private boolean hasFailed() {
        boolean isRolledBack = !service().getSpec().getTask().getContainer().getImage().equals(images.getLast());
        return state() == UpdateState.PAUSED || (isRolledBack && state() != UpdateState.ROLLBACK_STARTED);
    }

    /** Whether each slot has one workload, of this image. */
    private boolean runsOnly(String image) {
        List<SimulatedTask> using = oracle.tasks().stream().filter(SimulatedTask::isUsing).toList();
        return using.size() == slots && using.stream().map(task -> Rules.slot(task.task())).distinct().count() == slots
                && using.stream().allMatch(task -> UpdateOracle.isHealthy(task) && image(task).equals(image));
    }

    private void await(BooleanSupplier condition, Duration step, String rule) {
        Instant end = cluster.now().plus(TIMEOUT);
        while (!condition.getAsBoolean()) {
            if (cluster.now().isAfter(end)) {
                throw new BrokenRule(rule + ": " + summary());
            }
            cluster.run(step);
        }
    }

    private String summary() {
        return state() + " " + healthy().stream().map(task -> Rules.slot(task.task()) + " " + image(task)).toList();
    }

    private UpdateState state() {
        return service().getUpdateStatus().getState();
    }

    private Service service() {
        return Objects.requireNonNull(cluster.view().get(Table.SERVICES, SERVICE));
    }

    /** The oldest first. */
    private List<SimulatedTask> healthy() {
        return oracle.tasks().stream().filter(UpdateOracle::isHealthy)
                .sorted(Comparator.comparing(task -> task.task().getId())).toList();
    }

    private static boolean isOld(SimulatedTask task) {
        return image(task).equals(OLD_IMAGE);
    }

    private static boolean isGood(String image) {
        return Program.of(image) == Program.STEADY;
    }

    private static String image(SimulatedTask task) {
        return task.task().getSpec().getContainer().getImage();
    }
}
