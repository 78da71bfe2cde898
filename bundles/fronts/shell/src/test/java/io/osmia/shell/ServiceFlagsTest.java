package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.Duration;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.Driver;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From flags to specifications: rules 10.3.1 to 10.3.4. */
class ServiceFlagsTest {

    private Cli cli;

    @BeforeEach
    void startNode() throws IOException {
        cli = new Cli();
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    private ServiceSpec created(String... flags) {
        List<String> words = new ArrayList<>(List.of("service", "create", "--name", "web", "--image", "osmia/host"));
        words.addAll(List.of(flags));
        Cli.Result result = cli.run(words.toArray(String[]::new));
        assertThat(result.err()).isEmpty();
        assertThat(result.out()).isEqualTo("created\n");
        return cli.control.onlyChange(CreateServiceRequest.class).getSpec();
    }

    private String refused(String... flags) {
        List<String> words = new ArrayList<>(List.of("service", "create", "--name", "web", "--image", "osmia/host"));
        words.addAll(List.of(flags));
        Cli.Result result = cli.run(words.toArray(String[]::new));
        assertThat(result.code()).isEqualTo(2);
        assertThat(cli.control.changes).isEmpty();
        return result.err().strip();
    }

    @Test
    void withoutFlagsThereIsOneReplicaThatIsAlwaysRestarted() {
        ServiceSpec.Builder expected = ServiceSpec.newBuilder();
        expected.getAnnotationsBuilder().setName("web");
        expected.getReplicatedBuilder().setReplicas(1);
        expected.getTaskBuilder().getContainerBuilder().setImage("osmia/host");
        expected.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.RestartCondition.ANY);
        assertThat(created()).isEqualTo(expected.build());
    }

    @Test
    void wordsOfTheProgramAreTakenAsTheyAre() {
        ContainerSpec spec = created("--command", "sh", "--args", "-c", "--args", "echo a,b; --wait", "--args=--name")
                .getTask()
                .getContainer();
        assertThat(spec.getCommandList()).containsExactly("sh");
        assertThat(spec.getArgsList()).containsExactly("-c", "echo a,b; --wait", "--name");
    }

    @Test
    void everyFlagOfTheContainerArrives() {
        ContainerSpec spec = created(
                "--env", "A=1", "--env", "B=x=y", "--hostname", "h", "--dir", "/d", "--user", "u",
                "--stop-signal", "SIGINT", "--stop-grace-period", "1m30s", "--tty", "--open-stdin",
                "--init=false", "--oom-score-adj", "-5", "--ulimit", "nofile=10:20", "--ulimit", "nproc=7")
                .getTask()
                .getContainer();
        assertThat(spec.getEnvList()).containsExactly("A=1", "B=x=y");
        assertThat(spec.getHostname()).isEqualTo("h");
        assertThat(spec.getDir()).isEqualTo("/d");
        assertThat(spec.getUser()).isEqualTo("u");
        assertThat(spec.getStopSignal()).isEqualTo("SIGINT");
        assertThat(spec.getStopGracePeriod()).isEqualTo(Duration.newBuilder().setSeconds(90).build());
        assertThat(spec.getTty()).isTrue();
        assertThat(spec.getOpenStdin()).isTrue();
        assertThat(spec.hasInit()).isTrue();
        assertThat(spec.getInit().getValue()).isFalse();
        assertThat(spec.getOomScoreAdj()).isEqualTo(-5);
        assertThat(spec.getUlimitsList()).extracting(ContainerSpec.Ulimit::getHard).containsExactly(20L, 7L);
    }

    @Test
    void theLogDriverArrives() {
        assertThat(created("--log-driver", "syslog", "--log-opt", "tag=a,b", "--log-opt", "mode=x").getTask()
                .getLogDriver())
                .isEqualTo(
                        Driver.newBuilder().setName("syslog").putOptions("tag", "a,b").putOptions("mode", "x").build());
    }

    @Test
    void theUsualLogDriverTakesOptionsToo() {
        assertThat(created("--log-opt", "max-size=1m").getTask().getLogDriver())
                .isEqualTo(Driver.newBuilder().putOptions("max-size", "1m").build());
    }

    @Test
    void capabilitiesArrive() {
        ContainerSpec spec =
                created("--add-capability", "NET_ADMIN", "--rm-capability", "CHOWN").getTask().getContainer();
        assertThat(spec.getCapabilityAddList()).containsExactly("NET_ADMIN");
        assertThat(spec.getCapabilityDropList()).containsExactly("CHOWN");
    }

    @Test
    void mountsArrive() {
        List<Mount> mounts = created("--bind", "/a:/b", "--volume", "/v", "--tmpfs", "/t:size=1m,mode=1777,ro,noexec")
                .getTask()
                .getContainer()
                .getMountsList();
        assertThat(mounts).extracting(Mount::getType)
                .containsExactly(Mount.Type.BIND, Mount.Type.VOLUME, Mount.Type.TMPFS);
        assertThat(mounts).extracting(Mount::getTarget).containsExactly("/b", "/v", "/t");
        assertThat(mounts.get(2).getReadonly()).isTrue();
        assertThat(mounts.get(2).getTmpfsOptions().getSizeBytes()).isEqualTo(1 << 20);
        assertThat(mounts.get(2).getTmpfsOptions().getMode()).isEqualTo(01777);
        assertThat(mounts.get(2).getTmpfsOptions().getOptions()).isEqualTo("noexec");
    }

    @Test
    void aVolumeNeedsNoPolicy() {
        assertThat(cli.run("service", "create", "--name", "db", "--volume", "data:/data", "i").err())
                .isEmpty();
    }

    @Test
    void whatFollowsASecondColonIsNoPartOfThePath() {
        List<Mount> mounts =
                created("--bind", "/a:/b:ro", "--bind", "/a:/c:rw", "--volume", "v:/v:ro", "--volume", "w:/w",
                        "--volume-policy", "stay")
                        .getTask()
                        .getContainer()
                        .getMountsList();
        assertThat(mounts).extracting(Mount::getSource).containsExactly("/a", "/a", "v", "w");
        assertThat(mounts).extracting(Mount::getTarget).containsExactly("/b", "/c", "/v", "/w");
        assertThat(mounts).extracting(Mount::getReadonly).containsExactly(true, false, true, false);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "--bind | /a:/b:rox", "--bind | /a:/b:/c", "--bind | /a:/b:ro:ro", "--bind | a:/b", "--bind | /a:b",
        "--bind | /a:", "--volume | /a:/b", "--volume | v", "--volume | :/v", "--volume | v:/v:exec",
        "--tmpfs | t", "--tmpfs | /t:", "--tmpfs | /t:ro,", "--tmpfs | /t:mode=-1", "--tmpfs | /t:mode=99",
        "--tmpfs | /t:size=0.5", "--env | =x", "--env | NO_SUCH_VARIABLE", "--stop-grace-period | -5s",
        "--stop-grace-period | 5", "--update-delay | -1s", "--update-monitor | -1s", "--restart-delay | -1s",
        "--restart-window | -1s", "--memory-limit | 0.5", "--memory-limit | -1m", "--memory-reservation | 1e9",
        "--cpu-limit | -1", "--cpu-reservation | 1e1", "--generic-resources | gpu=-1", "--generic-resources | gpu=1,",
        "--ulimit | nofile", "--ulimit | nofile=2:1", "--ulimit | nofile=-2", "--oom-score-adj | 1001",
        "--restart-max-attempts | -1", "--update-parallelism | -1", "--update-max-failure-ratio | 0x1p-1",
        "--replicas-max-per-node | 1.5"
    })
    void whatMeansNothingIsRefusedWhenItIsTyped(String flag, String value) {
        assertThat(refused(flag, value)).startsWith("osmia: ").doesNotContain("internal error").hasLineCount(1);
    }

    @Test
    void aVariableWithoutValueTakesThatOfWhoeverTypes() {
        cli.environment.put("TOKEN", "a=b");
        assertThat(created("--env", "TOKEN", "--env", "EMPTY=").getTask().getContainer().getEnvList())
                .containsExactly("TOKEN=a=b", "EMPTY=");
    }

    @Test
    void aWordThatBeginsWithAtIsAWord() throws IOException {
        Path file = Files.writeString(cli.folder().resolve("data.json"), "--replicas 7");
        assertThat(created("--args", "@" + file).getTask().getContainer().getArgsList()).containsExactly("@" + file);
    }

    @Test
    void resourcesAndPlacementArrive() {
        ServiceSpec spec = created(
                "--memory-limit", "512m", "--memory-reservation", "1.5GiB", "--cpu-limit", "0.5",
                "--cpu-reservation", "0.000000001", "--generic-resources", "gpu=3,fpga=1",
                "--constraint", "node.role == manager", "--constraint", "node.id!=x",
                "--replicas-max-per-node", "2", "--replicas", "9", "--strategy", "spread", "--label", "a=b");
        assertThat(spec.getTask().getResources().getLimits().getMemoryBytes()).isEqualTo(512L << 20);
        assertThat(spec.getTask().getResources().getLimits().getNanoCpus()).isEqualTo(500_000_000);
        assertThat(spec.getTask().getResources().getReservations().getMemoryBytes()).isEqualTo(3L << 29);
        assertThat(spec.getTask().getResources().getReservations().getNanoCpus()).isEqualTo(1);
        assertThat(spec.getTask().getResources().getReservations().getGenericCount()).isEqualTo(2);
        assertThat(spec.getTask().getPlacement().getConstraintsList())
                .containsExactly("node.role == manager", "node.id!=x");
        assertThat(spec.getTask().getPlacement().getMaxReplicas()).isEqualTo(2);
        assertThat(spec.getReplicated().getReplicas()).isEqualTo(9);
        assertThat(spec.getAnnotations().getLabelsMap()).containsEntry("a", "b").containsEntry("osmia.strategy",
                "spread");
    }

    @Test
    void aNameThatNoStrategyCanHaveIsRefused() {
        for (String name : List.of("Bin Pack", "binpack+spread", "x".repeat(64))) {
            Cli.Result result =
                    cli.run("service", "create", "--name", "web", "--image", "osmia/host", "--strategy", name);
            assertThat(result.err()).contains("--strategy " + name + " is not the name of a strategy");
            assertThat(result.code()).isEqualTo(2);
        }
        assertThat(cli.control.changes).isEmpty();
    }

    @Test
    void restartAndUpdateFlagsArrive() {
        ServiceSpec spec = created(
                "--restart-condition", "failure", "--restart-delay", "500ms", "--restart-max-attempts", "3",
                "--restart-window", "1h", "--update-parallelism", "0", "--update-delay", "2s",
                "--update-on-failure", "continue", "--update-order", "stop-first");
        RestartPolicy restart = spec.getTask().getRestart();
        assertThat(restart.getCondition()).isEqualTo(RestartPolicy.RestartCondition.ON_FAILURE);
        assertThat(restart.getDelay().getNanos()).isEqualTo(500_000_000);
        assertThat(restart.getMaxAttempts()).isEqualTo(3);
        assertThat(restart.getWindow().getSeconds()).isEqualTo(3600);
        assertThat(spec.getUpdate().getParallelism()).isZero();
        assertThat(spec.getUpdate().getDelay().getSeconds()).isEqualTo(2);
        assertThat(spec.getUpdate().getFailureAction()).isEqualTo(UpdateConfig.FailureAction.CONTINUE);
    }

    @Test
    void updatesAndRollbacksHaveTheSameFlags() {
        ServiceSpec spec = created("--update-order", "start-first", "--update-on-failure", "rollback",
                "--update-monitor", "1m", "--update-max-failure-ratio", "0.5", "--rollback-parallelism", "3",
                "--rollback-delay", "4s", "--rollback-order", "start-first", "--rollback-on-failure", "continue",
                "--rollback-monitor", "7s", "--rollback-max-failure-ratio", "1");
        UpdateConfig.Builder update = UpdateConfig.newBuilder()
                .setParallelism(1)
                .setOrder(UpdateConfig.UpdateOrder.START_FIRST)
                .setFailureAction(UpdateConfig.FailureAction.ROLLBACK)
                .setMaxFailureRatio(0.5f);
        update.getMonitorBuilder().setSeconds(60);
        assertThat(spec.getUpdate()).isEqualTo(update.build());
        UpdateConfig.Builder rollback = UpdateConfig.newBuilder()
                .setParallelism(3)
                .setOrder(UpdateConfig.UpdateOrder.START_FIRST)
                .setFailureAction(UpdateConfig.FailureAction.CONTINUE)
                .setMaxFailureRatio(1);
        rollback.getDelayBuilder().setSeconds(4);
        rollback.getMonitorBuilder().setSeconds(7);
        assertThat(spec.getRollback()).isEqualTo(rollback.build());
    }

    @Test
    void whatARollbackCannotDoIsRefused() {
        assertThat(refused("--rollback-on-failure", "rollback"))
                .isEqualTo("osmia: --rollback-on-failure takes continue or pause, not 'rollback'");
        assertThat(refused("--update-order", "none"))
                .isEqualTo("osmia: --update-order takes stop-first, start-first or blue-green, not 'none'");
        assertThat(refused("--update-max-failure-ratio", "2"))
                .isEqualTo("osmia: --update-max-failure-ratio takes a number from 0 to 1, not '2'");
    }

    @Test
    void oneUpdateFlagDoesNotMeanAllAtOnce() {
        assertThat(created("--update-delay", "2s").getUpdate().getParallelism()).isEqualTo(1);
    }

    @Test
    void globalServicesHaveNoReplicas() {
        assertThat(created("--mode", "global").hasGlobal()).isTrue();
        cli.control.changes.clear();
        assertThat(refused("--mode", "global", "--replicas", "2"))
                .isEqualTo("osmia: --replicas can only be specified in --mode replicated or replicated-job");
    }

    @Test
    void aReplicatedJobRunsAllItsTasksAtOnceUnlessItIsLimited() {
        ServiceSpec job = created("--mode", "replicated-job", "--replicas", "10");
        assertThat(job.getReplicatedJob().getTotalCompletions()).isEqualTo(10);
        assertThat(job.getReplicatedJob().getMaxConcurrent()).isEqualTo(10);
        cli.control.changes.clear();
        job = created("--mode", "replicated-job", "--replicas", "10", "--max-concurrent", "2");
        assertThat(job.getReplicatedJob().getMaxConcurrent()).isEqualTo(2);
        cli.control.changes.clear();
        assertThat(created("--mode", "replicated-job").getReplicatedJob().getMaxConcurrent()).isEqualTo(1);
        cli.control.changes.clear();
        assertThat(created("--mode", "global-job").hasGlobalJob()).isTrue();
    }

    @Test
    void flagsThatJobsDoNotHaveAreRefused() {
        String noUpdates =
                "osmia: --update-* and --rollback-* do not apply to jobs: an update runs the whole job again";
        assertThat(refused("--mode", "replicated-job", "--update-delay", "1s")).isEqualTo(noUpdates);
        assertThat(refused("--mode", "global-job", "--rollback-parallelism", "1")).isEqualTo(noUpdates);
        assertThat(refused("--mode", "global-job", "--replicas", "2"))
                .isEqualTo("osmia: --replicas can only be specified in --mode replicated or replicated-job");
        assertThat(refused("--mode", "global-job", "--max-concurrent", "2"))
                .isEqualTo("osmia: --max-concurrent can only be specified in --mode replicated-job");
        assertThat(refused("--max-concurrent", "2"))
                .isEqualTo("osmia: --max-concurrent can only be specified in --mode replicated-job");
        assertThat(refused("--mode", "replicated-job", "--max-concurrent", "0"))
                .isEqualTo("osmia: --max-concurrent 0 would never start a task; give 1 or more");
    }

    @Test
    void badValuesNameTheFlagOrTheValue() {
        assertThat(refused("--cpu-limit", "x")).isEqualTo("osmia: invalid cpu: x");
        assertThat(refused("--cpu-limit", "0.0000000001"))
                .isEqualTo("osmia: CPU value cannot have more than 9 decimal places: 0.0000000001");
        assertThat(refused("--memory-limit", "5x")).contains("invalid size: '5x'");
        assertThat(refused("--restart-delay", "5")).contains("invalid duration '5'");
        assertThat(refused("--label", "novalue")).contains("malformed label 'novalue'");
        assertThat(refused("--bind", "/only")).contains("malformed bind '/only'");
        assertThat(refused("--generic-resources", "gpu=UUID")).contains("--generic-resources");
        assertThat(refused("--replicas", "-1")).contains("--replicas");
        assertThat(refused("--restart-condition", "never")).contains("any, failure or none");
        assertThat(refused("--mode", "both")).contains("--mode");
    }

    @Test
    void aMistypedLabelIsRefusedWithTheNearestOne() {
        assertThat(refused("--label", "osmia.update.canry=1")).contains("did you mean 'osmia.update.canary'?");
    }
}
