package io.osmia.simulation;

import io.osmia.agent.internal.task.Step;
import io.osmia.agent.internal.task.StepOutcome;
import io.osmia.agent.internal.task.TaskMachine;
import io.osmia.api.executor.Recovery;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.time.Instant;

/** A task on its node: the agent's own rules of progress above a workload that does what its {@link Program} says. */
final class Job {

    private final SimulatedCluster cluster;
    private final Agent agent;
    private final Runnable told;
    private Task task;
    private TaskStatus status;
    private Recovery workload = new Recovery.Gone();
    private boolean removed;

    /** Grows with each step: the outcome of one that was given up is nobody's. */
    private int step;

    private Step underWay = Step.REST;

    /** @param told after the status has changed */
    Job(SimulatedCluster cluster, Agent agent, Task task, Runnable told) {
        this.agent = agent;
        this.cluster = cluster;
        this.task = task;
        this.told = told;
        this.status = task.getStatus();
    }

    Task task() {
        return task;
    }

    TaskStatus status() {
        return status;
    }

    boolean runs() {
        return workload instanceof Recovery.Running;
    }

    /** Whether nothing is left of it. */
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

    /** Whether it is to start, and its agent has not admitted it yet. */
    boolean waits() {
        return underWay == Step.REST && TaskMachine.next(status.getState(), desired()) != Step.REST;
    }

    boolean ending() {
        return desired().getNumber() >= TaskState.SHUTDOWN_VALUE;
    }

    private TaskState desired() {
        return removed ? TaskState.REMOVE : task.getDesiredState();
    }

    /** The manager wants it otherwise, or tells it again. */
    void assign(Task again) {
        boolean changed = again.getDesiredState() != task.getDesiredState();
        task = again;
        if (changed) {
            giveUp();
        }
        goOn();
    }

    /** It is no longer this node's. */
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
        if (underWay != Step.REST) {
            return;
        }
        Step next = TaskMachine.next(status.getState(), desired());
        boolean starts = next == Step.BEGIN_START || next == Step.START;
        if (next == Step.REST || (starts && !runs() && !agent.admits(this))) {
            return;
        }
        underWay = next;
        int mine = ++step;
        Program program = Program.of(task.getSpec().getContainer().getImage());
        cluster.after(program.time(next, cluster.chance()), () -> {
            if (mine == step) {
                underWay = Step.REST;
                done(next, program.outcome(next, cluster.chance(), cluster.now()));
            }
        });
    }

    private void done(Step done, StepOutcome outcome) {
        boolean worked = outcome instanceof StepOutcome.Done;
        switch (done) {
            case PREPARE -> workload = new Recovery.Prepared();
            case START -> {
                if (worked) {
                    begin();
                } else {
                    workload = new Recovery.Gone();
                }
            }
            case AWAIT, SHUTDOWN -> workload = new Recovery.Gone();
            default -> {
                // Nothing on the machine changes.
            }
        }
        become(TaskMachine.after(status, done, outcome, cluster.clock().now()));
    }

    private void begin() {
        workload = new Recovery.Running();
        MachineRules.started(cluster, agent, task);
    }

    private void become(TaskStatus next) {
        if (!next.equals(status)) {
            status = next;
            told.run();
        }
        goOn();
    }

    /** The workload ends, and nobody did it. */
    void end(int exitCode) {
        if (runs()) {
            giveUp();
            done(Step.AWAIT, Program.exit(exitCode, cluster.now()));
        }
    }

    /** The agent ends; calls that are under way end with it, and may have done their work or not. */
    void agentEnds() {
        if (underWay == Step.START && cluster.chance().in(2)) {
            begin();
        }
        giveUp();
    }

    /** The machine ends. */
    void machineEnds() {
        giveUp();
        workload = new Recovery.Gone();
    }

    /**
     * The agent is there again, and looks for the workload.
     *
     * @param former what it had written down last; may be older than what it had reported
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
