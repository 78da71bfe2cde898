package io.osmia.simulation;

import io.osmia.agent.internal.task.Step;
import io.osmia.agent.internal.task.StepOutcome;
import io.osmia.agent.internal.task.TaskMachine;
import io.osmia.api.executor.Recovery;
import io.osmia.api.executor.TaskExit;
import io.osmia.model.DataClaims;
import io.osmia.settings.ProbeLabels;
import io.osmia.wire.LeftFiles;
import io.osmia.wire.ProbeDetails;
import io.osmia.wire.ProbeResults;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;

/**
 * A task on a simulated node. It advances by the real agent's rules, and its workload behaves as its {@link Program}
 * says.
 */
final class SimulatedTask {

    private final SimulatedCluster cluster;
    private final Machine machine;
    private final Runnable told;
    private Task task;
    private Disk disk;
    private TaskStatus status;
    private Recovery workload = new Recovery.Gone();
    private boolean removed;
    private boolean ready;
    private boolean impaired;
    private List<String> roles = List.of();
    private ProbeDetails details = ProbeDetails.NONE;

    /** Number of the current step; the result of an abandoned step is ignored. */
    private int step;

    private Step underWay = Step.REST;

    /** @param told called after each change of the status */
    SimulatedTask(SimulatedCluster cluster, Machine machine, Task task, Runnable told) {
        this.machine = machine;
        this.cluster = cluster;
        this.task = task;
        this.disk = machine.disk;
        this.told = told;
        this.status = task.getStatus();
    }

    Task task() {
        return task;
    }

    Disk disk() {
        return disk;
    }

    TaskStatus status() {
        return status;
    }

    boolean runs() {
        return workload instanceof Recovery.Running;
    }

    /** Whether the task has been removed completely. */
    boolean gone() {
        return removed && !runs() && underWay == Step.REST;
    }

    /** Whether its agent has to assume that the workload runs. */
    boolean mayRun() {
        return status.getState() == TaskState.STARTING || status.getState() == TaskState.RUNNING;
    }

    /** Whether the workload runs, or the executor is starting it. */
    boolean isUsing() {
        return runs() || underWay == Step.START;
    }

    /** Whether the task waits for its agent's permission to start. */
    boolean waits() {
        return underWay == Step.REST && TaskMachine.next(status.getState(), desired()) != Step.REST;
    }

    boolean ending() {
        return desired().getNumber() >= TaskState.SHUTDOWN_VALUE;
    }

    /** Whether the task has been told that its slot is gone. */
    boolean isRemoved() {
        return desired() == TaskState.REMOVE;
    }

    private TaskState desired() {
        return removed ? TaskState.REMOVE : task.getDesiredState();
    }

    /** Applies a new or repeated assignment from the manager. */
    void assign(Task again) {
        boolean changed = again.getDesiredState() != task.getDesiredState();
        Rules.require(!isUsing() || again.getNetworksList().equals(task.getNetworksList()),
                "a workload keeps its addresses", Rules.slot(task));
        task = again;
        if (changed) {
            giveUp();
        }
        goOn();
    }

    /** Removes the task, which is no longer assigned to this node. */
    void remove() {
        removed = true;
        giveUp();
        goOn();
    }

    private void giveUp() {
        step++;
        underWay = Step.REST;
    }

    void goOn() {
        if (underWay != Step.REST || machine.isEngineFrozen()) {
            return;
        }
        Step next = TaskMachine.next(status.getState(), desired());
        boolean starts = next == Step.BEGIN_START || next == Step.START;
        if (next == Step.REST || (starts && !runs() && !machine.agent().admits(this))) {
            return;
        }
        if (machine.isUnwritable() && (next == Step.ACCEPT || next == Step.BEGIN_START)) {
            return;
        }
        if (next == Step.PREPARE) {
            disk = machine.disk;
            if (!DataClaims.of(task).getCopiesList().stream().allMatch(disk::holds)) {
                become(TaskMachine.after(status, next, new StepOutcome.Failed("its volume is in another engine", false),
                        cluster.clock().now()));
                return;
            }
        }
        if ((next == Step.PREPARE || next == Step.START)
                && disk.checks.obstacle(task, disk).orElse(null) instanceof String why) {
            if (!why.equals(status.getErr())) {
                become(TaskMachine.after(status, next, new StepOutcome.Failed(why, true), cluster.clock().now()));
            }
            return;
        }
        if (next == Step.START) {
            Disk.names(task).forEach(disk::volume);
            disk.checks.starting(task, disk);
            cluster.workloadListener().starts(this);
        }
        if (next == Step.SHUTDOWN && runs()) {
            cluster.workloadListener().stops(this);
        }
        underWay = next;
        int mine = ++step;
        Program program = Program.of(task.getSpec().getContainer().getImage());
        cluster.after(program.time(next, cluster.chance()), () -> {
            if (mine == step) {
                underWay = Step.REST;
                done(next, outcome(next, program));
            }
        });
    }

    private StepOutcome outcome(Step done, Program program) {
        if (done == Step.PREPARE && !cluster.images().pull(machine.id(), task.getSpec().getContainer().getImage())) {
            return new StepOutcome.Failed("no such image", false);
        }
        return program.outcome(done, cluster.chance(), cluster.now());
    }

    private void done(Step done, StepOutcome outcome) {
        boolean worked = outcome instanceof StepOutcome.Done;
        boolean leftFiles = false;
        switch (done) {
            case PREPARE -> workload = new Recovery.Prepared();
            case START -> {
                if (worked) {
                    begin();
                } else {
                    workload = new Recovery.Gone();
                }
            }
            case AWAIT, SHUTDOWN -> {
                if (runs()) {
                    leftFiles = disk.checks.used(DataClaims.of(task).getCopiesList(), disk) && !disk.isReportedEmpty();
                }
                workload = new Recovery.Gone();
            }
            default -> {
                // Nothing on the machine changes.
            }
        }
        TaskStatus next = TaskMachine.after(status, done, outcome, cluster.clock().now());
        become(leftFiles ? LeftFiles.set(next) : next);
    }

    private void begin() {
        workload = new Recovery.Running();
        cluster.workloadListener().becameHealthy(this);
        MachineRules.started(cluster, machine, task);
        cluster.rules().data.started(cluster, machine, task);
        if (ProbeLabels.readiness(task.getSpec()).isPresent()) {
            cluster.after(cluster.chance().millis(0, 10_000), () -> setReady(true));
        }
    }

    /** The workload begins or ceases to pass its readiness probe. */
    void setReady(boolean passes) {
        ready = passes && Program.of(task.getSpec().getContainer().getImage()) != Program.UNREADY;
        details = new ProbeDetails(false, details.lateRoles(), details.promotions());
        probe();
    }

    /** The readiness probe answers late. */
    void setBusy() {
        ready = false;
        details = new ProbeDetails(true, details.lateRoles(), details.promotions());
        probe();
    }

    /** While a workload is impaired, it fails its readiness probe. */
    void setImpaired(boolean so) {
        if (impaired != so) {
            impaired = so;
            probe();
        }
    }

    /** Whether the workload would pass a readiness probe now. */
    boolean answers() {
        return runs() && ready && !impaired;
    }

    void setRoles(List<String> passed) {
        setRoles(passed, ProbeDetails.NONE);
    }

    void setRoles(List<String> passed, ProbeDetails how) {
        roles = passed;
        details = how;
        probe();
    }

    private void probe() {
        if (machine.running() && runs()) {
            become(status);
        }
    }

    private TaskStatus withProbeResults(TaskStatus next) {
        return next.getState() == TaskState.RUNNING && ProbeLabels.readiness(task.getSpec()).isPresent()
                ? new ProbeResults(ready && !impaired, roles)
                        .in(details.in(next).toBuilder().setErr(ready && !impaired ? "" : "not ready").build())
                : next;
    }

    private void become(TaskStatus observed) {
        TaskStatus next = withProbeResults(observed);
        if (!next.equals(status)) {
            status = next;
            told.run();
        }
        goOn();
    }

    /** The workload exits by itself. */
    void end(int exitCode) {
        if (runs()) {
            giveUp();
            done(Step.AWAIT, Program.exit(exitCode, cluster.now()));
        }
    }

    void engineEnds() {
        if (runs()) {
            giveUp();
            done(Step.AWAIT,
                    new StepOutcome.Exited(
                            new TaskExit(OptionalInt.of(0), TaskExit.ENGINE_STOPPED, cluster.now(), true)));
        }
    }

    /** The agent crashes. Executor calls in progress end with it, and may or may not have taken effect. */
    void agentEnds() {
        if (underWay == Step.START && cluster.chance().in(2)) {
            begin();
        }
        giveUp();
    }

    /** The machine crashes. */
    void machineEnds() {
        giveUp();
        workload = new Recovery.Gone();
    }

    /**
     * Recovers the workload after a restart of the agent.
     *
     * @param former the last status in the agent's journal, which may be older than the last reported status
     */
    void recover(TaskStatus former) {
        Instant now = cluster.clock().now();
        status = former;
        become(TaskMachine.recovered(status, workload, desired(), now));
    }

    @Override
    public String toString() {
        return Rules.slot(task) + " " + status.getState() + " in " + underWay + ", to be " + desired();
    }
}
