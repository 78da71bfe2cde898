package io.osmia.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.protobuf.ByteString;
import io.osmia.model.TaskCredentials;
import io.osmia.store.Table;
import io.osmia.wire.osmia.AddedNodes;
import io.osmia.wire.osmia.GetPlanRequest;
import io.osmia.wire.osmia.GetPlanResponse;
import io.osmia.wire.osmia.NodeLoss;
import io.osmia.wire.osmia.PlanChange;
import io.osmia.wire.osmia.PlanStep;
import io.osmia.wire.osmia.ServicePlan;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Plans for a cluster of three nodes with 2 GiB each, where the service web has four tasks of 1 GiB. */
class PlanTest {

    private final SimulatedCluster cluster = new SimulatedCluster(1);
    private final Users users = new Users(cluster);
    private final SimulatedPlans plans = new SimulatedPlans(cluster);

    @BeforeEach
    void runWeb() {
        for (String node : List.of("a", "b", "c")) {
            cluster.machine(node).describe(machine -> Settings.set(machine, List.of("memory=2g")));
            users.join(node);
        }
        cluster.run(Duration.ofSeconds(10));
        users.create("web", false, spec -> {
            spec.getTaskBuilder().getContainerBuilder().addEnv("A=1").addEnv("B=2").getPullOptionsBuilder()
                    .setRegistryAuth("password");
            return Settings.set(Settings.usual(spec), List.of("replicas=4", "memory=1g", "parallelism=2"));
        });
        cluster.run(Duration.ofMinutes(1));
    }

    @AfterEach
    void close() {
        plans.close();
    }

    private PlanChange.Builder update(Consumer<ServiceSpec.Builder> change) {
        Service web = Objects.requireNonNull(cluster.view().get(Table.SERVICES, "web"));
        ServiceSpec.Builder spec = web.getSpec().toBuilder();
        change.accept(spec);
        return PlanChange.newBuilder().setUpdateService(UpdateServiceRequest.newBuilder()
                .setServiceId("web").setServiceVersion(web.getMeta().getVersion()).setSpec(spec));
    }

    private PlanChange.Builder update(String... settings) {
        return update(spec -> Settings.set(spec, List.of(settings)));
    }

    private static GetPlanRequest.Builder request(PlanChange.Builder... changes) {
        return GetPlanRequest.newBuilder().addAllChanges(Stream.of(changes).map(PlanChange.Builder::build).toList());
    }

    private GetPlanResponse plan(PlanChange.Builder... changes) {
        return plans.plan(request(changes).build(), false);
    }

    @Test
    void aPlanFollowsTheLoadAndRepeats() {
        PlanChange.Builder change = update("strategy=least-loaded", "replicas=5");
        cluster.load().setMachine("b", 90);
        GetPlanResponse first = plan(change);
        cluster.run(Duration.ofMinutes(1));
        assertThat(plan(change).getServicesList()).isEqualTo(first.getServicesList());

        cluster.load().setMachine("b", 0);
        cluster.load().setMachine("c", 90);
        cluster.run(Duration.ofMinutes(1));
        assertThat(plan(change).getServicesList()).isNotEqualTo(first.getServicesList());
    }

    @Test
    void anUpdateHasItsWavesAndItsDipAndWritesNothing() {
        long version = cluster.view().version();

        GetPlanResponse plan = plan(update("image=steady-2"));

        assertThat(plan.getOutcome()).isEqualTo(GetPlanResponse.Outcome.CHANGE);
        assertThat(plan.getServices(0).getStepsList()).map(PlanStep::getWave).containsExactly(1, 1, 2, 2);
        assertThat(plan.getServices(0).getFewestRunning()).isEqualTo(2);
        assertThat(plan(update("image=steady-2", "order=start-first")).getServices(0).getFewestRunning()).isEqualTo(4);
        assertThat(cluster.view().version()).isEqualTo(version);
    }

    @Test
    void theSpecIsComparedFieldByField() {
        GetPlanResponse plan = plan(update(spec -> {
            Settings.set(spec, List.of("label=tier", "restart-delay=90s", "replicas=0"));
            spec.getTaskBuilder().getContainerBuilder().setEnv(1, "B=3").getPullOptionsBuilder()
                    .setRegistryAuth("other");
        }));

        assertThat(plan.getChanges(0).getFieldsList())
                .map(field -> field.getPath() + ": " + field.getBefore() + " > " + field.getAfter())
                .containsExactlyInAnyOrder("annotations.labels[tier]:  > yes", "task.container.env: B=(hidden) > ",
                        "task.container.env:  > B=(hidden)",
                        "task.container.pull_options.registry_auth: (hidden) > (hidden)",
                        "task.restart.delay: 5s > 1m30s",
                        "replicated.replicas: 4 > 0");
        assertThat(plan(update("replicas=4")).getOutcome()).isEqualTo(GetPlanResponse.Outcome.NO_CHANGE);
    }

    @Test
    void aViewerLearnsNothingAboutCredentialsAndSecrets() {
        for (String guess : List.of("", "password", "wrong")) {
            PlanChange.Builder change = update(
                    spec -> spec.setTask(TaskCredentials.forViewers(spec.getTask())).getTaskBuilder()
                            .getContainerBuilder().getPullOptionsBuilder().setRegistryAuth(guess));
            assertThat(plans.plan(request(change).build(), true).getOutcome())
                    .isEqualTo(GetPlanResponse.Outcome.NO_CHANGE);
        }
        for (String guess : List.of("B=2", "B=wrong")) {
            PlanChange.Builder change = update(spec -> spec.setTask(TaskCredentials.forViewers(spec.getTask()))
                    .getTaskBuilder().getContainerBuilder().setEnv(1, guess));
            assertThat(plans.plan(request(change).setShowValues(true).build(), true).getChanges(0).getFieldsList())
                    .map(field -> field.getBefore() + field.getAfter()).containsExactly("B=(hidden)", "B=(hidden)");
        }
        PlanChange.Builder comparison = PlanChange.newBuilder();
        comparison.getOtherBuilder().getUpdateSecretBuilder().getSpecBuilder()
                .setData(ByteString.copyFromUtf8("guess"));
        assertThatThrownBy(() -> plans.plan(request(comparison).build(), true)).hasMessageContaining("a viewer cannot");
    }

    @Test
    void tasksThatDoNotFitStayPendingUntilNodesAreAdded() {
        GetPlanResponse plan = plan(update("replicas=8"));

        assertThat(plan.getOutcome()).isEqualTo(GetPlanResponse.Outcome.WOULD_NOT_CONVERGE);
        assertThat(plan.getServices(0).getPendingList()).singleElement().satisfies(pending -> {
            assertThat(pending.getCount()).isEqualTo(2);
            assertThat(pending.getReason()).contains("insufficient resources on 3 nodes");
            assertThat(pending.getDetails(0)).startsWith("a: ").contains("memory");
        });
        GetPlanResponse larger = plan(update("replicas=8"),
                PlanChange.newBuilder().setAddNodes(AddedNodes.newBuilder().setLikeNodeId("a").setCount(1)));
        assertThat(larger.getOutcome()).isEqualTo(GetPlanResponse.Outcome.CHANGE);
        assertThat(larger.getServices(0).getStepsList()).map(PlanStep::getToNode).contains("new-1");
    }

    @Test
    void eachFailureIsTriedAfterTheOtherChanges() {
        assertThat(plans.plan(request().setAnyOneDown(true).build(), false).getLossesList())
                .map(NodeLoss::getShortServicesCount).containsExactly(0, 0, 0);

        GetPlanResponse plan = plans.plan(request(update("replicas=5")).setAnyOneDown(true).build(), false);

        assertThat(plan.getOutcome()).isEqualTo(GetPlanResponse.Outcome.WOULD_NOT_CONVERGE);
        assertThat(plan.getLossesList()).map(loss -> loss.getShortServices(0).getRunningAfter()).containsExactly(4L, 4L,
                4L);
    }

    @Test
    void aStalledUpdateContinuesWhenANodeMakesRoom() {
        users.update("web", spec -> Settings.set(spec, List.of("replicas=6")));
        cluster.run(Duration.ofMinutes(1));
        users.update("web", spec -> Settings.set(spec, List.of("image=steady-2", "order=start-first")));
        cluster.run(Duration.ofMinutes(1));

        GetPlanResponse plan =
                plan(PlanChange.newBuilder().setAddNodes(AddedNodes.newBuilder().setLikeNodeId("a").setCount(1)));

        assertThat(plan.getOutcome()).isEqualTo(GetPlanResponse.Outcome.CHANGE);
        assertThat(plan.getServices(0).getReplaced()).isEqualTo(6);
    }

    @Test
    void aJobRunsToItsEnd() {
        PlanChange.Builder job = PlanChange.newBuilder();
        ServiceSpec.Builder spec = job.getCreateServiceBuilder().getSpecBuilder();
        Settings.set(spec, List.of("image=finishing", "completions=5", "concurrent=2")).getAnnotationsBuilder()
                .setName("job");

        ServicePlan plan = plan(job).getServices(0);

        assertThat(plan.getConverges()).isTrue();
        assertThat(plan.getStepsList()).map(PlanStep::getWave).containsExactly(1, 1, 2, 2, 3);
    }

    @Test
    void badChangesAreRefused() {
        assertThatThrownBy(() -> plan(update("image="))).hasMessageContaining("image");
        assertThatThrownBy(() -> plan(PlanChange.newBuilder().setNodeDown("x")))
                .hasMessageContaining("node x not found");
        assertThatThrownBy(() -> plan(PlanChange.newBuilder().setStrategy("x")))
                .hasMessageContaining("the leader has gang, least-loaded, spread");
        assertThatThrownBy(() -> plan(
                PlanChange.newBuilder().setAddNodes(AddedNodes.newBuilder().setLikeNodeId("a").setCount(-1))))
                .hasMessageContaining("not 4294967295");
    }
}
