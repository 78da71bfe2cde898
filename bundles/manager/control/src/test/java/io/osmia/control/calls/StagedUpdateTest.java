package io.osmia.control.calls;

import static io.osmia.control.internal.TestCluster.refusalOf;
import static io.osmia.control.internal.TestCluster.spec;
import static io.osmia.store.RecordKind.STAGED_UPDATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import io.osmia.control.RefusedException;
import io.osmia.control.internal.TestCluster;
import io.osmia.model.TaskRole;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.StagingLabels;
import io.osmia.store.Table;
import io.osmia.wire.osmia.PromoteServiceRequest;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.osmia.StagedUpdate.Phase;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.GlobalService;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.RemoveSecretRequest;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import io.osmia.wire.swarmkit.UpdateStatus;
import io.osmia.wire.swarmkit.Version;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumeAccessMode;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The control API's part of canary and blue-green updates. No orchestrator runs, so the test sets the readiness. */
class StagedUpdateTest {

    private final TestCluster cluster = new TestCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            update.canary=0                                | give a number of tasks
            update.canary=10%                              | give a number of tasks
            update.order=start-first                       | use blue-green
            update.order=blue-green update.canary=1        | a blue-green update cannot have canaries
            update.canary=1 update.promote-after=soon      | invalid duration
            update.order=blue-green update.keep-old=-1m    | invalid duration
            update.promote-after=1m                        | this label only applies to canary and blue-green updates
            update.canary=1 update.keep-old=1m             | needs the label osmia.update.order
            update.canary=1 promote=now                    | only an update that waits for promotion
            """)
    void aBadLabelIsRefused(String labels, String reason) {
        assertThat(refusalOf(() -> create(labelled(labels)))).startsWith("INVALID_ARGUMENT").contains(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"update.canary=1", "update.order=blue-green"})
    void jobsHostPortsAndVolumesOfOneWriterAreRefused(String label) {

        ServiceSpec.Builder job = labelled(label);
        job.getReplicatedJobBuilder().setTotalCompletions(1).setMaxConcurrent(1);
        assertThat(refusalOf(() -> create(job))).contains("a job cannot have");

        ServiceSpec.Builder global = labelled(label).setGlobal(GlobalService.getDefaultInstance());
        global.getEndpointBuilder().addPortsBuilder().setTargetPort(80).setPublishedPort(80)
                .setPublishMode(PortConfig.PublishMode.HOST);
        assertThat(refusalOf(() -> create(global))).containsPattern("host port|port in mode host");

        Volume.Builder volume = Volume.newBuilder().setId("v1");
        volume.getSpecBuilder().setGroup("disks").getAnnotationsBuilder().setName("data");
        volume.getSpecBuilder().getAccessModeBuilder().setSharing(VolumeAccessMode.Sharing.ONE_WRITER);
        cluster.put(Table.VOLUMES, volume.build());
        for (String source : List.of("data", "group:disks")) {
            ServiceSpec.Builder writer = labelled(label);
            writer.getTaskBuilder().getContainerBuilder().addMountsBuilder().setType(Mount.Type.CLUSTER)
                    .setSource(source).setTarget("/data");
            assertThat(refusalOf(() -> create(writer))).contains("volume data allows only one writer");
        }
    }

    @Test
    void aPromotionNeedsAnUpdateWhoseTasksRun() {
        String id = running(labelled("update.order=blue-green"));
        assertThat(promotionRefusal(id)).contains("has no canary or blue-green update");
        update(id, StagedUpdateTest::force);
        assertThat(promotionRefusal(id)).contains("not all new tasks of service web run");

        ready(id);
        assertThat(promote(id).getUpdateStatus().getState()).isEqualTo(UpdateStatus.UpdateState.COMPLETED);
        assertThat(staged(id).getPhase()).isEqualTo(Phase.STANDBY);
        assertThat(promotionRefusal(id)).contains("has no canary or blue-green update");
    }

    @Test
    void theLabelPromotesAndIsNotStored() {
        String id = running(labelled("update.canary=1"));
        update(id, StagedUpdateTest::force);
        ready(id);
        Consumer<ServiceSpec.Builder> promotion =
                spec -> spec.getAnnotationsBuilder().putLabels(ServiceSettings.PROMOTE.key(), StagingLabels.NOW);
        assertThat(refusalOf(() -> update(id, promotion.andThen(StagedUpdateTest::force))))
                .contains("also changes the tasks");

        Service promoted = update(id, promotion.andThen(spec -> spec.getReplicatedBuilder().setReplicas(5)));

        assertThat(promoted.getSpec().getAnnotations().getLabelsMap()).containsOnlyKeys(ServiceSettings.CANARY.key());
        assertThat(promoted.getSpec().getReplicated().getReplicas()).isEqualTo(5);
        assertThat(promoted.getPreviousSpec().getTask().getForceUpdate()).isZero();
        assertThat(staged(id).getPhase()).isEqualTo(Phase.NONE);
    }

    @Test
    void newCredentialsNeitherBeginNorRestartAnUpdate() {
        String id = running(labelled("update.canary=1"));
        update(id, spec -> spec.getTaskBuilder().getContainerBuilder().getPullOptionsBuilder().setRegistryAuth("e30="));
        assertThat(staged(id).getPhase()).isEqualTo(Phase.NONE);
        update(id, StagedUpdateTest::force);
        StagedUpdate begun = staged(id);

        Service renewed = update(id, spec -> spec.getTaskBuilder().getContainerBuilder().clearPullOptions());

        assertThat(staged(id)).isEqualTo(begun);
        assertThat(renewed.getPreviousSpec().getTask().getForceUpdate()).isZero();
    }

    @Test
    void aStagedUpdateCannotChangePorts() {
        String id = running(labelled("update.order=blue-green"));
        assertThat(refusalOf(() -> update(id, spec -> spec.getEndpointBuilder().addPortsBuilder().setTargetPort(80))))
                .contains("a blue-green update cannot change the ports");
        assertThat(staged(id).getPhase()).isEqualTo(Phase.NONE);
    }

    @Test
    void aSecretOfTheOldSetStaysUntilThatSetEnds() {
        Secret.Builder secret = Secret.newBuilder().setId("s1");
        secret.getSpecBuilder().getAnnotationsBuilder().setName("key");
        cluster.put(Table.SECRETS, secret.build());
        ServiceSpec.Builder old = labelled("update.order=blue-green");
        old.getTaskBuilder().getContainerBuilder().addSecretsBuilder().setSecretId("s1").setSecretName("key")
                .getFileBuilder().setName("key").setUid("0").setGid("0");
        String id = running(old);
        update(id, spec -> spec.getTaskBuilder().getContainerBuilder().clearSecrets());
        RemoveSecretRequest removal = RemoveSecretRequest.newBuilder().setSecretId("s1").build();

        assertThat(refusalOf(() -> cluster.api.removeSecret(removal))).contains("in use by the following service: web");
        ready(id);
        promote(id);
        assertThat(refusalOf(() -> cluster.api.removeSecret(removal))).contains("in use by the following service: web");
        update(id, spec -> spec.getAnnotationsBuilder().clearLabels());
        cluster.api.removeSecret(removal);
    }

    @Test
    void aTaskWithTheHighVersionOfAnImportedSwarmIsAnOldTask() {
        String id = running(labelled("update.order=blue-green"));
        Task imported =
                cluster.put(Table.TASKS, task("t2", id).setSpecVersion(Version.newBuilder().setIndex(9_000)).build());
        update(id, StagedUpdateTest::force);
        assertThat(TaskRole.of(staged(id), imported)).isEqualTo(TaskRole.LIVE);
    }

    private static void force(ServiceSpec.Builder spec) {
        spec.getTaskBuilder().setForceUpdate(spec.getTask().getForceUpdate() + 1);
    }

    private static ServiceSpec.Builder labelled(String labels) {
        ServiceSpec.Builder spec = spec("web");
        Stream.of(labels.split(" ")).map(label -> label.split("=", 2))
                .forEach(label -> spec.getAnnotationsBuilder().putLabels("osmia." + label[0], label[1]));
        return spec;
    }

    private String create(ServiceSpec.Builder spec) {
        return cluster.api.createService(CreateServiceRequest.newBuilder().setSpec(spec).build()).getService().getId();
    }

    private String running(ServiceSpec.Builder spec) {
        String id = create(spec);
        cluster.put(Table.TASKS, task("t1", id).build());
        return id;
    }

    private static Task.Builder task(String id, String serviceId) {
        return Task.newBuilder().setId(id).setServiceId(serviceId).setSlot(1).setDesiredState(TaskState.RUNNING);
    }

    private Service update(String id, Consumer<ServiceSpec.Builder> change) {
        Service stored = cluster.get(Table.SERVICES, id);
        ServiceSpec.Builder spec = stored.getSpec().toBuilder();
        change.accept(spec);
        return cluster.api.updateService(UpdateServiceRequest.newBuilder().setServiceId(id)
                .setServiceVersion(stored.getMeta().getVersion()).setSpec(spec).build()).getService();
    }

    private StagedUpdate staged(String id) {
        return STAGED_UPDATE.get(cluster.store.view(), id);
    }

    private void ready(String id) {
        cluster.access().write(tx -> {
            STAGED_UPDATE.put(tx, id, staged(id).toBuilder().setSince(tx.now()).build());
            return id;
        });
    }

    private Service promote(String id) {
        return new PromotionCalls(cluster.access()).promote(PromoteServiceRequest.newBuilder().setServiceId(id).build())
                .getService();
    }

    private String promotionRefusal(String id) {
        return String.valueOf(catchThrowableOfType(RefusedException.class, () -> promote(id)).getMessage());
    }
}
