package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.JobRun;
import io.osmia.wire.osmia.JobsGrpc;
import io.osmia.wire.osmia.ListJobRunsRequest;
import io.osmia.wire.swarmkit.ListTasksRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules 3.3.7 to 3.3.11 on three managers. */
class PeriodicJobIT {

    @TempDir(factory = OnDisk.class)
    Path dir;

    /** The job runs seen so far. The test collects them, because the cluster keeps only the last runs and tasks. */
    private final Map<Instant, JobRun> seen = new TreeMap<>();
    private final Set<String> tasks = new TreeSet<>();

    @Test
    void eachDueTimeStartsOneRunOverTheDeathOfTheLeader() throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir)) {
            Node leader = cluster.foundAsProcess("m1");
            Node other = cluster.joinManager("m2");
            cluster.joinManager("m3");
            Distribution.Result refused =
                    other.cli("service", "create", "--name", "never", "--schedule", "0 0 30 2 *", "osmia/host", "true");
            assertThat(refused.err()).contains("osmia.schedule='0 0 30 2 *': this date");
            String id = other.cli("service", "create", "--name", "tick", "--schedule", "@every 2s",
                    "--constraint", "node.id!=" + leader.id().orElseThrow(),
                    "osmia/host", "true").out().strip();
            awaitSuccesses(other, id, 2);
            assertThat(other.cli("service", "ls").out()).contains("Next Run");

            cluster.leadBy(leader).kill();
            awaitSuccesses(other, id, successes() + 3);
            assertThat(other.cli("service", "update", "tick", "--schedule-suspended", "--wait").code()).isZero();
            Awaitility.await("the last run has ended").atMost(Node.SOON).ignoreExceptions()
                    .until(() -> collect(other, id).stream()
                            .noneMatch(run -> run.getResult() == JobRun.Result.RUNNING));

            assertThat(tasks).hasSize(successes());
            List<JobRun> runs = List.copyOf(seen.values());
            for (int i = 1; i < runs.size(); i++) {
                Instant expected = Times.of(runs.get(i - 1).getDue()).plusSeconds(2);
                if (runs.get(i - 1).getResult() != JobRun.Result.MISSED) {
                    assertThat(Times.of(runs.get(i).getDue())).as("%s", runs).isEqualTo(expected);
                }
            }

            assertThat(other.cli("service", "run", "--wait", "tick").code()).isZero();
            collect(other, id);
            assertThat(other.cli("service", "runs", "tick").lines().get(2))
                    .containsPattern("UTC \\(by hand\\) +succeeded");
            assertThat(tasks).hasSize(successes());
            eachWaitEndsWithItsOwnRun(other);
        }
    }

    /** The job succeeds only while a file exists. */
    private void eachWaitEndsWithItsOwnRun(Node manager) throws Exception {
        Path file = dir.resolve("input");
        for (String kind : List.of("--schedule=@yearly", "--mode=replicated-job")) {
            String id = manager.cli("service", "create", "--name", "once", kind, "--restart-condition", "none",
                    "osmia/host", "test", "-e", file.toString()).out().strip();
            Files.createFile(file);
            assertThat(manager.cli("service", "run", "--wait", id).code()).as(kind).isZero();
            Files.delete(file);
            Distribution.Result failed = manager.cli("service", "run", "--wait", id);
            assertThat(failed.code()).as(kind).isNotZero();
            assertThat(failed.err()).containsPattern("job once has (failed|ended with 0 of 1)");
            assertThat(manager.cli("service", "rm", id).code()).isZero();
        }
    }

    private int successes() {
        return (int) seen.values().stream().filter(run -> run.getResult() == JobRun.Result.SUCCEEDED).count();
    }

    private void awaitSuccesses(Node manager, String id, int count) {
        Awaitility.await(count + " runs have succeeded").atMost(Node.SOON).ignoreExceptions().until(() -> {
            collect(manager, id);
            return successes() >= count;
        });
    }

    private List<JobRun> collect(Node manager, String id) {
        List<JobRun> runs = JobsGrpc.newBlockingStub(manager.channel()).withDeadlineAfter(5, TimeUnit.SECONDS)
                .listJobRuns(ListJobRunsRequest.newBuilder().addServiceIds(id).build())
                .getJobs(0)
                .getRunsList();
        runs.forEach(run -> seen.put(Times.of(run.getDue()), run));
        manager.linearizable().listTasks(ListTasksRequest.getDefaultInstance()).getTasksList()
                .forEach(task -> tasks.add(task.getId()));
        return runs;
    }
}
