package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Driver;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Changes of services that exist: rules 10.3.2 and 10.3.4. */
class ServiceUpdateTest {

    private Cli cli;

    @BeforeEach
    void startNode() throws IOException {
        cli = new Cli();
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    private UpdateServiceRequest updated(Service before, String... flags) {
        cli.control.services.add(before);
        List<String> words = new ArrayList<>(List.of("service", "update"));
        words.addAll(List.of(flags));
        words.add(before.getId());
        Cli.Result result = cli.run(words.toArray(String[]::new));
        assertThat(result.err()).isEmpty();
        assertThat(result.out()).isEqualTo(before.getId() + "\n");
        return cli.control.onlyChange(UpdateServiceRequest.class);
    }

    @Test
    void anUpdateChangesTheStrategyAndReturnsToTheDefault() {
        Service.Builder before = Samples.service("web1id", "web", 3).toBuilder();
        before.getSpecBuilder().getAnnotationsBuilder().putLabels("osmia.strategy", "spread").putLabels("a", "b");
        assertThat(updated(before.build(), "--strategy", "binpack").getSpec().getAnnotations().getLabelsMap())
                .containsOnly(Map.entry("osmia.strategy", "binpack"), Map.entry("a", "b"));
        cli.control.services.clear();
        cli.control.changes.clear();
        assertThat(updated(before.build(), "--strategy", "").getSpec().getAnnotations().getLabelsMap())
                .containsOnly(Map.entry("a", "b"));
    }

    @Test
    void emptySettingsOfAutoscalingAlsoRemoveItsQuery() {
        Service.Builder before = Samples.service("web1id", "web", 3).toBuilder();
        before.getSpecBuilder().getAnnotationsBuilder().clearLabels()
                .putLabels("osmia.autoscale", "max=9,metric=prometheus,target=5")
                .putLabels("osmia.autoscale.query", "up");

        assertThat(updated(before.build(), "--autoscale", "").getSpec().getAnnotations().getLabelsMap()).isEmpty();
    }

    @Test
    void anotherLogDriverHasOptionsOfItsOwn() {
        Service.Builder before = Samples.service("web1id", "web", 3).toBuilder();
        before.getSpecBuilder().getTaskBuilder().getLogDriverBuilder().setName("syslog").putOptions("tag", "a");
        assertThat(updated(before.build(), "--log-driver", "journald").getSpec().getTask().getLogDriver())
                .isEqualTo(Driver.newBuilder().setName("journald").build());
        cli.control.services.clear();
        cli.control.changes.clear();
        assertThat(updated(before.build(), "--log-driver", "").getSpec().getTask().hasLogDriver()).isFalse();
    }

    @Test
    void aCapabilityIsEitherAddedOrRemoved() {
        Service.Builder before = Samples.service("web1id", "web", 3).toBuilder();
        before.getSpecBuilder().getTaskBuilder().getContainerBuilder()
                .addCapabilityAdd("CAP_CHOWN").addCapabilityAdd("kill").addCapabilityDrop("NET_RAW");
        ContainerSpec spec = updated(
                before.build(), "--rm-capability", "chown", "--add-capability", "NET_RAW", "--add-capability", "KILL")
                .getSpec()
                .getTask()
                .getContainer();
        assertThat(spec.getCapabilityAddList()).containsExactly("NET_RAW", "KILL");
        assertThat(spec.getCapabilityDropList()).containsExactly("chown");
        assertThat(cli.refusal(2, "service", "update", "web", "--rm-capability", "KILL", "--add-capability", "kill"))
                .isEqualTo("capability kill is both added and removed");
    }

    @Test
    void anUpdateOfAJobChangesWhatIsGiven() {
        Service.Builder job = Samples.service("j1id", "sum", 1).toBuilder();
        job.getSpecBuilder().getReplicatedJobBuilder().setTotalCompletions(9).setMaxConcurrent(3);
        ServiceSpec spec = updated(job.build(), "--replicas", "12").getSpec();
        assertThat(spec.getReplicatedJob().getTotalCompletions()).isEqualTo(12);
        assertThat(spec.getReplicatedJob().getMaxConcurrent()).isEqualTo(3);
    }

    @Test
    void anUpdateChangesWhatIsGivenAndLeavesTheRest() {
        Service before = Samples.service("web1id", "web", 3);
        UpdateServiceRequest request = updated(before, "--env", "A=1", "--replicas", "5");
        ServiceSpec.Builder expected = before.getSpec().toBuilder();
        expected.getTaskBuilder().getContainerBuilder().addEnv("A=1");
        expected.getReplicatedBuilder().setReplicas(5);
        assertThat(request.getSpec()).isEqualTo(expected.build());
        assertThat(request.getServiceVersion().getIndex()).isEqualTo(7);
    }

    @Test
    void listsAndLabelsAreReplacedAsAWhole() {
        Service.Builder before = Samples.service("web1id", "web", 3).toBuilder();
        before.getSpecBuilder().getAnnotationsBuilder().putLabels("old", "1");
        before.getSpecBuilder().getTaskBuilder().getContainerBuilder().addEnv("OLD=1");
        ServiceSpec after = updated(before.build(), "--label", "new=2", "--env", "NEW=2").getSpec();
        assertThat(after.getAnnotations().getLabelsMap()).containsOnlyKeys("new");
        assertThat(after.getTask().getContainer().getEnvList()).containsExactly("NEW=2");
    }

    private static Mount bind(String source, String target) {
        return Mount.newBuilder().setType(Mount.Type.BIND).setSource(source).setTarget(target).build();
    }

    @Test
    void entriesAreAddedChangedAndTakenAway() {
        Service.Builder before = Samples.service("web1id", "web", 3).toBuilder();
        before.getSpecBuilder().getAnnotationsBuilder().putLabels("osmia.strategy", "spread").putLabels("old", "1");
        before.getSpecBuilder().getTaskBuilder().getPlacementBuilder()
                .addConstraints("node.role == manager")
                .addConstraints("node.id!=x");
        before.getSpecBuilder().getTaskBuilder().getContainerBuilder()
                .addAllEnv(List.of("A=1", "B=2", "C=3"))
                .addMounts(bind("/a", "/data"))
                .addMounts(bind("/b", "/old"))
                .addUlimits(ContainerSpec.Ulimit.newBuilder().setName("nofile").setSoft(1).setHard(1));
        ServiceSpec after = updated(before.build(), "--label-add", "new=2", "--label-rm", "old",
                "--env-add", "B=20", "--env-add", "D=4", "--env-rm", "A",
                "--constraint-add", "node.id!=y", "--constraint-rm", "node.role==manager",
                "--bind-add", "/c:/data:ro", "--tmpfs-add", "/t", "--volume-add", "v:/v", "--mount-rm", "/old",
                "--volume-policy", "stay", "--ulimit-add", "nproc=5", "--ulimit-rm", "nofile",
                "--generic-resources-add", "gpu=2,fpga=1").getSpec();
        assertThat(after.getAnnotations().getLabelsMap())
                .containsOnly(Map.entry("osmia.strategy", "spread"), Map.entry("new", "2"),
                        Map.entry("osmia.volumes", "stay"));
        ContainerSpec container = after.getTask().getContainer();
        assertThat(container.getEnvList()).containsExactly("B=20", "C=3", "D=4");
        assertThat(container.getMountsList()).extracting(mount -> mount.getSource() + ":" + mount.getTarget())
                .containsExactly("/c:/data", "v:/v", ":/t");
        assertThat(container.getMounts(0).getReadonly()).isTrue();
        assertThat(container.getUlimitsList()).extracting(ContainerSpec.Ulimit::getName).containsExactly("nproc");
        assertThat(after.getTask().getPlacement().getConstraintsList()).containsExactly("node.id!=x", "node.id!=y");
        assertThat(after.getTask().getResources().getReservations().getGenericCount()).isEqualTo(2);
    }

    @Test
    void whatIsNotThereCannotBeTakenAway() {
        cli.control.services.add(Samples.service("web1id", "web", 3));
        for (String flag : List.of("--label-rm", "--env-rm", "--constraint-rm", "--mount-rm", "--ulimit-rm",
                "--generic-resources-rm")) {
            Cli.Result result = cli.run("service", "update", "web", flag, "nothing");
            assertThat(result.err()).startsWith("osmia: there is no ").endsWith(" nothing to remove\n");
            assertThat(result.code()).isEqualTo(1);
        }
        assertThat(cli.control.changes).isEmpty();
    }

    @Test
    void aChangeThatSomebodyElseCameBeforeIsMadeAgain() {
        cli.control.services.add(Samples.service("web1id", "web", 3));
        cli.control.late.set(2);
        assertThat(cli.run("service", "scale", "web=5").out()).isEqualTo("web scaled to 5\n");
        cli.control.late.set(2);
        assertThat(cli.run("service", "update", "web", "--env-add", "A=1").code()).isZero();
        assertThat(cli.control.changes).hasSize(6);
        assertThat(cli.control.services.getFirst().getSpec().getReplicated().getReplicas()).isEqualTo(5);
        assertThat(cli.control.services.getFirst().getSpec().getTask().getContainer().getEnvList())
                .containsExactly("A=1");
    }

    @Test
    void oneThatIsMissingDoesNotKeepTheOthersFromIt() {
        Service web = Samples.service("web1id", "web", 3);
        cli.control.services.addAll(List.of(web, Samples.service("db1id", "db", 1)));
        cli.control.tasks.add(Samples.task("t1", web, 1, TaskState.RUNNING));
        Cli.Result scaled = cli.run("service", "scale", "none=1", "web=5");
        assertThat(scaled.out()).isEqualTo("web scaled to 5\n");
        assertThat(scaled.err()).startsWith("osmia: service none not found");
        assertThat(scaled.code()).isEqualTo(1);
        Cli.Result task = cli.run("task", "rm", "none", "t1");
        assertThat(task.out()).isEqualTo("t1\n");
        assertThat(task.code()).isEqualTo(1);
        Cli.Result removed = cli.run("service", "rm", "none", "web", "neither", "db");
        assertThat(removed.out()).isEqualTo("web\ndb\n");
        assertThat(removed.err()).contains("service none not found", "service neither not found").hasLineCount(1);
        assertThat(removed.code()).isEqualTo(1);
        assertThat(cli.control.services).isEmpty();
    }

    @Test
    void forceCountsUp() {
        assertThat(updated(Samples.service("web1id", "web", 3), "--force").getSpec().getTask().getForceUpdate())
                .isEqualTo(1);
    }

    @Test
    void aRestartFlagOnAServiceWithoutPolicyKeepsRestarting() {
        RestartPolicy policy = updated(Samples.service("web1id", "web", 3), "--restart-delay", "1s")
                .getSpec()
                .getTask()
                .getRestart();
        assertThat(policy.getCondition()).isEqualTo(RestartPolicy.RestartCondition.ANY);
    }

    @Test
    void withoutAChangeNothingIsSent() {
        cli.control.services.add(Samples.service("web1id", "web", 3));
        assertThat(cli.run("service", "update", "web").err()).isEqualTo("osmia: no changes detected\n");
        Cli.Result same = cli.run("service", "update", "web", "--replicas", "3");
        assertThat(same.err()).isEqualTo("osmia: no changes detected\n");
        assertThat(same.code()).isEqualTo(1);
        assertThat(cli.control.changes).isEmpty();
    }

    @Test
    void scaleSetsReplicasAndNothingElse() {
        Service before = Samples.service("web1id", "web", 3);
        cli.control.services.add(before);
        assertThat(cli.run("service", "scale", "web=5").out()).isEqualTo("web scaled to 5\n");
        ServiceSpec.Builder expected = before.getSpec().toBuilder();
        expected.getReplicatedBuilder().setReplicas(5);
        assertThat(cli.control.onlyChange(UpdateServiceRequest.class).getSpec()).isEqualTo(expected.build());
        assertThat(cli.run("service", "scale", "web").code()).isEqualTo(2);
        assertThat(cli.run("service", "scale", "web=many").code()).isEqualTo(2);
    }
}
