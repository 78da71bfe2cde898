package io.osmia.control.admission;

import static io.osmia.control.internal.TestCluster.refusalOf;
import static io.osmia.control.internal.TestCluster.spec;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.control.calls.TeamCalls;
import io.osmia.control.internal.TestCluster;
import io.osmia.model.Ownership;
import io.osmia.store.Table;
import io.osmia.wire.osmia.SetTeamRequest;
import io.osmia.wire.osmia.Team;
import io.osmia.wire.osmia.TeamResources;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateConfig;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TeamQuotasTest {

    private static final long MIB = 1 << 20;

    private final TestCluster cluster = new TestCluster();
    private final Team.Builder team = Team.newBuilder().setName("shop").addStacks("shop*");
    private long teamVersion;

    @AfterEach
    void close() {
        cluster.close();
    }

    private void quota(long tasks, long mebibytes) {
        team.getQuotaBuilder().setTasks(tasks).setMemoryBytes(mebibytes * MIB);
        teamVersion = new TeamCalls(cluster.access())
                .set(SetTeamRequest.newBuilder().setTeam(team).setVersion(teamVersion).build()).getVersion();
    }

    private TeamResources used() {
        return TeamQuotas.used(cluster.store.view(), team.build());
    }

    private static ServiceSpec.Builder service(String name, long replicas, long mebibytes) {
        ServiceSpec.Builder spec = spec("shop_" + name);
        spec.getAnnotationsBuilder().putLabels(Ownership.STACK_LABEL, "shop");
        spec.getReplicatedBuilder().setReplicas(replicas);
        spec.getTaskBuilder().getResourcesBuilder().getLimitsBuilder().setMemoryBytes(mebibytes * MIB);
        return spec;
    }

    private String create(ServiceSpec.Builder spec) {
        return cluster.api.createService(CreateServiceRequest.newBuilder().setSpec(spec).build()).getService().getId();
    }

    private void update(String id, ServiceSpec.Builder spec) {
        cluster.api.updateService(UpdateServiceRequest.newBuilder().setServiceId(id).setSpec(spec)
                .setServiceVersion(cluster.get(Table.SERVICES, id).getMeta().getVersion()).build());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"plain|x|3", "osmia.update.canary|2|5", "osmia.update.order|blue-green|6",
        "osmia.autoscale|max=9,cpu=70%|9"})
    void aServiceCountsWithTheMostThatItCanRun(String label, String value, long tasks) {
        ServiceSpec.Builder spec = service("web", 3, 100);
        spec.getAnnotationsBuilder().putLabels(label, value);
        quota(tasks - 1, 0);
        assertThat(refusalOf(() -> create(spec))).contains("would use " + tasks + " tasks",
                "osmia team update shop --tasks");
        quota(tasks, tasks * 100);
        create(spec);
        assertThat(used().getMemoryBytes()).isEqualTo(tasks * 100 * MIB);
    }

    @Test
    void concurrentCreationsFillTheQuotaExactly() throws InterruptedException {
        quota(10, 0);
        try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
            assertThat(threads.invokeAll(IntStream.range(0, 40)
                    .<Callable<String>>mapToObj(i -> () -> create(service("s" + i, 2, 0))).toList()))
                    .filteredOn(result -> result.state() == Future.State.SUCCESS).hasSize(5);
        }
    }

    @Test
    void aboveALoweredQuotaOnlyGrowthIsRefused() {
        quota(10, 0);
        String web = create(service("web", 8, 0));
        quota(2, 100);
        ServiceSpec.Builder newer = service("web", 8, 0);
        newer.getTaskBuilder().getContainerBuilder().setImage("newer");
        update(web, newer);
        update(web, service("web", 7, 0));
        assertThat(refusalOf(() -> update(web, newer))).contains("has a quota");
    }

    @Test
    void aServiceWithoutASizeOrWithAnOverflowingOneIsRefused() {
        quota(0, 100);
        assertThat(refusalOf(() -> create(service("web", 1, 0)))).contains("--limit-memory");
        assertThat(refusalOf(() -> create(service("web", 4, 1L << 42)))).contains("would use");
        String web = create(service("web", 1, 100));
        assertThat(refusalOf(() -> update(web, service("web", 1, 0)))).contains("--limit-memory");
    }

    @Test
    void aLargerSpecCountsAgainWhenAFailureWouldBringItBack() {
        quota(10, 0);
        String web = create(service("web", 10, 10));
        cluster.put(Table.TASKS,
                Task.newBuilder().setId("old").setServiceId(web).setDesiredState(TaskState.RUNNING).build());
        update(web, service("web", 1, 20));
        cluster.replace(Table.SERVICES, cluster.get(Table.SERVICES, web).toBuilder()
                .setUpdateStatus(UpdateStatus.newBuilder().setState(UpdateStatus.UpdateState.PAUSED)).build());
        create(service("db", 9, 10));

        ServiceSpec.Builder returning = service("web", 1, 30);
        returning.getUpdateBuilder().setFailureAction(UpdateConfig.FailureAction.ROLLBACK);
        assertThat(refusalOf(() -> update(web, returning))).contains("would use 19 tasks");
    }

    @Test
    void aStagedUpdateCountsTheOldSetThatItBringsBack() {
        quota(10, 0);
        String web = create(service("web", 6, 10));
        cluster.put(Table.TASKS,
                Task.newBuilder().setId("old").setServiceId(web).setDesiredState(TaskState.RUNNING).build());
        ServiceSpec.Builder small = service("web", 1, 20);
        small.getAnnotationsBuilder().putLabels("osmia.update.order", "blue-green");
        cluster.replace(Table.SERVICES, cluster.get(Table.SERVICES, web).toBuilder()
                .setPreviousSpec(service("web", 6, 10)).setSpec(small)
                .setUpdateStatus(UpdateStatus.newBuilder().setState(UpdateStatus.UpdateState.PAUSED)).build());
        create(service("db", 8, 10));

        small.getTaskBuilder().getContainerBuilder().setImage("newer");
        assertThat(refusalOf(() -> update(web, small))).contains("would use 15 tasks");
    }

    @Test
    void aSmallerSpecFreesTheQuotaOnlyWhenItsLargerTasksStop() {
        quota(0, 100);
        String web = create(service("web", 1, 100));
        Task old = cluster.put(Table.TASKS,
                Task.newBuilder().setId("old").setServiceId(web).setDesiredState(TaskState.RUNNING)
                        .setSpec(service("web", 1, 100).getTask()).build());
        update(web, service("web", 1, 60));
        update(web, service("web", 1, 50));
        assertThat(refusalOf(() -> create(service("db", 1, 40)))).contains("would use 140 MiB");
        cluster.replace(Table.TASKS, old.toBuilder().setDesiredState(TaskState.SHUTDOWN).build());
        create(service("db", 1, 50));
    }
}
