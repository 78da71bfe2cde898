package io.osmia.control.calls;

import static io.osmia.control.internal.TestCluster.refusalOf;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.control.internal.TestCluster;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.CreateVolumeRequest;
import io.osmia.wire.swarmkit.RemoveVolumeRequest;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateVolumeRequest;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumeAccessMode.Scope;
import io.osmia.wire.swarmkit.VolumeAccessMode.Sharing;
import io.osmia.wire.swarmkit.VolumePublishStatus;
import io.osmia.wire.swarmkit.VolumeSpec;
import io.osmia.wire.swarmkit.VolumeSpec.VolumeAvailability;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Rule 1.9.2. */
class VolumeCallsTest {

    private final TestCluster cluster = new TestCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    private static VolumeSpec.Builder spec() {
        VolumeSpec.Builder spec = VolumeSpec.newBuilder().setGroup("g");
        spec.getAnnotationsBuilder().setName("data");
        spec.getDriverBuilder().setName("folders");
        spec.getAccessModeBuilder().getMountBuilder();
        return spec;
    }

    private Volume create(VolumeSpec.Builder spec) {
        return cluster.api
                .createVolume(CreateVolumeRequest.newBuilder().setSpec(spec).build())
                .getVolume();
    }

    private Volume update(Volume volume, Consumer<VolumeSpec.Builder> change) {
        VolumeSpec.Builder spec = volume.getSpec().toBuilder();
        change.accept(spec);
        return cluster.api
                .updateVolume(UpdateVolumeRequest.newBuilder()
                        .setVolumeId(volume.getId())
                        .setVolumeVersion(volume.getMeta().getVersion())
                        .setSpec(spec)
                        .build())
                .getVolume();
    }

    private void remove(String id, boolean force) {
        cluster.api.removeVolume(
                RemoveVolumeRequest.newBuilder().setVolumeId(id).setForce(force).build());
    }

    @ParameterizedTest
    @MethodSource
    void aSpecThatLacksSomethingIsRefused(String refusal, Consumer<VolumeSpec.Builder> change) {
        VolumeSpec.Builder spec = spec();
        change.accept(spec);
        assertThat(refusalOf(() -> create(spec))).isEqualTo(refusal);
        assertThat(cluster.store.view().count(Table.VOLUMES)).isZero();
    }

    static List<Arguments> aSpecThatLacksSomethingIsRefused() {
        return List.of(
                refused("INVALID_ARGUMENT: driver must be specified", VolumeSpec.Builder::clearDriver),
                refused("INVALID_ARGUMENT: meta: name must be provided", VolumeSpec.Builder::clearAnnotations),
                refused("INVALID_ARGUMENT: AccessMode must not be nil", VolumeSpec.Builder::clearAccessMode),
                refused(
                        "INVALID_ARGUMENT: Volume AccessMode must specify either Mount or Block access type",
                        spec -> spec.getAccessModeBuilder().clearMount()),
                refused(
                        "INVALID_ARGUMENT: a volume for several nodes needs a Sharing mode other than NONE",
                        spec -> spec.getAccessModeBuilder().setScope(Scope.MULTI_NODE)),
                refused(
                        "INVALID_ARGUMENT: secrets not found: a, b",
                        spec -> {
                            spec.addSecretsBuilder().setKey("one").setSecret("a");
                            spec.addSecretsBuilder().setKey("two").setSecret("b");
                        }),
                refused(
                        "UNIMPLEMENTED: spec.access_mode.block is not supported yet",
                        spec -> spec.getAccessModeBuilder().getBlockBuilder()));
    }

    private static Arguments refused(String refusal, Consumer<VolumeSpec.Builder> change) {
        return Arguments.of(refusal, change);
    }

    @Test
    void aVolumeIsStoredForItsDriver() {
        cluster.put(Table.SECRETS, Secret.newBuilder().setId("s1").build());
        VolumeSpec.Builder spec = spec();
        spec.addSecretsBuilder().setKey("password").setSecret("s1");
        Volume volume = create(spec);
        assertThat(cluster.get(Table.VOLUMES, volume.getId())).isEqualTo(volume);
        assertThat(volume.getSpec()).isEqualTo(spec.build());
        assertThat(refusalOf(() -> create(spec()))).contains("name conflicts with an existing object");
    }

    @Test
    void onlyLabelsAndAvailabilityChange() {
        Volume volume = create(spec());
        Volume updated = update(volume, spec -> spec.setAvailability(VolumeAvailability.DRAIN)
                .getAnnotationsBuilder()
                .putLabels("a", "b"));
        assertThat(updated.getSpec().getAvailability()).isEqualTo(VolumeAvailability.DRAIN);
        assertThat(updated.getSpec().getAnnotations().getLabelsMap()).containsExactly(Map.entry("a", "b"));
        assertThat(refusalOf(() -> update(volume, spec -> {}))).isEqualTo("UNKNOWN: update out of sequence");
        assertThat(refusalOf(() -> update(volume.toBuilder().setId("x").build(), spec -> {})))
                .isEqualTo("NOT_FOUND: volume x not found");
    }

    @ParameterizedTest
    @MethodSource
    void theRestStays(String field, Consumer<VolumeSpec.Builder> change) {
        Volume volume = create(spec());
        assertThat(refusalOf(() -> update(volume, change)))
                .isEqualTo("INVALID_ARGUMENT: " + field + " cannot be updated");
    }

    static List<Arguments> theRestStays() {
        return List.of(
                refused("Name", spec -> spec.getAnnotationsBuilder().setName("other")),
                refused("Group", spec -> spec.setGroup("h")),
                refused("CapacityRange", spec -> spec.getCapacityRangeBuilder().setLimitBytes(1)),
                refused("Secrets", spec -> spec.addSecretsBuilder().setKey("one").setSecret("a")),
                refused("AccessibilityRequirements",
                        spec -> spec.getAccessibilityRequirementsBuilder().addRequisiteBuilder()),
                refused("AccessMode", spec -> spec.getAccessModeBuilder().setSharing(Sharing.ALL)),
                refused("Driver", spec -> spec.getDriverBuilder().setName("other")));
    }

    @Test
    void aVolumeWaitsForItsDriverToDeleteIt() {
        Volume volume = create(spec());
        remove(volume.getId(), false);
        assertThat(cluster.get(Table.VOLUMES, volume.getId()).getPendingDelete()).isTrue();
        remove(volume.getId(), true);
        assertThat(cluster.store.view().count(Table.VOLUMES)).isZero();
    }

    @Test
    void aVolumeInUseStays() {
        Volume published = create(spec());
        cluster.replace(
                Table.VOLUMES,
                published.toBuilder()
                        .addPublishStatus(VolumePublishStatus.newBuilder().setNodeId("n"))
                        .build());
        assertThat(refusalOf(() -> remove(published.getId(), false)))
                .isEqualTo("FAILED_PRECONDITION: volume is still in use");

        VolumeSpec.Builder second = spec();
        second.getAnnotationsBuilder().setName("second");
        Volume wanted = create(second);
        Task.Builder task = Task.newBuilder().setId("t1");
        task.addVolumesBuilder().setId(wanted.getId());
        task.getStatusBuilder().setState(TaskState.ASSIGNED);
        cluster.put(Table.TASKS, task.build());
        assertThat(refusalOf(() -> remove(wanted.getId(), false)))
                .isEqualTo("FAILED_PRECONDITION: volume is still in use");
    }
}
