package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.Status;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.CreateVolumeRequest;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.RemoveVolumeRequest;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateVolumeRequest;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumeAccessMode;
import io.osmia.wire.swarmkit.VolumePublishStatus.State;
import io.osmia.wire.swarmkit.VolumeSpec;
import io.osmia.wire.swarmkit.VolumeSpec.VolumeAvailability;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The commands about volumes, and the mounts of services. */
class VolumeTest {

    private Cli cli;

    @BeforeEach
    void fillNode() throws IOException {
        cli = new Cli();
        Volume.Builder data = volume("vol1dataid", "data");
        data.getVolumeInfoBuilder().setVolumeId("made").setCapacityBytes(1L << 30);
        data.addPublishStatusBuilder().setNodeId("node1id").setState(State.PENDING_PUBLISH).setMessage("no room");
        cli.control.volumes.add(data.build());
        cli.control.volumes.add(volume("vol2newid", "another").build());
        cli.control.nodes.add(Samples.node("node1id", "one", NodeStatus.State.READY));
    }

    private static Volume.Builder volume(String id, String name) {
        Volume.Builder volume = Volume.newBuilder().setId(id);
        volume.getMetaBuilder().setCreatedAt(FakeControl.at(Cli.NOW - 60)).getVersionBuilder().setIndex(7);
        volume.getSpecBuilder().setGroup("g").getAnnotationsBuilder().setName(name).putLabels("a", "b");
        volume.getSpecBuilder().getDriverBuilder().setName("nfs");
        volume.getSpecBuilder().getAccessModeBuilder().getMountBuilder();
        return volume;
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    @Test
    void aNameAndADriverAreEnough() {
        cli.prints("created\n", "volume", "create", "--driver", "nfs", "data");
        VolumeSpec.Builder expected = VolumeSpec.newBuilder();
        expected.getAnnotationsBuilder().setName("data");
        expected.getDriverBuilder().setName("nfs");
        expected.getAccessModeBuilder().getMountBuilder();
        assertThat(cli.control.onlyChange(CreateVolumeRequest.class).getSpec()).isEqualTo(expected.build());
        assertThat(cli.refusal(2, "volume", "create", "data")).startsWith("Missing required option: '--driver=NAME'");
    }

    @Test
    void everyFlagArrives() {
        Secret.Builder secret = Secret.newBuilder().setId("sec1id");
        secret.getSpecBuilder().getAnnotationsBuilder().setName("token");
        cli.control.secrets.add(secret.build());
        cli.prints("created\n", "volume", "create", "-d", "nfs", "-o", "a=b", "--secret", "password=token", "--group",
                "g",
                "--scope", "multi", "--sharing", "onewriter", "--type", "block", "--required-bytes", "1g",
                "--limit-bytes", "2g", "--topology-required", "region=r,zone=z", "--topology-preferred", "zone=y",
                "--availability", "pause", "--label", "l=1", "data");
        VolumeSpec.Builder expected =
                VolumeSpec.newBuilder().setGroup("g").setAvailability(VolumeAvailability.PAUSE);
        expected.getAnnotationsBuilder().setName("data").putLabels("l", "1");
        expected.getDriverBuilder().setName("nfs").putOptions("a", "b");
        expected.addSecretsBuilder().setKey("password").setSecret("sec1id");
        expected.getAccessModeBuilder()
                .setScope(VolumeAccessMode.Scope.MULTI_NODE)
                .setSharing(VolumeAccessMode.Sharing.ONE_WRITER)
                .getBlockBuilder();
        expected.getCapacityRangeBuilder().setRequiredBytes(1L << 30).setLimitBytes(2L << 30);
        expected.getAccessibilityRequirementsBuilder()
                .addRequisiteBuilder()
                .putSegments("region", "r")
                .putSegments("zone", "z");
        expected.getAccessibilityRequirementsBuilder().addPreferredBuilder().putSegments("zone", "y");
        assertThat(cli.control.onlyChange(CreateVolumeRequest.class).getSpec()).isEqualTo(expected.build());
    }

    @Test
    void aFileSystemMountOptionsAndExistingStorageHaveFlags() {
        cli.prints("created\n", "volume", "create", "-d", "ebs", "--fs-type", "xfs", "--mount-flag", "noatime",
                "--mount-flag", "nouuid", "--adopt", "archive", "data");
        VolumeSpec spec = cli.control.onlyChange(CreateVolumeRequest.class).getSpec();
        assertThat(spec.getAccessMode().getMount().getFsType()).isEqualTo("xfs");
        assertThat(spec.getAccessMode().getMount().getMountFlagsList()).containsExactly("noatime", "nouuid");
        assertThat(spec.getAnnotations().getLabelsMap()).containsEntry("osmia.adopt", "archive");
        assertThat(cli.refusal(2, "volume", "create", "-d", "ebs", "--type", "block", "--fs-type", "xfs", "data"))
                .contains("need --type mount");
    }

    @Test
    void rmSaysThatAdoptedStorageStays() {
        Volume.Builder adopted = volume("vol3oldid", "old");
        adopted.getSpecBuilder().getAnnotationsBuilder().putLabels("osmia.adopt", "archive");
        cli.control.volumes.add(adopted.build());
        cli.atTerminal = true;
        cli.meanwhile = cli.control.volumes::clear;
        cli.prints("volume old removed; the adopted storage keeps its data\n", "volume", "rm", "old");
    }

    @Test
    void lsTellsWhichAreInUse() {
        cli.prints(
                """
                ID          Name     Group  Driver  Availability  Status
                --          ----     -----  ------  ------------  ------
                vol2newid   another  g      nfs     active        pending creation
                vol1dataid  data     g      nfs     active        in use (1 node)
                """,
                "volume", "ls");
    }

    @Test
    void inspectSaysWhatHindersANode() {
        cli.prints(
                """
                ID               : vol1dataid
                Name             : data
                Labels           :
                  a              : b
                Created          : 1 minute ago
                Group            : g
                Availability     : active
                Status           : in use (1 node)
                Scope            : single
                Sharing          : none
                Size             : 1 GiB
                Driver           : nfs
                Id of the driver : made

                Node  State            Message
                ----  -----            -------
                one   pending publish  no room
                """,
                "volume", "inspect", "data");
    }

    @Test
    void inspectSaysWhyAVolumeIsNotMade() {
        cli.manager.troubles.put("vol2newid", "error creating volume: driver \"nfs\" not found");
        assertThat(cli.run("volume", "inspect", "another").out())
                .contains("Status       : pending creation\nProblem      : error creating volume: driver \"nfs\"");
    }

    @Test
    void updateChangesWhoMayUseIt() {
        cli.prints("vol1dataid\n", "volume", "update", "--availability", "drain", "data");
        UpdateVolumeRequest request = cli.control.onlyChange(UpdateVolumeRequest.class);
        assertThat(request.getSpec().getAvailability()).isEqualTo(VolumeAvailability.DRAIN);
        assertThat(request.getVolumeVersion().getIndex()).isEqualTo(7);
        assertThat(cli.refusal(1, "volume", "update", "data")).isEqualTo("No change for volume data");
    }

    @Test
    void anUpdateIsMadeAgainWhenSomebodyElseWroteMeanwhile() {
        cli.control.late.set(2);
        cli.prints("vol1dataid\n", "volume", "update", "--label-add", "c=d", "data");
        assertThat(cli.control.changes).hasSize(3);
    }

    @Test
    void rmTakesNamesAndForce() {
        cli.prints("data\n", "volume", "rm", "--force", "data");
        assertThat(cli.control.onlyChange(RemoveVolumeRequest.class))
                .isEqualTo(RemoveVolumeRequest.newBuilder().setVolumeId("vol1dataid").setForce(true).build());
        assertThat(cli.refusal(1, "volume", "rm", "nothing")).startsWith("volume nothing not found");
    }

    @Test
    void rmSaysWhetherTheDriverHasConfirmedIt() {
        cli.atTerminal = true;
        String pending = """
                volume data is being removed; its driver has not confirmed it yet; --force
                removes it from the cluster, and keeps its data
                """;
        cli.prints(pending, "volume", "rm", "data");
        cli.prints(pending, "volume", "rm", "data");
        cli.prints("volume data removed\n", "volume", "rm", "--force", "data");
        cli.meanwhile = cli.control.volumes::clear;
        cli.prints("volume data removed\n", "volume", "rm", "data");
    }

    @Test
    void rmSaysWhoUsesTheVolume() {
        cli.control.refusal = Status.FAILED_PRECONDITION.withDescription("volume is still in use");
        assertThat(cli.refusal(1, "volume", "rm", "data"))
                .isEqualTo("data: volume is still in use by node one; remove the service, then try again");
        var db = Samples.service("db1id", "db", 2);
        cli.control.services.add(db);
        cli.control.tasks.add(user(Samples.task("t1", db, 1, TaskState.RUNNING)));
        cli.control.tasks.add(user(Samples.task("t2", db, 2, TaskState.COMPLETE)));
        assertThat(cli.refusal(1, "volume", "rm", "data")).contains("in use by task db.1; remove");
    }

    @Test
    void aNodeThatGoesAwayIsNoRefusal() {
        cli.control.refusal = Status.UNAVAILABLE.withDescription("gone");
        assertThat(cli.refusal(3, "volume", "rm", "data", "another")).contains("was lost: gone");
        assertThat(cli.control.changes).hasSize(1);
    }

    private static Task user(Task task) {
        Task.Builder user = task.toBuilder();
        user.addVolumesBuilder().setId("vol1dataid");
        return user.build();
    }

    @Test
    void aServiceMountsAVolumeOfTheCluster() {
        Cli.Result result = cli.run("service", "create", "--name", "db", "--image", "x",
                "--mount", "type=cluster,src=group:g,dst=/data,readonly", "--mount", "type=cluster,source=v,target=/v");
        assertThat(result.err()).isEmpty();
        assertThat(cli.control.onlyChange(CreateServiceRequest.class)
                .getSpec()
                .getTask()
                .getContainer()
                .getMountsList())
                .containsExactly(
                        Mount.newBuilder()
                                .setType(Mount.Type.CLUSTER)
                                .setSource("group:g")
                                .setTarget("/data")
                                .setReadonly(true)
                                .build(),
                        Mount.newBuilder().setType(Mount.Type.CLUSTER).setSource("v").setTarget("/v").build());
        assertThat(cli.refusal(2, "service", "create", "--name", "db", "--image", "x", "--mount", "type=cluster,src=a"))
                .contains("write it as type=cluster,src=VOLUME,dst=/target");
    }
}
