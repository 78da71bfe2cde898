package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.core.ThrowingRunnable;

/** Releases that exhaust all machines. The site and the database answer throughout, and a rollback ends the release. */
final class BadReleases {

    private static final String DEPLOY = "osmia stack deploy -c /media/release.yml ";
    private static final String DAEMONS = "systemctl show -p Id,MainPID osmia docker containerd";
    private static final String OTHER_TASKS = "docker ps --format '{{.Names}}' | grep -v release_app";

    /** Twice the time after which a silent node is DOWN. */
    private static final Duration LOAD = Duration.ofSeconds(30);
    private static final Duration ELECTION = Duration.ofSeconds(30);
    private static final Duration ROLLBACK = Duration.ofSeconds(60);

    private BadReleases() {}

    static void spin(GuideCluster cluster, Machine machine) throws Exception {
        // A node that has just started needs more CPU time, since its code is not compiled yet.
        for (Machine each : cluster.machines) {
            each.sh("systemctl restart osmia");
            each.applyCpuWeight();
            cluster.awaitWhole();
        }
        // The problem may name no tasks: without controllers in the machines, Docker counts nothing.
        release(cluster, machine, "cpu", 30, () -> assertThat(machine.sh("osmia status"))
                .contains("node-pressure"));
    }

    static void eatMemory(GuideCluster cluster, Machine machine) throws Exception {
        MemoryGroups memory = cluster.site.memory;
        for (Machine each : cluster.machines) {
            each.shiftOomScores();
            cluster.afterEvent(() -> memory.removeLimit(each));
            memory.limit(each, "1G");
            each.sh("mount --bind /srv/lxcfs/proc/meminfo /proc/meminfo");
            cluster.afterEvent(() -> each.sh("umount --lazy /proc/meminfo"));
        }
        release(cluster, machine, "memory", 3, () -> {
            List<String> status = machine.sh("osmia status").lines().toList();
            for (Machine each : cluster.machines) {
                assertThat(status)
                        .anyMatch(line -> line.matches(".*node " + each + ": task release_app.* was evicted.*"));
            }
        });
        for (Machine each : cluster.machines) {
            assertThat(memory.kills(each)).as("processes that the kernel has killed on %s", each).isZero();
        }
    }

    static void saturateDisk(GuideCluster cluster, Machine machine) throws Exception {
        release(cluster, machine, "disk", 3, () -> {});
    }

    /** @param exhausted passes once the running tasks have their full effect */
    private static void release(GuideCluster cluster, Machine machine, String resource, int replicas,
            ThrowingRunnable exhausted) throws Exception {
        String badTasks = "docker ps -q -f label=takes=" + resource;
        cluster.afterEvent(() -> remove(cluster, machine, badTasks));
        machine.sh(DEPLOY + "release");
        List<String> daemons = cluster.onAll(DAEMONS);
        List<String> tasks = cluster.onAll(OTHER_TASKS);

        machine.sh("TAKES=%s REPLICAS=%d %s --detach --no-atomic release".formatted(resource, replicas, DEPLOY));
        Site.await("the tasks of the release", () -> assertThat(cluster.onAll(badTasks)).hasSize(replicas));
        Site.await("the lack of " + resource, exhausted);
        Site.progress("the release runs");
        Site.throughout(LOAD, () -> Site.await("a leader", ELECTION, () -> GuideCluster.assertLeader(machine)));

        Site.progress("rollback");
        machine.sh("osmia service rollback release_app");
        Site.await("the end of the release", ROLLBACK, () -> assertThat(cluster.onAll(badTasks)).isEmpty());
        Site.progress("the release has ended");

        SoftAssertions all = new SoftAssertions();
        all.assertThat(cluster.onAll(DAEMONS)).as("daemons").isEqualTo(daemons);
        all.assertThat(cluster.onAll(OTHER_TASKS)).as("other tasks").hasSameElementsAs(tasks);
        all.check(() -> cluster.clients.assertNoRequestFailed(cluster.machines));
        all.check(cluster.clients::assertNoWriteFailed);
        all.assertAll();
    }

    /** Pauses the tasks first, in case they keep the managers from working. */
    private static void remove(GuideCluster cluster, Machine machine, String badTasks) {
        Site.await("the removal of the release", () -> {
            cluster.onAll(badTasks + " -f status=running | xargs -r docker pause");
            machine.sh("osmia stack rm release || true");
            assertThat(cluster.onAll("docker ps -q -f name=release_app")).isEmpty();
        });
    }
}
