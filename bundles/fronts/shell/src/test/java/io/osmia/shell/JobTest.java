package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.ListServiceStatusesResponse.ServiceStatus;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The output of {@code service ls} and {@code --wait} for jobs. */
class JobTest {

    private Cli cli;
    private final Service sum = job("sum1id", "sum", 3);

    @BeforeEach
    void fillNode() throws IOException {
        cli = new Cli();
        cli.control.services.add(sum);
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    private static Service job(String id, String name, long completions) {
        Service.Builder job = Samples.service(id, name, 1).toBuilder();
        job.getSpecBuilder().getReplicatedJobBuilder().setTotalCompletions(completions).setMaxConcurrent(1);
        job.getJobStatusBuilder().getJobIterationBuilder().setIndex(2);
        return job.build();
    }

    private static Task task(String id, Service job, int slot, TaskState state) {
        Task.Builder task = Samples.task(id, job, slot, state).toBuilder().setDesiredState(TaskState.COMPLETE);
        task.getJobIterationBuilder().setIndex(2);
        return task.build();
    }

    private static Task givenUp(String id, Service job, int slot) {
        return Samples.failing(task(id, job, slot, TaskState.FAILED), "task: non-zero exit (3)").toBuilder()
                .setDesiredState(TaskState.SHUTDOWN)
                .build();
    }

    private Cli.Result runAgain() {
        return cli.run("service", "update", "sum", "--force", "--wait", "--timeout", "10s");
    }

    @Test
    void lsShowsWhatRunsAndWhatHasCompleted() {
        Service.Builder sweep = Samples.service("sweep1id", "sweep", 1).toBuilder();
        sweep.getSpecBuilder().getGlobalJobBuilder();
        cli.control.services.add(sweep.build());
        cli.control.statuses.add(status("sum1id", 1, 2));
        cli.control.statuses.add(status("sweep1id", 2, 3));
        cli.control.tasks.add(task("t1", sum, 2, TaskState.RUNNING));
        assertThat(cli.run("service", "ls").out()).isEqualTo("""
                ID        Name   Image       Replicas
                --        ----   -----       --------
                sum1id    sum    osmia/host  1/1 (2/3 completed)
                sweep1id  sweep  osmia/host  0/2 (3/5 completed)
                """);
    }

    @Test
    void theFirstTaskHasASlotUnlessTheJobRunsOnEachNode() {
        Service.Builder sweep = Samples.service("sweep1id", "sweep", 1).toBuilder();
        sweep.getSpecBuilder().getGlobalJobBuilder();
        cli.control.services.add(sweep.build());
        cli.control.nodes.add(Samples.node("node1id", "one", NodeStatus.State.READY));
        cli.control.tasks.add(task("t0", sum, 0, TaskState.RUNNING));
        cli.control.tasks.add(task("t1", sweep.build(), 0, TaskState.RUNNING));
        cli.prints("""
                ID  Service    Desired State  Last State              Node
                --  -------    -------------  ----------              ----
                t0  sum.0      COMPLETE       RUNNING 30 seconds ago  one
                t1  sweep.one  COMPLETE       RUNNING 30 seconds ago  one
                """, "task", "ls");
        assertThat(cli.run("task", "inspect", "sum.0").out()).containsPattern("Slot +: 0");
        assertThat(cli.run("task", "inspect", "sweep.one").out()).doesNotContainPattern("Slot +:");
        assertThat(cli.run("task", "ls", "-q", "--filter", "name=sum.0").out()).isEqualTo("t0\n");
        assertThat(cli.run("task", "why", "sweep.one").out()).startsWith("sweep.node1id: RUNNING");
    }

    private static ServiceStatus status(String job, long desired, long completed) {
        return ServiceStatus.newBuilder()
                .setServiceId(job)
                .setDesiredTasks(desired)
                .setCompletedTasks(completed)
                .build();
    }

    @Test
    void waitsUntilAllTasksOfThisRunHaveCompleted() {
        Task former = task("old", sum, 2, TaskState.COMPLETE);
        cli.control.tasks.add(former.toBuilder().clearJobIteration().build());
        cli.meanwhile = () -> {
            int done = (int) (cli.now().getEpochSecond() - Cli.NOW) / 2;
            if (done > cli.control.tasks.size() - 1 && done <= 3) {
                cli.control.tasks.add(task("t" + done, sum, done - 1, TaskState.COMPLETE));
            }
        };
        Cli.Result result = runAgain();
        assertThat(result.code()).isZero();
        assertThat(result.err()).isEqualTo("""
                0 of 3 tasks completed
                1 of 3 tasks completed
                2 of 3 tasks completed
                3 of 3 tasks completed
                """);
        assertThat(cli.now().getEpochSecond()).isEqualTo(Cli.NOW + 6);
    }

    @Test
    void failsWhenASlotWasGivenUpAndTheRestIsDone() {
        cli.control.tasks.add(task("t1", sum, 0, TaskState.COMPLETE));
        cli.control.tasks.add(givenUp("t2", sum, 1));
        cli.control.tasks.add(task("t3", sum, 2, TaskState.RUNNING));
        cli.meanwhile = () -> {
            if (cli.now().getEpochSecond() == Cli.NOW + 4) {
                cli.control.tasks.set(2, task("t3", sum, 2, TaskState.COMPLETE));
            }
        };
        Cli.Result result = runAgain();
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err())
                .endsWith(
                        "osmia: job sum has ended with 2 of 3 tasks completed, and its restart policy does not restart it"
                                + ": sum.1 (FAILED: task: non-zero exit (3)); see 'osmia service ps --all sum'\n");
        assertThat(cli.now().getEpochSecond()).isEqualTo(Cli.NOW + 6);
    }

    @Test
    void tellsWhatIsMissingWhenTimeIsOver() {
        cli.control.tasks.add(
                Samples.failing(task("t1", sum, 1, TaskState.PENDING), "no suitable node (1 node full)"));
        Cli.Result result = runAgain();
        assertThat(result.code()).isEqualTo(4);
        assertThat(result.err())
                .endsWith("osmia: job sum is not complete after 10 s: 0 of 3 tasks completed; missing: sum.1"
                        + " (waiting: no suitable node (1 node full)); see 'osmia service ps --all sum'\n");
    }

    @Test
    void aRunWaitsForTheOneBefore() {
        Task former = task("old", sum, 1, TaskState.RUNNING);
        cli.control.tasks.add(former.toBuilder().clearJobIteration().build());
        assertThat(runAgain().err())
                .startsWith("0 of 3 tasks completed; tasks of the previous run have to stop first\n")
                .contains("missing: tasks of the previous run have not stopped yet");
    }

    @Test
    void aGlobalJobIsCompleteWhenItHasRunOnEachNodeThatTakesTasks() {
        Service.Builder sweep = sum.toBuilder();
        sweep.getSpecBuilder().getGlobalJobBuilder();
        cli.control.services.set(0, sweep.build());
        cli.control.nodes.add(Samples.node("node1id", "one", NodeStatus.State.READY));
        cli.control.nodes.add(Samples.node("node2id", "two", NodeStatus.State.READY));
        cli.control.nodes.add(Samples.node("node3id", "three", NodeStatus.State.DOWN));
        cli.control.tasks.add(task("t1", sum, 0, TaskState.COMPLETE));
        assertThat(runAgain().code()).isEqualTo(4);
        cli.control.tasks.add(
                task("t2", sum, 0, TaskState.COMPLETE).toBuilder().setNodeId("node2id").build());
        assertThat(runAgain().code()).isZero();
    }
}
