package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.client.OsmiaClient;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.network.HostCluster;
import io.osmia.model.TaskFacts;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.ServiceWrite;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Backups of three members that need time to be healthy, and the loss of a machine. The third machine has Podman. */
@LongTest
@ExtendWith({NodeLogs.class, SharedCluster.class})
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class MembersIT {

    @TempDir(factory = OnDisk.class)
    private static Path dir;
    private static VolumeHosts hosts;
    private static HostCluster cluster;

    @BeforeAll
    static void threeMachines() throws Exception {
        hosts = new VolumeHosts(dir, 3);
        cluster = hosts.start();
        hosts.useRepository(dir);
    }

    @AfterEach
    void removeServices() {
        cluster.removeServices();
    }

    @AfterAll
    static void end() {
        hosts.close();
    }

    @Test
    void backupsOfAStackAndBeforeAnUpdateStopNoMember() throws Exception {
        createMembers("shop");
        assertThat(withAllRunning(() -> hosts.osmia("volume backup shop")))
                .contains("shop_db.1 is backed up", "shop_db.2 is backed up", "shop_db.3 is backed up");

        OsmiaClient client = OsmiaClient.over(cluster.manager().channel());
        ServiceSpec before = client.services().get("shop_db").getSpec();
        ServiceSpec.Builder after = before.toBuilder();
        after.getAnnotationsBuilder().putLabels("version", "2");
        SubmitDeploymentRequest update = SubmitDeploymentRequest.newBuilder().setStack("shop").setBackUp(true)
                .addWrites(ServiceWrite.newBuilder().setBefore(before).setAfter(after)).build();
        Deployment ended = withAllRunning(() -> client.deployments().await(client.deployments().submit(update)));

        assertThat(ended.getState()).as("%s", ended).isEqualTo(Deployment.State.SUCCEEDED);
        assertThat(hosts.osmia("volume backups shop").lines()).filteredOn(line -> line.contains("shop_db.")).hasSize(6);
    }

    @Test
    void withoutOneMachineDumpsGoOnAndOtherBackupsWaitUntilItsMemberIsReleased() throws Throwable {
        createMembers("wiki");
        Task lost = memberOn(2);
        String missing = TaskFacts.name(lost, "");
        String survivor = TaskFacts.name(memberOn(1), "");
        List<String> tasks = cluster.running("wiki_db").stream().map(Task::getId).toList();

        whileOff(lost, () -> {
            hosts.awaitOutput("status", "'osmia volume release " + missing + "' starts that replica elsewhere");
            assertThat(hosts.refusal("volume backup " + survivor)).contains(missing, "--allow-unavailable");
            hosts.osmia("service update --backup-command true wiki_db");
            assertThat(hosts.osmia("volume backup wiki")).contains(missing + " is not backed up",
                    survivor + " is backed up");

            cluster.osmia("service", "update", "--label-rm", "osmia.backup.command", "--backup", "@every 30s",
                    "wiki_db");
            hosts.awaitOutput("volume local",
                    "backup, waiting: wiki_db needs 2 of 3 replicas ready, and " + missing + " is on node n2");
            assertThat(cluster.running("wiki_db")).map(Task::getId).hasSameElementsAs(tasks);

            hosts.osmia("node pause n1");
            // The backup of the lost member fails every 30 s, and a release is refused meanwhile.
            HostCluster.await("the release", () -> cluster.manager().cli("volume", "release", missing).code() == 0);
            hosts.awaitOutput("task exec " + missing + " env", "OSMIA_REJOIN=1");
            hosts.osmia("node activate n1");
            HostCluster.await("another backup of a survivor", () -> backupsOf(survivor) > 1);
            assertThat(cluster.running("wiki_db")).filteredOn(task -> tasks.contains(task.getId())).hasSize(2);
        });
    }

    @Test
    void rowsAfterTheRestoredBackupAreKeptUntilTheUserChooses() throws Throwable {
        hosts.create("single", "--backup @yearly --backup-command true --volume single:/data --stop-signal KILL"
                + " --constraint node.hostname==n2", "sleep 9999");
        Task first = hosts.task("single");
        hosts.osmia("service update --constraint-rm node.hostname==n2 single");
        hosts.in(2, "single", "echo saved >rows");
        hosts.osmia("volume backup single.1");
        hosts.in(2, "single", "echo later >>rows");

        whileOff(first, () -> {
            assertThat(hosts.osmia("volume restore single.1 n1")).containsPattern("has the data of 2\\S+Z, .* ago");
            assertThat(hosts.refusal("volume discard single.1")).contains("may have newer writes");
        });

        assertThat(hosts.awaitOutput("status", "volume single on node n2 (1 KiB, last write 2"))
                .contains("the restored backup is from 2");
        assertThat(hosts.refusal("volume discard single.1")).contains("has newer writes on node n2");
        hosts.osmia("volume return single.1");
        hosts.awaitOutput("task exec single.1 cat /data/rows", "saved later");
    }

    private static void createMembers(String stack) throws Exception {
        hosts.create(stack + "_db",
                ("--label com.docker.stack.namespace=%s --replicas 3 --max-unavailable 1 --backup @yearly"
                        + " --volume %1$s-{{.Task.Slot}}:/data --stop-signal KILL --update-monitor 1s"
                        + " --health-cmd </healthy --health-interval 2s --health-start-period 2m").formatted(stack),
                "echo row >>/data/rows; sleep 5; touch /healthy; sleep 9999");
        HostCluster.await("three members", () -> cluster.running(stack + "_db").size() == 3);
    }

    private static Task memberOn(int host) {
        return cluster.running("wiki_db").stream().filter(task -> cluster.hostOf(task) == host).findFirst()
                .orElseThrow();
    }

    private static long backupsOf(String slot) {
        return cluster.manager().cli("volume", "backups", slot).out().lines().filter(line -> line.contains(slot))
                .count();
    }

    /** Requires that no member stops during the work. */
    private static <T> T withAllRunning(Callable<T> work) throws Exception {
        FutureTask<T> result = new FutureTask<>(work);
        Thread.startVirtualThread(result);
        LongSummaryStatistics running = new LongSummaryStatistics();
        Awaitility.await().atMost(Duration.ofMinutes(5)).pollInterval(Duration.ofMillis(500)).until(() -> {
            running.accept(cluster.running("shop_db").stream().filter(TaskFacts::isRunning).count());
            return result.isDone();
        });
        T value = result.get();
        assertThat(running.getMin()).as("the fewest running members; %s", value).isEqualTo(3);
        return value;
    }

    /** Turns the second machine off, with this task. */
    private static void whileOff(Task task, Executable work) throws Throwable {
        cluster.whileStopped(2, () -> {
            hosts.engine(2).post("/containers/" + task.getStatus().getContainer().getContainerId() + "/kill", "");
            hosts.awaitOutput("status", "tasks are on nodes that are down: n2");
            work.execute();
        });
    }
}
