package io.osmia.stack.internal.deploy;

import com.google.common.base.Suppliers;
import io.grpc.Status;
import io.osmia.client.OsmiaClient;
import io.osmia.settings.ImageVolume;
import io.osmia.settings.NamedVolumes;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.osmia.ListSlotVolumesRequest;
import io.osmia.wire.osmia.ListSlotVolumesResponse;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalVolumesGrpc;
import io.osmia.wire.swarmkit.Mount;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What the leader knows of the files that services have written. It is asked at most once, and tells the members of teams nothing. */
final class WrittenData {

    private final Supplier<ListSlotVolumesResponse> known;

    WrittenData(OsmiaClient client) {
        known = Suppliers.memoize(() -> ExpectedStatus.emptyOn(() -> LocalVolumesGrpc.newBlockingStub(client.channel())
                .withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                .listSlotVolumes(ListSlotVolumesRequest.getDefaultInstance()),
                Status.Code.UNIMPLEMENTED).orElse(ListSlotVolumesResponse.getDefaultInstance()));
    }

    /** Whether the first slot of the service has written files to the volume or folder. */
    boolean hasFiles(String service, Mount mount) {
        List<String> names = NamedVolumes.names(
                Stream.of(mount.toBuilder().setSource(mount.getSource().replace("{{.Task.Slot}}", "1")).build()));
        return known.get().getDataList().stream().anyMatch(copy -> names.contains(copy.getName())
                && copy.getContent() == LocalData.Content.FILLED && copy.getUsersList().contains(service + ".1"));
    }

    /** The volumes with files that the service has without a mount. */
    Stream<ImageVolume> ofImage(String service) {
        return known.get().getVolumesList().stream()
                .filter(volume -> volume.getService().equals(service) && !volume.getEmpty())
                .flatMap(volume -> ImageVolume.parse(volume.getName()).stream());
    }
}
