package io.osmia.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.store.Table;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The README's example with a migration, at the default times, with a leader that dies at each step in turn. */
@Tag("slow")
class DeploymentTest {

    /** @param runs of the migration, including that of the rollback */
    @ParameterizedTest
    @CsvSource(textBlock = """
            steady,    finishing, steady,    SUCCEEDED,   1
            steady,    finishing, missing,   ROLLED_BACK, 2
            steady,    finishing, unhealthy, ROLLED_BACK, 2
            unhealthy, finishing, steady,    ROLLED_BACK, 2
            steady,    finishing, late,      ROLLED_BACK, 2
            late,      finishing, steady,    ROLLED_BACK, 2
            steady,    crashing,  steady,    ROLLED_BACK, 2""")
    void theVerdictStandsWithinFifteenMinutesUnderAnyLeader(String db, String migrate, String web,
            Deployment.State verdict, long runs) {
        for (int step = 1;; step++) {
            SimulatedCluster cluster = shop();
            Deployments deployments = cluster.deployments();
            Map<String, ServiceSpec> before = Deployments.specs(cluster.view());

            deployments.killLeaderAt(step);
            deployments.submit("deploy atomic unattended; db image=%s-2; migrate image=%s-2; web image=%s-2"
                    .formatted(db, migrate, web));
            cluster.run(Duration.ofMinutes(15));

            String seen = "step " + step + ": " + deployments.lines();
            assertThat(deployments.all()).as(seen).map(Deployment::getState).containsExactly(verdict);
            boolean succeeded = verdict == Deployment.State.SUCCEEDED;
            assertThat(Deployments.specs(cluster.view()).equals(before)).as(seen).isNotEqualTo(succeeded);
            assertThat(cluster.machines().stream().flatMap(machine -> machine.workloads().stream())).as(seen)
                    .map(task -> task.getSpec().getContainer().getImage()).hasSize(4)
                    .containsOnly(succeeded ? "steady-2" : "steady");
            assertThat(cluster.view().get(Table.SERVICES, "migrate").getJobStatus().getJobIteration().getIndex())
                    .as(seen).isEqualTo(runs);
            if (!deployments.hasKilledLeader()) {
                assertThat(step).isGreaterThan(10);
                return;
            }
        }
    }

    private static SimulatedCluster shop() {
        SimulatedCluster cluster = new SimulatedCluster(1);
        Users users = new Users(cluster);
        users.join("a");
        // The only writer of data would keep its new image.
        users.create("db", "compose=shop", "local-volume=data", "volume-policy=stay", "writers=several");
        users.create("migrate", "compose=shop", "image=finishing", "completions=1", "restart=none", "depends-on=db");
        users.create("web", "compose=shop", "replicas=3", "order=start-first", "on-failure=rollback",
                "depends-on=migrate");
        cluster.run(Duration.ofMinutes(1));
        return cluster;
    }
}
