package io.osmia.simulation;

import io.osmia.model.AddressWait;
import io.osmia.model.ContainerTasks;
import io.osmia.model.DataClaims;
import io.osmia.settings.ProbeLabels;
import io.osmia.store.Table;
import io.osmia.wire.Unconfirmed;
import io.osmia.wire.osmia.DataClaim;
import io.osmia.wire.swarmkit.AssignmentChange;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import io.osmia.wire.swarmkit.UpdateTaskStatusRequest.TaskStatusUpdate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The simulated agent of a {@link Machine}: applies assignments to its tasks, and keeps and reports their statuses. */
final class Agent {

    private final SimulatedCluster cluster;
    private final Machine machine;
    private final AgentSession session;
    /** The machine's tasks by id. Their workloads outlive the agent. */
    private final SortedMap<String, SimulatedTask> jobs;

    /** The task statuses that survive a restart of the agent. */
    private final Map<String, TaskStatus> journal = new TreeMap<>();

    private final Set<String> unreported = new HashSet<>();
    /** The volumes that the manager has assigned to this node, and those that it has asked the node to release. */
    private final Set<String> volumes = new HashSet<>();
    private final Set<String> leaving = new TreeSet<>();
    private boolean applying;

    Agent(SimulatedCluster cluster, Machine machine, SortedMap<String, SimulatedTask> jobs) {
        this.cluster = cluster;
        this.machine = machine;
        this.jobs = jobs;
        this.session = new AgentSession(cluster, machine);
    }

    void start() {
        jobs.forEach((task, job) -> job.recover(journal.getOrDefault(task, job.status())));
        unreported.addAll(jobs.keySet());
        session.connect();
    }

    void kill() {
        session.close();
        jobs.values().forEach(SimulatedTask::agentEnds);
        volumes.clear();
        leaving.clear();
    }

    void reconnect() {
        session.reconnect();
    }

    void sessionBegins() {
        jobs.values().stream().map(SimulatedTask::task).filter(this::needsRepetition)
                .forEach(task -> unreported.add(task.getId()));
    }

    /** Whether the job may start: it has its volumes (rule 9.7.8), and its slot is free (rule 6.14.9). */
    boolean admits(SimulatedTask job) {
        return !applying
                && volumes.containsAll(MachineRules.volumes(job.task()))
                && jobs.values().stream().noneMatch(other -> other.mayRun()
                        && other.ending()
                        && Rules.sameSlot(other.task(), job.task()))
                && !waitsForWriter(job.task());
    }

    /** Rule 4.9.7. */
    private boolean waitsForWriter(Task task) {
        DataClaim claim = DataClaims.of(task);
        return claim.getExclusive() && jobs.values().stream().anyMatch(other -> other.isUsing()
                && (other.ending() || claim.getAfterTaskIdsList().contains(other.task().getId()))
                && !Collections.disjoint(Disk.written(task), Disk.written(other.task())));
    }

    /** A real agent repeats all statuses in a new session. For other tasks that matters only if the state differs; see {@link #apply}. */
    private boolean needsRepetition(Task task) {
        return ProbeLabels.readiness(task.getSpec()).isPresent()
                || (cluster.view().get(Table.TASKS, task.getId()) instanceof Task stored
                        && Unconfirmed.is(stored.getStatus()));
    }

    void assigned(List<AssignmentChange> changes, boolean complete) {
        if (complete) {
            cluster.history().add("  %s has its tasks", machine.id());
            machine.reportVolumes();
            volumes.clear();
        }
        Set<String> named = new HashSet<>();
        // The real agent decides on a start only after it has seen the whole message.
        applying = true;
        for (AssignmentChange change : changes) {
            if (change.getAssignment().hasVolume()) {
                String volume = change.getAssignment().getVolume().getId();
                boolean given = change.getAction() == AssignmentChange.AssignmentAction.UPDATE;
                (given ? volumes : leaving).add(volume);
                (given ? leaving : volumes).remove(volume);
            }
            if (change.getAssignment().hasTask()) {
                Task task = change.getAssignment().getTask();
                named.add(task.getId());
                apply(task, change.getAction() == AssignmentChange.AssignmentAction.REMOVE);
            }
        }
        if (complete) {
            jobs.keySet().stream().filter(task -> !named.contains(task)).toList().forEach(this::remove);
        }
        applying = false;
        proceed();
        report();
    }

    /** Resumes the waiting tasks, and releases the volumes that no task uses any more. */
    private void proceed() {
        if (!machine.running()) {
            return;
        }
        jobs.values().forEach(SimulatedTask::goOn);
        for (String volume : List.copyOf(leaving)) {
            if (session.isOpen() && jobs.values().stream()
                    .noneMatch(job -> job.isUsing() && MachineRules.volumes(job.task()).contains(volume))) {
                leaving.remove(volume);
                session.reportUnpublished(volume);
            }
        }
    }

    private void apply(Task task, boolean removed) {
        Rules.require(!ContainerTasks.is(task), "an agent gets no task of a container", task);
        Rules.require(!machine.description().getEngine().equals(Machine.STOCK) || !AddressWait.is(task),
                "a stock worker gets no task that waits for an address", task);
        SimulatedTask job = jobs.get(task.getId());
        if (removed) {
            remove(task.getId());
        } else if (job != null) {
            if (job.status().getStateValue() > task.getStatus().getStateValue()) {
                unreported.add(task.getId());
            }
            job.assign(task);
        } else {
            SimulatedTask fresh = new SimulatedTask(cluster, machine, task, () -> changed(task.getId()));
            jobs.put(task.getId(), fresh);
            fresh.recover(task.getStatus());
        }
    }

    private void remove(String task) {
        SimulatedTask job = jobs.get(task);
        if (job != null) {
            job.remove();
            forgetIfGone(task, job);
        }
    }

    private boolean forgetIfGone(String task, SimulatedTask job) {
        if (job.gone()) {
            jobs.remove(task);
            journal.remove(task);
            unreported.remove(task);
        }
        return job.gone();
    }

    private void changed(String task) {
        SimulatedTask job = jobs.get(task);
        if (job != null && job.status().getStateValue() > TaskState.RUNNING_VALUE
                && (!leaving.isEmpty() || jobs.values().stream().anyMatch(SimulatedTask::waits))) {
            cluster.after(Duration.ZERO, this::proceed);
        }
        if (job == null || forgetIfGone(task, job)) {
            return;
        }
        // A crash may lose the last write.
        if (!cluster.messageIsLost()) {
            journal.put(task, job.status());
        }
        unreported.add(task);
        cluster.after(Duration.ofMillis(1), this::report);
    }

    private void report() {
        if (unreported.isEmpty() || !session.canReport()) {
            return;
        }
        Map<String, TaskStatus> sent = new TreeMap<>();
        jobs.forEach((task, job) -> {
            if (unreported.contains(task)) {
                sent.put(task, job.status());
            }
        });
        List<TaskStatusUpdate> updates = new ArrayList<>();
        sent.forEach((task, status) -> updates.add(
                TaskStatusUpdate.newBuilder().setTaskId(task).setStatus(status).build()));
        session.report(updates, () -> {
            sent.forEach((task, status) -> {
                SimulatedTask job = jobs.get(task);
                if (job == null || job.status().equals(status)) {
                    unreported.remove(task);
                }
            });
            report();
        });
    }

    @Override
    public String toString() {
        return session + ", has to report " + unreported;
    }
}
