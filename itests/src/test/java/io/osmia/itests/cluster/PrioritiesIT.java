package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.problems.Operator;
import io.osmia.model.Displacement;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three full nodes, of which the one with the important service dies. */
@LongTest
class PrioritiesIT {

    private static final String SEAT = "--generic-node-resources=seat=1";
    private static final String SLEEP = " --generic-resources seat=1 osmia/host sleep 1000";
    private static final Duration GRACE = Duration.ofSeconds(10);

    @TempDir(factory = OnDisk.class)
    Path dir;

    @Test
    void theImportantServiceRunsWithin30SecondsAlthoughItsVictimUsesItsGracePeriod() throws Exception {
        try (Cluster cluster = Cluster.in(dir)) {
            Node manager = cluster.found("alpha", SEAT);
            cluster.joinWorker("beta", SEAT);
            Operator operator = new Operator(manager);
            operator.runs(
                    "service create --name batch --replicas 2 --restart-condition none --generic-resources seat=1 osmia/host sh -c",
                    "trap '' TERM; sleep 1000");
            Node dying = cluster.joinWorker("gamma", SEAT);
            cluster.awaitAllReady();
            cluster.awaitRunning(2, Node.SOON);
            operator.runs("service create --name db" + SLEEP);
            List<Task> before = cluster.awaitRunning(3, Node.SOON);

            operator.runs("service update db --priority 100");
            String plan = manager.cli("cluster", "what-if", "--down", "gamma").out();
            assertThat(plan).containsPattern("batch.. on .* is preempted by db.1")
                    .containsPattern("db.1 on .* preempts batch").contains("insufficient resources");
            assertThat(manager.cli("cluster", "what-if", "--any-one-down").out()).contains("is preempted by db.1");
            assertThat(manager.running()).extracting(Task::getId)
                    .hasSameElementsAs(before.stream().map(Task::getId).toList());

            dying.kill();
            operator.awaits("node ls", "(?i)gamma.* DOWN");
            Instant down = Times.of(cluster.object(dying).orElseThrow().getMeta().getUpdatedAt());
            operator.awaits("task why db.1", "(?s)RUNNING .*Priority: it preempts batch");

            Task db = manager.running().stream().filter(task -> !Displacement.awaitedIds(task).isEmpty()).findFirst()
                    .orElseThrow();
            Duration outage = Duration.between(down, Times.of(db.getStatus().getAppliedAt()));
            System.out.println("db runs " + outage.toMillis() + " ms after its node was DOWN");
            assertThat(outage).isBetween(GRACE, Duration.ofSeconds(30));
            Task victim = manager.tasks().stream().filter(Displacement::isVictim).findFirst().orElseThrow();
            assertThat(plan).contains(Displacement.name(victim) + " on ");
            assertThat(operator.runs("task why " + victim.getId())).contains("SHUTDOWN",
                    "Priority: it is preempted by db.1");
            System.out.println(plan + operator.runs("task why db.1") + operator.runs("task why " + victim.getId())
                    + operator.runs("service ps batch -a"));

            dying.launch();
            operator.awaits("task why " + Displacement.name(victim), "RUNNING .* on gamma");
        }
    }
}
